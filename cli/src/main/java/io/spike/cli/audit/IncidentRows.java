package io.spike.cli.audit;

import io.spike.api.CredentialPlace;
import io.spike.api.IncidentItem;
import io.spike.api.IncidentItem.State;
import io.spike.api.access.EscapedIds;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the item or credential that a command's argument names. */
final class IncidentRows {

  private IncidentRows() {}

  /** A credential that is also an item comes once. */
  static List<IncidentItem> all(IncidentCalls.Scan scan) {
    return Stream.concat(scan.items().stream().filter(item -> !item.isCredential() || !item.covered()),
        scan.response().credentials().stream()).toList();
  }

  /** @param name an ID, a name or a place; it may also be that of resolved rows */
  static IncidentItem find(IncidentCalls.Scan scan, String name) throws CommandException {
    List<IncidentItem> matches = all(scan).stream().filter(row -> isNamed(row, name)).toList();
    // Scripts name a secret such as "password" by its path.
    if (matches.stream().anyMatch(row -> !row.isCredential()))
      matches = matches.stream().filter(row -> !row.isCredential()).toList();
    if (matches.isEmpty())
      matches = scan.response().credentials().stream()
          .filter(row -> row.places().stream().anyMatch(place -> isNamed(place, name))).toList();
    if (matches.isEmpty())
      throw new CommandException(ExitCode.NOT_FOUND,
          "The incident has no item '" + name + "'; see 'spike incident get " + scan.incident().id() + "'.");
    // Repeating a command must not act on the next credential of that name.
    List<IncidentItem> candidates = matches.stream().filter(row -> row.isCredential() || row.state() != State.RESOLVED)
        .toList();
    if (candidates.size() > 1)
      throw CommandException.usage("several items have the name '" + name + "'; use one of their IDs: "
          + candidates.stream().map(IncidentRows::describe).collect(Collectors.joining(", ")) + ".");
    return (candidates.isEmpty() ? matches : candidates).getFirst();
  }

  private static boolean isNamed(IncidentItem row, String name) {
    return row.id().equals(name) || row.name().equals(name) || EscapedIds.toReadable(row.name()).equals(name);
  }

  private static boolean isNamed(CredentialPlace place, String name) {
    return place.label().equals(name) || (place.path() + "#" + place.field()).equals(name);
  }

  private static String describe(IncidentItem row) {
    return row.id() + " (" + (!row.isCredential()
        ? row.kind()
        : row.places().isEmpty() ? row.state().wire() : row.places().getFirst().label()) + ")";
  }
}
