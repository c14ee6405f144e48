package io.spike.nexus.subject;

import io.spike.api.access.EscapedIds;
import io.spike.identity.Role;
import io.spike.identity.Roles;
import io.spike.identity.SpiffeId;
import io.spike.nexus.call.Failure;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The SPIFFE IDs of certificates that are issued by name, each of which ends with its holder's name. */
final class HolderIds {
  static final String PERSON = "person";
  static final String WORKLOAD = "workload";

  private HolderIds() {}

  static SubjectName.Holder parse(String kind, String name, String trustDomain) throws Failure {
    Failure invalid = Failure.badRequest("a " + kind + " is " + kind + ":NAME, such as " + kind
        + (kind.equals(PERSON) ? ":alice" : ":shop") + ", with letters, digits, '.', '_' and '-'");
    if (name.contains("/")) {
      throw invalid;
    }
    try {
      SpiffeId id = SpiffeId.parse(EscapedIds.fromReadable(prefix(kind, trustDomain) + name));
      return new SubjectName.Holder(kind, nameIn(id.toString()), id);
    } catch (IllegalArgumentException _) {
      throw invalid;
    }
  }

  /** {@code person:NAME} for {@code /person/NAME}; empty for any other ID. */
  static Optional<String> personOf(String id, String trustDomain) {
    String prefix = prefix(PERSON, trustDomain);
    return id.startsWith(prefix) && id.indexOf('/', prefix.length()) < 0
        ? Optional.of(PERSON + ":" + nameIn(id))
        : Optional.empty();
  }

  /** Those that a holder may have without any record of them. The ordinary one comes first. */
  static List<SpiffeId> expected(SubjectName.Holder holder, Roles trustRoots) {
    return Stream.concat(Stream.of(holder.id()),
        Stream.of(Role.SUPERUSER, Role.AUDITOR).filter(_ -> holder.isPerson())
            .flatMap(role -> trustRoots.ids(role).stream())
            .map(root -> new SpiffeId(root.trustDomain(), root.path() + lastSegment(holder.id()))))
        .distinct().toList();
  }

  /** Whether an ID gives this person a built-in role, in the cluster or in a tenant or folder. */
  static boolean isRoleOf(SubjectName.Holder person, SpiffeId id, Roles trustRoots) {
    String name = lastSegment(person.id());
    return Stream.of("superuser", "auditor", "recover", "restore", "pilot")
        .anyMatch(role -> id.path().endsWith("/role/" + role + name))
        && (!trustRoots.of(id).isEmpty() || trustRoots.belowScopes(id).isPresent());
  }

  private static String lastSegment(SpiffeId id) {
    return id.path().substring(id.path().lastIndexOf('/'));
  }

  private static String nameIn(String id) {
    String readable = EscapedIds.toReadable(id);
    return readable.substring(readable.lastIndexOf('/') + 1);
  }

  private static String prefix(String kind, String trustDomain) {
    return "spiffe://" + trustDomain + "/" + kind + "/";
  }
}
