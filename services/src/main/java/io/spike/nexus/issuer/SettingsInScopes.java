package io.spike.nexus.issuer;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.nexus.call.Failure;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Carries an issuer's {@link ExtendedSettings} through a client that does not know them, as entries of {@code scopes}.
 * Each entry has a space, so it is never a real scope, and a node up to 0.3.0 rejects a copy that it could not enforce.
 * Exported files contain the entries, so their texts must not change.
 */
public final class SettingsInScopes {
  private static final String PREFIX = "(needs SPIKE 0.4.0) ";
  private static final String DEFAULT_ROLE = PREFIX + "defaultRole=";
  private static final String EXPIRE_AT_WARN_AFTER = PREFIX + "expireAtWarnAfter";
  private static final String ALLOW_MISSING_ISS = PREFIX + "allowMissingIss";
  private static final String NO_TOKEN_CREATION = PREFIX + "tokenCreation=deny for role ";

  private SettingsInScopes() {}

  /** The issuer in the form that clients up to 0.3.0 can parse. */
  public static Issuer encode(Issuer issuer) {
    List<String> scopes = new ArrayList<>(issuer.scopes());
    if (!issuer.defaultRole().isEmpty()) {
      scopes.add(DEFAULT_ROLE + issuer.defaultRole());
    }
    if (issuer.expireAtWarnAfter()) {
      scopes.add(EXPIRE_AT_WARN_AFTER);
    }
    if (issuer.allowMissingIss()) {
      scopes.add(ALLOW_MISSING_ISS);
    }
    issuer.roles().stream().filter(role -> !role.canCreateTokens())
        .forEach(role -> scopes.add(NO_TOKEN_CREATION + role.name()));
    return issuer.withoutExtendedSettings().toBuilder().scopes(scopes).build();
  }

  /** Reverses {@link #encode}. An unknown entry stays a scope, which validation then rejects. */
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
