package io.spike.cli.policy;

import io.spike.api.ErrorCause;
import io.spike.api.LintAnswer;
import io.spike.api.PutPolicyRequest;
import io.spike.cli.command.Console;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.List;

/** Has the cluster lint the policies that a command writes, and prints the findings as warnings. */
final class PolicyWarnings {

  private PolicyWarnings() {}

  /** Prints the findings on standard error. Throws if the cluster would reject one of the policies. */
  static void check(SpikeClient client, List<PutPolicyRequest> policies, Console console) {
    List<LintAnswer.Finding> findings = List.of();
    try {
      findings = policies.isEmpty() ? findings : client.lint("", policies).findings();
    } catch (SpikeException e) {
      if (e.errorCause() == ErrorCause.UNSAFE_POLICY)
        throw e;
      // Permission to write a policy does not imply permission to lint it, and the write checks its patterns anyway.
      if (e.kind() != SpikeException.Kind.DENIED)
        console.hint("policy lint was skipped: " + e.getMessage());
    }
    for (LintAnswer.Finding finding : findings) {
      console.notice(finding.policy() + ": " + finding.rule() + ": " + finding.fullText());
    }
  }
}
