package io.spike.cli.policy;

import io.spike.api.LintAnswer;
import io.spike.api.LintRequest;
import io.spike.api.PutPolicyRequest;
import io.spike.api.wire.Codecs;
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
  private static final String RISKY = "--risky";

  public PolicyLint() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return Format.addTo(Command.named("lint", "[file]...", "Check policies for likely mistakes.",
        "Checks the active policies, or those in the given files and directories. Exits with 1 on any finding:",
        "  unanchored        a pattern can match a substring"
            + "\n  unescaped-dot     a SPIFFE ID pattern has an unescaped dot",
        "  glob              a pattern uses * as in a file name",
        "  no-boundary       a wildcard continues a name, so that shop.* matches shop-admin",
        "  untrusted-domain  the SPIFFE ID pattern is outside the cluster's trust domains",
        "  crosses-tenants   the policy reaches across tenants"
            + "\n  shadowed          another policy already grants the same access"
            + "\n  unused            the path pattern matches no secret"
            + "\n  unknown-issuer    the group's issuer does not exist or has no groups claim",
        "  ineffective-exclusion  an exclusion matches none of the policy's paths",
        "  operator-written  an operator wrote the policy in a tenant that is closed to operators")
        .with(Flag.value("NAME", "check this tenant's policies (default: those shown by 'policy list')", TENANT))
        .with(Flag.toggle(
            "check all tenants, only for patterns that probably match something other than was meant; for superusers",
            RISKY)));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    List<String> files = parsed.arguments(0, Integer.MAX_VALUE);
    List<PutPolicyRequest> policies = files.isEmpty()
        ? List.of()
        : List.copyOf(PolicyFiles.read(console, files).values());
    Format format = Format.of(parsed);
    if (parsed.has(RISKY) && (parsed.has(TENANT) || !files.isEmpty()))
      throw CommandException
          .usage(RISKY + " checks the active policies of all tenants; omit " + TENANT + " and the files.");
    String tenant = parsed.has(RISKY) ? LintRequest.ALL_TENANTS : parsed.value(TENANT, "");
    return client -> {
      LintAnswer response = client.lint(tenant, policies);
      print(console, format, response);
      boolean hasSealed = parsed.has(RISKY) && response.unchecked() > 0;
      if (hasSealed)
        console.notice("incomplete: policies of sealed tenants, which were not checked: " + response.unchecked());
      else if (response.unchecked() > 0 && format == Format.HUMAN)
        console.hint("the 'unused' check was skipped for " + response.unchecked()
            + " policies: there are too many policies and secrets");
      return !response.findings().isEmpty() ? ExitCode.USAGE : hasSealed ? ExitCode.INCOMPLETE : ExitCode.OK;
    };
  }

  private static void print(Console console, Format format, LintAnswer response) {
    PrintStream out = console.out();
    new Renderer(out, format).print(RawJson.of(Codecs.of(LintAnswer.class).encode(response)), () -> {
      response.findings()
          .forEach(finding -> out.println(finding.policy() + ": " + finding.rule() + ": " + finding.fullText()));
    });
  }
}
