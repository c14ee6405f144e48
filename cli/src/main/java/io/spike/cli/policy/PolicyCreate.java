package io.spike.cli.policy;

import io.spike.api.PutPolicyRequest;
import io.spike.api.secret.Validation;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.config.kind.PolicyFields;
import io.spike.cli.connection.ClusterTrustDomain;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeException;
import java.util.List;

/** The {@code spike policy create} command: creates an access policy from flags or a template. */
public final class PolicyCreate extends ClusterVerb {

  private static final String TEMPLATE = "--template";
  private static final String TENANT = "--tenant";

  public PolicyCreate() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return PolicyArguments.addTo(Command.named("create", "", "Create a policy. Fails if the name already exists.",
        "Requires --name, --spiffe-id-pattern, --path-pattern and --permissions, or else --template and --tenant.",
        "Prints 'spike policy lint' findings as warnings. To update an existing policy, use 'spike policy apply'."
            + "\n\nExamples:"
            + "\n  spike policy create --name shop-db --permissions read --path-pattern '^app/db$' \\"
            + "\n    --spiffe-id-pattern '^spiffe://example\\.org/workload/shop$'"
            + "\n  spike policy create --template tenant-workload-read --tenant acme"))
        .with(Flag
            .value("TEMPLATE",
                "template that provides the default name, patterns and permissions: "
                    + String.join(", ", PolicyTemplate.cliNames()),
                TEMPLATE)
            .withChoices(PolicyTemplate.cliNames().toArray(String[]::new)))
        .with(Flag.value("NAME", "tenant to fill into the template", TENANT));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    parsed.rejectDependentsWithout(TEMPLATE, TENANT);
    PutPolicyRequest policy = parsed.has(TEMPLATE) ? fromTemplate(parsed, console) : PolicyArguments.policy(parsed);
    return client -> {
      try {
        client.putPolicy(policy.withCas(0));
      } catch (SpikeException e) {
        if (e.kind() == SpikeException.Kind.CONFLICT)
          throw new CommandException(ExitCode.CONFLICT, "Policy '" + policy.name() + "' already exists.");
        throw e;
      }
      console.out().println("Policy created successfully.");
      PolicyWarnings.check(client, List.of(policy), console);
      return ExitCode.OK;
    };
  }

  private static PutPolicyRequest fromTemplate(ParsedArguments parsed, Console console) throws CommandException {
    PolicyTemplate template = PolicyTemplate.fromCliName(parsed.value(TEMPLATE, "")).orElseThrow(() -> CommandException
        .usage(TEMPLATE + " must be one of " + String.join(", ", PolicyTemplate.cliNames()) + "."));
    String tenant = parsed.value(TENANT, "");
    if (!Validation.isTenantName(tenant))
      throw CommandException.usage(TENANT + " must be a tenant name: 1 to 63 lowercase letters, digits and hyphens.");
    return PolicyFields.validatePolicy(parsed.value(PolicyArguments.NAME, template.policyName(tenant)),
        PolicyArguments.grantee(parsed,
            template.spiffeIdPattern(ClusterTrustDomain.of(parsed, console), tenant)),
        parsed.value(PolicyArguments.PATH_PATTERN, template.pathPattern(tenant)),
        List.of(parsed.value(PolicyArguments.PERMISSIONS, template.permission()).split(",", -1)),
        parsed.values(PolicyArguments.EXCLUDE_PATTERN), "");
  }
}
