package io.spike.cli.importing;

import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.GlobalOptions;
import io.spike.cli.command.UndoAdvice;
import io.spike.cli.context.ActiveContext;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import io.spike.client.CallOptions;
import io.spike.client.SpikeClient;
import io.spike.identity.Role;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The {@code spike operator import} command: copies secrets and policies from another SPIKE deployment or from Vault.
 */
public final class OperatorImport extends ClusterVerb {

  private static final String FROM = "--from";
  private static final String SOURCE_TRUST_ROOT = "--source-trust-root";
  private static final String DRY_RUN = "--dry-run";

  public OperatorImport() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Format.addTo(VaultImportCommand.addTo(Command.named("import", "",
        "Import secrets, their versions and policies from another SPIKE deployment or from Vault.",
        "Requires the superuser role in this cluster. A SPIKE source is read with the same identity, which must",
        "be a superuser there or have read access; a Vault source is read with VAULT_TOKEN. Version numbers and",
        "timestamps are preserved. Only --prune changes existing data, so run the command again to resume.\n"
            + "Lists anything that could not be imported and then exits with 5." + "\n\nExamples:"
            + "\n  spike operator import --from https://old-nexus:8553 --dry-run"
            + "\n  spike operator import --from-vault https://vault:8200 --mount secret"
            + "\n  spike operator import --from-vault https://vault:8200 --verify")
        .with(Flag.value("URL", "address of a Nexus node in the source deployment; repeatable", FROM).repeatable())
        .with(Flag
            .value("ROOT", "comma-separated trust domains of the source Nexus, each with an optional path "
                + "(default: this cluster's)",
                SOURCE_TRUST_ROOT)
            .commaSeparated()))
        .with(Flag.toggle("show what would be imported without changing anything", DRY_RUN)));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    List<String> from = parsed.values(FROM);
    parsed.rejectTogether("--from-vault", FROM, SOURCE_TRUST_ROOT, GlobalOptions.REQUEST_ID);
    VaultImportCommand.rejectMisplacedFlags(parsed);
    if (parsed.has("--from-vault"))
      return VaultImportCommand.prepare(parsed, console, parsed.has(DRY_RUN));
    if (from.isEmpty())
      throw CommandException.usage("specify the source with " + FROM + " (SPIKE) or --from-vault (Vault).");
    if (parsed.has(GlobalOptions.REQUEST_ID))
      throw CommandException
          .usage(GlobalOptions.REQUEST_ID + " cannot be used with an import, which is already safe to retry.");
    Format format = Format.of(parsed);
    Console sourceConsole = sourceConsole(parsed, console);
    ImportReport report = new ImportReport(parsed.has(DRY_RUN));
    return client -> {
      try (SpikeClient source = sourceConsole.connector().connect(sourceConsole,
          sourceOptions(from, client.options()))) {
        UndoAdvice undo = new UndoAdvice(UndoAdvice.catchUp(client), parsed, console);
        try {
          new SpikeSourceImporter(source, client, parsed.has(DRY_RUN), report, console).run();
        } finally {
          report.print(console.out(), format);
          if (report.mayHaveChangedSecrets())
            undo.print(List.of(""));
        }
      }
      return report.isFullyImported() ? ExitCode.OK : ExitCode.CONFLICT;
    };
  }

  private static GlobalOptions sourceOptions(List<String> from, CallOptions targetOptions) {
    return new GlobalOptions(from, Objects.requireNonNull(targetOptions.deadline(), "every command has a deadline"),
        null, "",
        "");
  }

  /** The environment for the source: the same SVID, possibly with another trust root. */
  private static Console sourceConsole(ParsedArguments parsed, Console console) throws CommandException {
    ActiveContext active = ActiveContext.of(parsed, console);
    if (active.usesToken())
      throw CommandException.usage(FROM + " requires an SVID, because a token is valid only in its own cluster; unset "
          + ActiveContext.TOKEN + ", or use a context with a Workload API socket or SVID files.");
    Map<String, String> environment = new HashMap<>(active.console().environment());
    if (parsed.has(SOURCE_TRUST_ROOT))
      environment.put(Role.NEXUS.variable(), parsed.value(SOURCE_TRUST_ROOT, ""));
    return new Console(console.in(), console.out(), console.err(), environment, console.directory(), false,
        console.connector());
  }
}
