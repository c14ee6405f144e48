package io.spike.cli.policy;

import io.spike.api.PolicyAnswer;
import io.spike.api.PolicyDetails;
import io.spike.api.wire.GoTime;
import io.spike.api.wire.PolicyCodecs;
import io.spike.api.wire.RawJson;
import io.spike.cli.command.CallErrors;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.ReadArguments;
import io.spike.cli.command.TimeLimitText;
import io.spike.cli.command.VersionArgument;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Fields;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.client.CallOptions;
import io.spike.client.SpikeException;
import java.io.PrintStream;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** The {@code spike policy get} command: shows one version of an access policy. */
public final class PolicyGet extends ClusterVerb {

  public PolicyGet() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return ReadArguments.addTo(Format.addTo(VersionArgument.addTo(PolicyArguments.addName(
        PolicyArguments.addTenant(Command.named("get", "[name]", "Show a policy."))))));
  }

  @Override
  protected CallOptions options(ParsedArguments parsed, CallOptions common) throws CommandException {
    return ReadArguments.applyTo(parsed, common);
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String name = PolicyArguments.name(parsed);
    Format format = Format.of(parsed);
    long version = VersionArgument.of(parsed);
    return client -> {
      PolicyArguments.requireTenant(parsed, client);
      try {
        print(console.out(), format, client.policy(name, version));
      } catch (SpikeException e) {
        if (e.kind() != SpikeException.Kind.NOT_FOUND || client.options().asOf() == null)
          throw e;
        throw CallErrors.of(e, false).withDetail("For the policies of a tenant, a superuser runs: "
            + "spike config export --tenant NAME --kind Policy --as-of " + client.options().asOf());
      }
      return ExitCode.OK;
    };
  }

  private static void print(PrintStream out, Format format, PolicyDetails policy) {
    RawJson json = RawJson.of(PolicyCodecs.ANSWER.encode(new PolicyAnswer(policy, null)));
    new Renderer(out, format).print(json, yaml(policy), () -> {
      out.print("POLICY DETAILS\n=============\n\nName: " + policy.name() + "\n");
      out.print("SPIFFE ID Pattern: " + policy.spiffeIdPattern() + "\nPath Pattern: " + policy.pathPattern() + "\n");
      policy.excludePatterns().forEach(pattern -> out.print("Exclude Pattern: " + pattern + "\n"));
      out.print("Permissions: " + String.join(", ", policy.permissions()) + "\n");
      TimeLimitText limit = TimeLimitText.of(policy.timeLimit());
      if (policy.timeLimit() != null)
        out.println("Time Limit: " + limit.describe() + (limit.reason().isEmpty() ? "" : " (" + limit.reason() + ")"));
      out.print(
          "Created At: " + formatTime(policy.createdAt()) + "\nUpdated At: " + formatTime(policy.updatedAt()) + "\n\n");
    });
  }

  private static String formatTime(Instant time) {
    return GoTime.format(time.truncatedTo(ChronoUnit.SECONDS));
  }

  /** Go's YAML package lowercases field names and prints two that are always empty. */
  static Fields yaml(PolicyDetails policy) {
    Fields fields = new Fields().add("id", policy.name()).add("name", policy.name())
        .add("spiffeidpattern", policy.spiffeIdPattern())
        .add("pathpattern", policy.pathPattern()).add("permissions", policy.permissions())
        .add("createdat", policy.createdAt())
        .add("updatedat", policy.updatedAt()).add("idregex", null).add("pathregex", null);
    TimeLimitText.of(policy.timeLimit()).toFields().forEach(fields::add);
    return policy.excludePatterns().isEmpty() ? fields : fields.add("excludepatterns", policy.excludePatterns());
  }
}
