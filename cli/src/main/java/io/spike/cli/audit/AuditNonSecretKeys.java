package io.spike.cli.audit;

import io.spike.api.NonSecretKeysRequest;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import java.util.List;

/** The {@code spike audit non-secret-keys} command. */
public final class AuditNonSecretKeys extends ClusterVerb {

  private static final String ADD = "--add";
  private static final String REMOVE = "--remove";

  public AuditNonSecretKeys() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return RowPrinter.addTo(Command
        .named("non-secret-keys", "[tenant]", "Show or set the keys that exposure reports ignore in a whole tenant.",
            "Without a tenant, applies to the secrets that belong to no tenant."
                + "\n\nExample:\n  spike audit non-secret-keys acme --add build --add sentry_dsn")
        .with(Flag.value("KEY", "mark this key as not secret; repeatable", ADD).repeatable())
        .with(Flag.value("KEY", "undo " + ADD + "; repeatable", REMOVE).repeatable()));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    List<String> arguments = parsed.arguments(0, 1);
    Format format = RowPrinter.format(parsed);
    NonSecretKeysRequest request = new NonSecretKeysRequest(arguments.isEmpty() ? "" : arguments.getFirst(),
        parsed.values(ADD), parsed.values(REMOVE));
    return client -> {
      List<String> keys = client.audit().nonSecretKeys(request);
      RowPrinter rows = new RowPrinter(console.out(), format, 1, "key");
      keys.forEach(rows::printRow);
      return rows.finish(console, "no keys are marked for the whole tenant", new AuditGapCollector());
    };
  }
}
