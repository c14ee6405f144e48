package io.spike.nexus.incident;

import io.spike.nexus.issuer.CiService;
import io.spike.nexus.issuer.IssuerHistory;
import io.spike.store.audit.AccessRecord;
import io.spike.store.incident.Finding;
import io.spike.store.index.IndexedRecord;
import org.jspecify.annotations.Nullable;

/**
 * The requests that count as the subject's: its own, or those of a credential that it created or found.
 *
 * @param origin the item of that credential, or {@link Finding#DIRECT}
 * @param until exclusive; {@link #OPEN} while the credential may work
 */
record Trail(long origin, Who who, long since, long until) {

  static final long OPEN = Long.MAX_VALUE;

  sealed interface Who {}

  /** As for a block, case is ignored, and a CI project stands for its jobs. */
  record Login(String login) implements Who {}

  /** A subject at any issuer, in lower case. */
  record AnyIssuer(String subject) implements Who {}

  /** As the actor, or by presenting another's token. */
  record Identity(String id) implements Who {}

  /** @param ids those that count; null for all */
  record ThroughIssuer(String qualifiedIssuer, IssuerHistory.@Nullable RoleIds ids) implements Who {}

  /** For the name of a finding. */
  static Who loginOrId(String name) {
    return name.startsWith("spiffe://") ? new Identity(name) : new Login(name);
  }

  static boolean matches(Who who, String actor, String presenter, String login) {
    return switch (who) {
      case Login(String each) -> !login.isEmpty() && CiService.covers(each, login);
      case AnyIssuer(String subject) -> !login.isEmpty() && IndexedRecord.subjectOf(login).equals(subject);
      case Identity(String id) -> id.equals(actor) || id.equals(presenter);
      case ThroughIssuer through ->
        login.startsWith(through.qualifiedIssuer + ":") && (through.ids == null || through.ids.contains(actor));
    };
  }

  boolean matches(AccessRecord access) {
    return matches(who, access.actor(), access.presenter(), access.login());
  }

  boolean overlaps(long first, long last) {
    return last >= since && first < until;
  }

  boolean isDirect() {
    return origin == Finding.DIRECT;
  }
}
