package io.spike.nexus.issuer;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.api.IssuerWarning;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Protects an issuer's {@linkplain Issuer#hasExtendedSettings extended settings} from clients that do not know them. Those
 * clients reject unknown fields, and change an issuer by writing back all that they have read.
 */
public final class ExtendedSettings {
  private ExtendedSettings() {}

  /** Fills the extended settings that {@code sent} leaves empty with the stored ones. */
  static Issuer keepStored(Issuer sent, @Nullable Issuer old) {
    if (old == null || old.isAppRole() != sent.isAppRole()) {
      return sent;
    }
    return sent.toBuilder().defaultRole(sent.defaultRole().isEmpty() ? old.defaultRole() : sent.defaultRole())
        .expireAtWarnAfter(sent.expireAtWarnAfter() || old.expireAtWarnAfter())
        .allowMissingIss(sent.allowMissingIss() || old.allowMissingIss())
        .roles(
            sent.roles().stream().map(role -> role.tokenCreation().isEmpty() ? keepStored(role, old) : role).toList())
        .build();
  }

  /** A role that was renamed or copied is recognized by its SPIFFE ID, or by the ID that the client has read. */
  private static IssuerRole keepStored(IssuerRole sent, Issuer old) {
    return old.findRole(sent.name())
        .or(() -> old.roles().stream().filter(role -> !role.canCreateTokens())
            .filter(role -> role.spiffeId().equals(sent.spiffeId()) || role.id() == sent.id()).findFirst())
        .map(stored -> sent.withTokenCreation(stored.tokenCreation())).orElse(sent);
  }

  /** For a response that omits the issuer's extended settings; empty if it has none. */
  public static Optional<IssuerWarning> warningIfHidden(Issuer issuer) {
    return issuer.hasExtendedSettings()
        ? Optional.of(new IssuerWarning(issuer.name(), IssuerWarning.HIDDEN_SETTINGS,
            "the issuer has settings that this client does not know. They stay in effect, and a copy needs their"
                + " entries in scopes; to change them, use a CLI of 0.4.0 or later, or set extendedSettings in the request"))
        : Optional.empty();
  }
}
