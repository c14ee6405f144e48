package io.spike.nexus.issuer;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.nexus.call.Failure;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads four settings of an issuer from entries of {@code scopes}, where version 0.4.0 put them for some clients.
 * Exported files contain the entries, so their texts must not change. Each has a space, so it is never a real scope.
 */
final class SettingsInScopes {
  private static final String PREFIX = "(needs SPIKE 0.4.0) ";
  private static final String DEFAULT_ROLE = PREFIX + "defaultRole=";
  private static final String EXPIRE_AT_WARN_AFTER = PREFIX + "expireAtWarnAfter";
  private static final String ALLOW_MISSING_ISS = PREFIX + "allowMissingIss";
  private static final String NO_TOKEN_CREATION = PREFIX + "tokenCreation=deny for role ";

  private SettingsInScopes() {}

  /** An unknown entry stays a scope, which validation then rejects. */
  static Issuer decode(Issuer sent, @Nullable Issuer old) throws Failure {
    Issuer.Builder decoded = sent.toBuilder();
    List<String> scopes = new ArrayList<>();
    for (String entry : sent.scopes()) {
      if (entry.startsWith(DEFAULT_ROLE)) {
        decoded.defaultRole(entry.substring(DEFAULT_ROLE.length()));
      } else if (entry.equals(EXPIRE_AT_WARN_AFTER)) {
        decoded.expireAtWarnAfter(true);
      } else if (entry.equals(ALLOW_MISSING_ISS)) {
        decoded.allowMissingIss(true);
      } else if (entry.startsWith(NO_TOKEN_CREATION)) {
        requireNotRenamed(entry.substring(NO_TOKEN_CREATION.length()), sent, old);
      } else {
        scopes.add(entry);
      }
    }
    return decoded.scopes(scopes).roles(sent.roles().stream()
        .map(role -> sent.scopes().contains(NO_TOKEN_CREATION + role.name())
            ? role.withTokenCreation(IssuerRole.DENY)
            : role)
        .toList()).build();
  }

  /** A client that deletes a role leaves its entry behind. That is harmless unless the role returns under a new name. */
  private static void requireNotRenamed(String name, Issuer sent, @Nullable Issuer old) throws Failure {
    if (sent.findRole(name).isEmpty()
        && sent.roles().stream().anyMatch(role -> old == null || old.findRole(role.name()).isEmpty())) {
      throw Failure.badRequest("an entry of scopes denies token creation to " + (IssuerNames.isValidRoleName(name)
          ? "role '" + name + "'"
          : "a role") + ", which is not defined; put the role's new name there, or remove the entry");
    }
  }
}
