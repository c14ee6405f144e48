package io.spike.cli.auth;

import io.spike.api.Issuer;
import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.Codecs;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.io.TextFile;
import io.spike.cli.io.YamlFile;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Renderer;
import java.util.List;

/** The {@code spike auth issuer apply} command: creates or replaces a trusted JWT issuer and its roles from a file. */
final class IssuerApply extends ClusterVerb {

  private static final String FILE = "--file";

  IssuerApply() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return IssuerWriter
        .addTo(Command.named("apply", "", "Create or replace an issuer, with all its roles, from a file.", """
            The file is YAML or JSON, as 'spike auth issuer get' prints it. Roles that it omits are deleted.
            The command names the roles and conditions that it removes, and prompts first.

            Example:
              spike auth issuer get sso -f yaml > sso.yaml
              spike auth issuer apply -f sso.yaml""")
            .with(Flag.value("FILE", "the issuer's definition; - for standard input", "-f", FILE)));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    if (!parsed.has(FILE))
      throw CommandException.usage(FILE + " is required.");
    Issuer desired = read(parsed.value(FILE, ""), console);
    return client -> {
      new IssuerWriter(client, parsed, console).apply(desired);
      return ExitCode.OK;
    };
  }

  private static Issuer read(String file, Console console) throws CommandException {
    List<YamlFile.Mapping> documents = YamlFile.mappings(file, TextFile.read(file, console), "an issuer");
    if (documents.size() > 1)
      throw CommandException.usage(documents.get(1).location() + ": the file contains more than one issuer, but "
          + "this command applies only one; use 'spike config apply' for several.");
    YamlFile.Mapping document = documents.getFirst();
    try {
      return Codecs.of(Issuer.class).decode(Renderer.json(document.fields()));
    } catch (BadMessageException e) {
      throw CommandException.usage(document.location() + ": " + e.getMessage() + ".");
    }
  }
}
