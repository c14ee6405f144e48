package io.spike.cli.importing;

import io.spike.api.TenantImportAnswer;
import io.spike.api.TenantImportAnswer.Change;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Table;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The changes to existing data that a dry run of a tenant import has found, and their confirmation. Not thread-safe. */
final class PrunePlan {

  static final String CONFIRM_DESTROY = "--confirm-destroy";

  private final Map<Long, List<Change>> changesByChunk = new TreeMap<>();
  private String tenant = "";

  void add(TenantImportAnswer chunk) {
    tenant = chunk.tenant();
    changesByChunk.put(chunk.number(), chunk.changes());
  }

  /** Shows the changes, and returns the IDs of the confirmed ones by chunk; empty if the user cancels the import. */
  Optional<Map<Long, List<String>>> confirm(ParsedArguments parsed, Console console) throws CommandException {
    if (parsed.has(CONFIRM_DESTROY) && !parsed.value(CONFIRM_DESTROY, "").equals(tenant))
      throw CommandException
          .usage(CONFIRM_DESTROY + " must repeat the tenant's name, '" + tenant + "'; nothing was imported.");
    List<Change> changes = changesByChunk.values().stream().flatMap(List::stream).distinct().toList();
    if (changes.isEmpty())
      return Optional.of(Map.of());
    Table table = new Table("TO CHANGE", "PERMANENT", "ACTION");
    changes.forEach(change -> table.row(change.what(), change.destroys() ? "yes" : "no", change.action()));
    table.print(console.out());
    if (!Confirmation.confirm(parsed, console, "Import tenant " + tenant + " with these changes?"))
      return Optional.empty();
    boolean mayDestroy = parsed.has(CONFIRM_DESTROY) || (changes.stream().anyMatch(Change::destroys)
        && Confirmation.confirmByTyping(parsed, console,
            "Permanent changes destroy values or keys. Type the tenant's name to apply them, or nothing to skip them",
            tenant));
    Map<Long, List<String>> approved = new TreeMap<>();
    changesByChunk.forEach((chunk, listed) -> approved.put(chunk,
        listed.stream().filter(change -> mayDestroy || !change.destroys()).map(Change::id).toList()));
    return Optional.of(approved);
  }
}
