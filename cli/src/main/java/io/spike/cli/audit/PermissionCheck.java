package io.spike.cli.audit;

import io.spike.api.ExplainAnswer;
import io.spike.api.ExplainRequest;
import io.spike.api.wire.Codecs;
import io.spike.api.wire.RawJson;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.ExitCode;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.cli.output.RoleGrants;
import io.spike.client.SpikeClient;
import java.io.PrintStream;

/** Runs {@code spike why SUBJECT PATH}: whether an identity has a permission, and why or why not. */
record PermissionCheck(ExplainRequest request, Format format, Console console) implements ClusterVerb.Call {

  @Override
  public int run(SpikeClient client) {
    ExplainAnswer response = client.explain(request);
    print(console.out(), format, response);
    return response.allowed() ? ExitCode.OK : ExitCode.DENIED;
  }

  private static void print(PrintStream out, Format format, ExplainAnswer response) {
    new Renderer(out, format).print(RawJson.of(Codecs.of(ExplainAnswer.class).encode(response)), () -> {
      ExplainAnswer.PolicyVersion policy = response.policy();
      out.println((response.allowed() ? "Allowed: " : "Denied: ") + response.reason()
          + (policy == null ? "" : ", written at " + policy.position()));
      response.near().forEach(closeMatch -> out.print("  policy " + closeMatch.policy().name() + " version "
          + closeMatch.policy().version() + ", written at " + closeMatch.policy().position() + ", "
          + closeMatch.missing() + "\n"));
      response.credentials()
          .forEach(each -> out.println("  with "
              + (each.issuer().isEmpty() ? "an SVID" : "a login through " + each.issuer())
              + (each.spiffeId().isEmpty() ? "" : " as " + each.spiffeId()) + (each.seen() ? "" : " (none seen)")
              + (each.granted() ? ": has the permission: " : ": denied: ")
              + each.reason()));
      response.roles().forEach(role -> out.println("  login role: " + RoleGrants.describe(role)));
    });
  }
}
