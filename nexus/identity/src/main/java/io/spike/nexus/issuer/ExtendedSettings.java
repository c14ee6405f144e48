package io.spike.nexus.issuer;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an issuer's {@linkplain Issuer#hasExtendedSettings extended settings} when a request omits them. Some of them
 * restrict logins, so a program that puts its own definition again must not clear them by accident.
 */
final class ExtendedSettings {
  private ExtendedSettings() {}

  /** Fills the extended settings that {@code sent} leaves empty with the stored ones. */
  static Issuer keepStored(Issuer sent, @Nullable Issuer old) {
    if (old == null || old.isAppRole() != sent.isAppRole()) {
      return sent;
    }
    return sent.toBuilder().defaultRole(sent.defaultRole().isEmpty() ? old.defaultRole() : sent.defaultRole())
        .expireAtWarnAfter(sent.expireAtWarnAfter() || (old.expireAtWarnAfter() && !sent.ignoreWarnAfter()))
        .ignoreWarnAfter(sent.ignoreWarnAfter() || (old.ignoreWarnAfter() && !sent.expireAtWarnAfter()))
        .allowMissingIss(sent.allowMissingIss() || old.allowMissingIss())
        .roles(
            sent.roles().stream().map(role -> role.tokenCreation().isEmpty() ? keepStored(role, old) : role).toList())
        .build();
  }

  /** A role that was renamed or copied is recognized by its SPIFFE ID, or by the ID that the client has read. */
  private static IssuerRole keepStored(IssuerRole sent, Issuer old) {
    return old.findRole(sent.name())
        .or(() -> old.roles().stream().filter(role -> role.tokenCreation().equals(IssuerRole.DENY))
            .filter(role -> role.spiffeId().equals(sent.spiffeId()) || role.id() == sent.id()).findFirst())
        .map(stored -> sent.withTokenCreation(stored.tokenCreation())).orElse(sent);
  }
}
