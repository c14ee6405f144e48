package io.spike.cli.policy;

import io.spike.api.PolicyDetails;
import io.spike.api.wire.PolicyCodecs;
import io.spike.api.wire.RawJson;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.ReadArguments;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Fields;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.client.CallOptions;
import java.io.PrintStream;
import java.util.List;

/** The {@code spike policy list} command: lists the active access policies. */
public final class PolicyList extends ClusterVerb {

  public PolicyList() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return ReadArguments.addTo(Format.addTo(Command.named("list", "", "List the active policies.")
        .with(Flag.value("RE", "list only policies with exactly this pattern", PolicyArguments.PATH_PATTERN))
        .with(Flag.value("RE", "list only policies with exactly this pattern", PolicyArguments.SPIFFE_ID_PATTERN)
            .withAlias("--spiffeid-pattern"))));
  }

  @Override
  protected CallOptions options(ParsedArguments parsed, CallOptions common) throws CommandException {
    return ReadArguments.applyTo(parsed, common);
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    parsed.rejectTogether(PolicyArguments.PATH_PATTERN, PolicyArguments.SPIFFE_ID_PATTERN);
    Format format = Format.of(parsed);
    String id = parsed.value(PolicyArguments.SPIFFE_ID_PATTERN, "");
    String path = parsed.value(PolicyArguments.PATH_PATTERN, "");
    return client -> {
      print(console.out(), format, client.policies(id, path));
      return ExitCode.OK;
    };
  }

  private static void print(PrintStream out, Format format, List<PolicyDetails> policies) {
    List<Fields> yaml = policies.stream().map(PolicyGet::yaml).toList();
    new Renderer(out, format).print(RawJson.of(PolicyCodecs.list(policies)), yaml, () -> {
      if (policies.isEmpty()) {
        out.print("No policies found.\n");
        return;
      }
      out.print("POLICIES\n========\n\n");
      policies.forEach(policy -> out.print("Name: " + policy.name() + "\n--------\n\n"));
      out.print("\n");
    });
  }
}
