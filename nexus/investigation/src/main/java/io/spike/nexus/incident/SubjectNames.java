package io.spike.nexus.incident;

import io.spike.api.access.EscapedIds;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.store.incident.IncidentChange.Opening;

/** Shortens an incident's subject for use in a sentence. */
final class SubjectNames {

  private SubjectNames() {}

  /** Never contains a semicolon, which separates the clauses of an item's detail. */
  static String of(Opening opening) {
    String name = switch (opening.type()) {
      case ADDRESS -> opening.name();
      case LOGIN -> IssuerScopedName.parse(opening.name()).map(IssuerScopedName::name)
          .filter(SubjectNames::isAddress).orElse(opening.name());
      case SPIFFE_ID -> ofId(opening.name());
      default -> "whoever has the leaked value";
    };
    return name.replace(';', ',');
  }

  static String ofId(String id) {
    String path = EscapedIds.toReadable(id).replaceFirst("^spiffe://[^/]+/", "");
    String lastSegment = path.substring(path.lastIndexOf('/') + 1);
    return (isAddress(lastSegment) ? lastSegment : path).replace(';', ',');
  }

  private static boolean isAddress(String name) {
    return name.contains("@");
  }
}
