package io.spike.cli;

import io.spike.api.ClusterAnswer;
import io.spike.api.ClusterProblem;
import io.spike.api.LintRequest;
import io.spike.api.cluster.ProblemCode;
import io.spike.client.Credentials;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import io.spike.identity.CertificateExpiry;
import java.io.PrintStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/** The list of problems that {@code spike status} prints: the server's, and those that only the client can see. */
record StatusProblems(List<ClusterProblem> all) {

  private static final String INDENT = " ".repeat(10);
  private static final int MAX_POLICIES = 10;

  static StatusProblems of(ClusterAnswer cluster, Credentials credentials, Instant now) {
    List<ClusterProblem> all = new ArrayList<>(Objects.requireNonNullElse(cluster.problems(), List.of()));
    if (credentials instanceof Credentials.Svid svid)
      CertificateExpiry.warning(svid.source().current(), now)
          .ifPresent(warning -> all.add(ProblemCode.CLIENT_CERTIFICATE_EXPIRING.toProblem(List.of(warning), false)));
    return new StatusProblems(all);
  }

  /** Nodes report only the number of risky policies, because they exchange no tenant's names. */
  StatusProblems withPolicyNames(SpikeClient client) {
    return new StatusProblems(all.stream()
        .map(problem -> problem.code().equals(ProblemCode.RISKY_POLICIES.wire()) && !problem.accepted() && !hasOutage()
            ? ProblemCode.RISKY_POLICIES
                .toProblem(Stream.concat(problem.details().stream(), riskyPolicies(client)).toList(), false)
            : problem)
        .toList());
  }

  private static Stream<String> riskyPolicies(SpikeClient client) {
    try {
      return client.whoAmI().isAdministrator()
          ? client.lint(LintRequest.ALL_TENANTS, List.of()).findings().stream()
              .map(finding -> "policy " + finding.policy() + ": " + finding.rule()).distinct().limit(MAX_POLICIES)
          : Stream.empty();
    } catch (SpikeException e) {
      return Stream.of("their names could not be read: " + e.getMessage());
    }
  }

  boolean hasOutage() {
    return all.stream().anyMatch(ClusterProblem::isOutage);
  }

  List<ClusterProblem> unaccepted() {
    return all.stream().filter(problem -> !problem.accepted()).toList();
  }

  /** Details are indented, so that a script that looks for a node's row by its name finds only that row. */
  void print(PrintStream out) {
    List<ClusterProblem> open = unaccepted();
    out.println("Problems  " + (open.isEmpty() ? "none" : open.size()));
    List<String> accepted = all.stream().filter(ClusterProblem::accepted).map(ClusterProblem::code).toList();
    if (!accepted.isEmpty())
      out.println("Accepted  " + String.join(", ", accepted));
    for (ClusterProblem problem : open) {
      out.print("\n");
      out.println(String.format("%-9s %s: %s", problem.severity().toUpperCase(Locale.ROOT), problem.code(),
          problem.consequence()));
      for (String detail : problem.details())
        out.println(INDENT + "- " + detail);
      out.println(INDENT + problem.remedy());
      if (ProblemCode.fromWire(problem.code()).filter(ProblemCode::isAcceptable).isPresent())
        out.println(INDENT + "If this is deliberate, add the code to SPIKE_ACCEPTED_PROBLEMS on every node.");
      out.println(INDENT + "Next: " + problem.command());
    }
  }
}
