package io.spike.cli.importing;

import io.spike.api.TenantImportAnswer;
import io.spike.api.TenantImportAnswer.Change;
import io.spike.api.TenantImportAnswer.Loss;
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
  private final Map<Long, List<Loss>> unrevokedByChunk = new TreeMap<>();
  private String tenant = "";

  void add(TenantImportAnswer chunk) {
    tenant = chunk.tenant();
    changesByChunk.put(chunk.number(), chunk.changes());
    updateUnrevoked(chunk);
  }

  /** For an import without --prune. A release that cannot compare gets only a warning, or it could never import. */
  void addIfCompared(TenantImportAnswer chunk) {
    if (chunk.compared())
      add(chunk);
  }

  /** Keeps what the latest pass says about access that the source does not grant. */
  void updateUnrevoked(TenantImportAnswer chunk) {
    unrevokedByChunk.put(chunk.number(), chunk.compared()
        ? chunk.unrevoked().stream().map(what -> chunk.notCarried().stream().filter(loss -> loss.what().equals(what))
            .findFirst().orElseGet(() -> new Loss(what, "it differs from the source"))).toList()
        : List.of(new Loss("differences", TenantImport.NOT_COMPARED)));
  }

  /** Whether new values may be added. While such access remains, only a person can allow that; a refusal is reported. */
  boolean confirmUnrevoked(ParsedArguments parsed, Console console, ImportReport report) throws CommandException {
    List<Loss> unrevoked = unrevokedByChunk.values().stream().flatMap(List::stream).distinct().toList();
    if (unrevoked.isEmpty())
      return true;
    Table table = new Table("NOT REVOKED", "REASON");
    unrevoked.forEach(loss -> table.row(loss.what(), loss.why()));
    table.print(console.out());
    if (Confirmation.confirmByTyping(parsed, console,
        "This cluster may grant access that the source does not. Type 'yes' to add the new values anyway", "yes"))
      return true;
    unrevoked.forEach(loss -> report.skip(loss.what(), loss.why()));
    report.skip("new values and remaining changes",
        "this cluster may grant access that the source does not; resolve that with --prune or by hand, "
            + "or confirm on a terminal without --yes");
    return false;
  }

  /** Shows the changes, and returns the IDs of the confirmed ones by chunk; empty if the user cancels the import. */
  Optional<Map<Long, List<String>>> confirm(ParsedArguments parsed, Console console) throws CommandException {
    requireTenantName(parsed, tenant);
    List<Change> changes = changesByChunk.values().stream().flatMap(List::stream).distinct().toList();
    if (changes.isEmpty())
      return Optional.of(Map.of());
    Table table = new Table("TO CHANGE", "PERMANENT", "ACTION");
    changes.forEach(change -> table.row(change.what(), change.destroys() ? "yes" : "no", change.action()));
    table.print(console.out());
    if (!Confirmation.confirm(parsed, console, "Import tenant " + tenant + " with these changes?"))
      return Optional.empty();
    boolean mayDestroy = changes.stream().anyMatch(Change::destroys) && confirmPermanent(parsed, console, tenant);
    Map<Long, List<String>> approved = new TreeMap<>();
    changesByChunk.forEach((chunk, listed) -> approved.put(chunk,
        listed.stream().filter(change -> mayDestroy || !change.destroys()).map(Change::id).toList()));
    return Optional.of(approved);
  }

  static void requireTenantName(ParsedArguments parsed, String tenant) throws CommandException {
    if (!parsed.value(CONFIRM_DESTROY, tenant).equals(tenant))
      throw CommandException
          .usage(CONFIRM_DESTROY + " must repeat the tenant's name, '" + tenant + "'; nothing was imported.");
  }

  static boolean confirmPermanent(ParsedArguments parsed, Console console, String tenant) throws CommandException {
    return parsed.has(CONFIRM_DESTROY) || Confirmation.confirmByTyping(parsed, console,
        "Permanent changes destroy values or keys. Type the tenant's name to apply them, or nothing to skip them",
        tenant);
  }
}
