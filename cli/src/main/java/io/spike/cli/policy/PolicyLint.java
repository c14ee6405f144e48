package io.spike.cli.policy;

import io.spike.api.LintAnswer;
import io.spike.api.PutPolicyRequest;
import io.spike.api.wire.PolicyCheckCodecs;
import io.spike.api.wire.RawJson;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import java.io.PrintStream;
import java.util.List;

/** {@code spike policy lint}: finds likely mistakes in policies. */
public final class PolicyLint extends ClusterVerb {

  private static final String TENANT = "--tenant";

  public PolicyLint() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return Format.addTo(Command.named("lint", "[file]...", "Check policies for likely mistakes.",
        "Checks the active policies, or those in the given files and directories. Exits with 1 on any finding:",
        "  unanchored        a pattern can match a substring"
            + "\n  unescaped-dot     a SPIFFE ID pattern has an unescaped dot",
        "  crosses-tenants   the policy reaches across tenants"
            + "\n  shadowed          another policy already grants the same access"
            + "\n  unused            the path pattern matches no secret"
            + "\n  unknown-issuer    the group's issuer does not exist or has no groups claim",
        "  ineffective-exclusion  an exclusion matches none of the policy's paths",
        "  operator-written  an operator wrote the policy in a tenant that is closed to operators")
        .with(Flag.value("NAME", "check this tenant's policies (default: those shown by 'policy list')", TENANT)));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    List<String> files = parsed.arguments(0, Integer.MAX_VALUE);
    List<PutPolicyRequest> policies = files.isEmpty()
        ? List.of()
        : List.copyOf(PolicyFiles.read(console, files).values());
    Format format = Format.of(parsed);
    String tenant = parsed.value(TENANT, "");
    return client -> {
      LintAnswer response = client.lint(tenant, policies);
      print(console, format, response);
      return response.findings().isEmpty() ? ExitCode.OK : ExitCode.USAGE;
    };
  }

  private static void print(Console console, Format format, LintAnswer response) {
    PrintStream out = console.out();
    new Renderer(out, format).print(RawJson.of(PolicyCheckCodecs.LINT_ANSWER.encode(response)), () -> {
      response.findings()
          .forEach(finding -> out.println(finding.policy() + ": " + finding.rule() + ": " + finding.text()));
      if (response.unchecked() > 0)
        console.hint("the 'unused' check was skipped for " + response.unchecked()
            + " policies: there are too many policies and secrets");
    });
  }
}
