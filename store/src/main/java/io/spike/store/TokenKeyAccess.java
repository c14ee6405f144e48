package io.spike.store;

import io.spike.store.crypto.SealedException;

/**
 * Computes the MACs of tokens and of login state. Its user can make a token for any identity.
 *
 * <p>Only the classes in {@code config/key-access.txt} may use this. Thread-safe; throws {@link SealedException}
 * while the keys are unavailable.
 */
public final class TokenKeyAccess {

  private static final int SYSTEM = 0;

  private final EventStore store;

  private TokenKeyAccess(EventStore store) {
    this.store = store;
  }

  public static TokenKeyAccess of(EventStore store) {
    return new TokenKeyAccess(store);
  }

  /** The 32-byte MAC that proves this cluster issued a token with these {@code claims}. */
  public byte[] tokenMac(byte[] claims) {
    return SealManager.requireKeys(store.sealManager().requireUnsealed(), SYSTEM).tokenMac(claims);
  }

  /** A 32-byte MAC with which any node can continue an OIDC login. */
  public byte[] oidcLoginMac(byte[] text) {
    return SealManager.requireKeys(store.sealManager().requireUnsealed(), SYSTEM).oidcLoginMac(text);
  }
}
