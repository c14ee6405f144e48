package io.spike.cli.policy;

import io.spike.api.LintAnswer;
import io.spike.api.PutPolicyRequest;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.List;

/** Has the cluster lint the policies that a command writes, and prints the findings as warnings. */
final class PolicyWarnings {

  private PolicyWarnings() {}

  /**
   * Prints the findings on standard error.
   *
   * @param strict whether findings, or a failed lint request, fail the command
   */
  static void check(SpikeClient client, List<PutPolicyRequest> policies, boolean strict, Console console)
      throws CommandException {
    List<LintAnswer.Finding> findings = List.of();
    try {
      findings = policies.isEmpty() ? findings : client.lint("", policies).findings();
    } catch (SpikeException e) {
      // Lint is best effort: permission to write a policy does not imply permission to read all of them.
      if (strict)
        throw e;
      if (e.kind() == SpikeException.Kind.DENIED)
        console.notice("the patterns were not checked, because only pilots may run 'spike policy lint'; a pattern "
            + "without ^ and $ also matches longer IDs and paths");
      else
        console.hint("policy lint was skipped: " + e.getMessage());
    }
    for (LintAnswer.Finding finding : findings) {
      console.notice(finding.policy() + ": " + finding.rule() + ": " + finding.fullText());
    }
    if (strict && !findings.isEmpty())
      throw new CommandException(ExitCode.USAGE, "nothing was changed: there are lint findings and --strict is set.");
  }
}
