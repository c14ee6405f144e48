package io.spike.cli.auth;

import io.spike.api.Issuer;
import io.spike.api.PutPolicyRequest;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.GlobalOptions;
import io.spike.cli.config.kind.PolicyFields;
import io.spike.cli.config.kind.PolicyKind;
import io.spike.cli.config.model.ObjectChange;
import io.spike.cli.io.TextFile;
import io.spike.cli.io.YamlFile;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.policy.PolicyApply;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The {@code spike auth apply} command: sets up issuers and the policies for their users from one file. */
final class AuthApply extends ClusterVerb {

  private static final String FILE = "--file";

  AuthApply() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return IssuerWriter.addTo(Command
        .named("apply", "", "Create or replace issuers and policies from one file.",
            """
                An item with the field 'issuer', 'audiences' or 'type' is an issuer, as for 'spike auth issuer apply'. Any other is a policy, as for
                'spike policy apply'. Issuers are written first. Issuers and policies that the file omits are kept.
                After a failure, correct the file and run the command again.

                Example:
                  spike auth apply -f people.yaml""")
        .with(Flag.value("FILE", "YAML or JSON with issuers and policies; - for standard input", "-f", FILE)));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    if (!parsed.has(FILE))
      throw CommandException.usage(FILE + " is required.");
    parsed.rejectTogether(FILE, GlobalOptions.REQUEST_ID);
    String file = parsed.value(FILE, "");
    Map<List<String>, Issuer> issuers = new LinkedHashMap<>();
    SortedMap<String, PutPolicyRequest> policies = new TreeMap<>();
    for (YamlFile.Mapping item : YamlFile.mappings(file, TextFile.read(file, console), "an issuer or a policy")) {
      boolean isRepeated;
      if (Stream.of("issuer", "audiences", "type").anyMatch(item.fields()::containsKey)) {
        Issuer issuer = IssuerApply.parse(item);
        isRepeated = issuers.put(List.of(issuer.tenant(), issuer.name()), issuer) != null;
      } else {
        PutPolicyRequest policy = PolicyFields.parsePolicy(item.location(), item.fields());
        isRepeated = policies.put(policy.name(), policy) != null;
      }
      if (isRepeated)
        throw CommandException.usage(item.location() + ": this name is defined more than once; keep one definition.");
    }
    return client -> {
      IssuerWriter writer = new IssuerWriter(client, parsed, console);
      List<IssuerWriter.Change> changes = new ArrayList<>();
      for (Issuer issuer : issuers.values())
        changes.add(writer.review(issuer, "the change of issuer '" + issuer.name() + "'"));
      List<ObjectChange> policyChanges = policies.isEmpty()
          ? List.of()
          : PolicyKind.compareOwn(client, policies.values(), false);
      boolean removesExclusions = PolicyApply.printRemovedExclusions(console, policyChanges);
      if (!writer.confirmIf(removesExclusions || changes.stream().anyMatch(IssuerWriter.Change::removes)))
        return ExitCode.OK;
      for (IssuerWriter.Change change : changes)
        writer.write(change);
      if (!policies.isEmpty())
        PolicyApply.write(client, console, policies, policyChanges, writer.isDryRun());
      return ExitCode.OK;
    };
  }
}
