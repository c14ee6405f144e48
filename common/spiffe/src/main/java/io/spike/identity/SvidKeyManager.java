package io.spike.identity;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Presents the latest SVID in every full handshake.
 *
 * <p>JSSE makes three calls (alias, key, chain). A rotation between them must not pair a new key with an old
 * certificate, so the alias carries the generation, and the last few generations handed out remain available. Two would
 * suffice for one handshake, but several can be in progress while SVIDs rotate.
 */
final class SvidKeyManager extends X509ExtendedKeyManager {

  private static final String ALIAS_PREFIX = "svid-";
  private static final int KEPT_GENERATIONS = 4;

  private final SvidSource source;
  private final @Nullable Identity[] recentIdentities = new Identity[KEPT_GENERATIONS];
  private int newestSlot;

  SvidKeyManager(SvidSource source) {
    this.source = source;
  }

  private @Nullable String chooseAlias(String... keyTypes) {
    Identity identity = source.current();
    if (identity.isWithdrawn()) {
      return null;
    }
    for (String keyType : keyTypes) {
      if (keyType.equals(identity.key().getAlgorithm())) {
        remember(identity);
        return ALIAS_PREFIX + identity.generation();
      }
    }
    return null;
  }

  private synchronized void remember(Identity identity) {
    if (find(identity.generation()) == null) {
      newestSlot = (newestSlot + 1) % KEPT_GENERATIONS;
      recentIdentities[newestSlot] = identity;
    }
  }

  private synchronized @Nullable Identity find(long generation) {
    for (Identity identity : recentIdentities) {
      if (identity != null && identity.generation() == generation) {
        return identity;
      }
    }
    return null;
  }

  private @Nullable Identity byAlias(String alias) {
    return alias.startsWith(ALIAS_PREFIX)
        ? find(Long.parseLong(alias, ALIAS_PREFIX.length(), alias.length(), 10))
        : null;
  }

  @Override
  public @Nullable PrivateKey getPrivateKey(String alias) {
    Identity identity = byAlias(alias);
    return identity == null ? null : identity.key();
  }

  @Override
  public X509Certificate @Nullable [] getCertificateChain(String alias) {
    Identity identity = byAlias(alias);
    return identity == null ? null : identity.chain().toArray(new X509Certificate[0]);
  }

  @Override
  public @Nullable String chooseEngineClientAlias(String[] keyTypes, Principal @Nullable [] issuers,
      @Nullable SSLEngine engine) {
    return chooseAlias(keyTypes);
  }

  @Override
  public @Nullable String chooseEngineServerAlias(String keyType, Principal @Nullable [] issuers,
      @Nullable SSLEngine engine) {
    return chooseAlias(keyType);
  }

  @Override
  public @Nullable String chooseClientAlias(String[] keyTypes, Principal @Nullable [] issuers,
      @Nullable Socket socket) {
    return chooseAlias(keyTypes);
  }

  @Override
  public @Nullable String chooseServerAlias(String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
    return chooseAlias(keyType);
  }

  @Override
  public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
    return aliases(keyType);
  }

  @Override
  public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
    return aliases(keyType);
  }

  private String @Nullable [] aliases(String keyType) {
    String alias = chooseAlias(keyType);
    return alias == null ? null : new String[]{alias};
  }
}
