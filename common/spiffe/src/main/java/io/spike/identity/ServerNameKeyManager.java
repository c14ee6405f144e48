package io.spike.identity;

import io.spike.identity.ServerCertificate.Loaded;
import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Presents an ordinary server certificate to clients that request one of its names, and the SVID to all others, so
 * both kinds of client can use one port. The alias carries the generation, as in {@link SvidKeyManager}.
 */
final class ServerNameKeyManager extends X509ExtendedKeyManager {

  private static final String ALIAS_PREFIX = "certificate-";

  private final ServerCertificate certificate;
  private final X509ExtendedKeyManager svid;

  ServerNameKeyManager(ServerCertificate certificate, X509ExtendedKeyManager svid) {
    this.certificate = certificate;
    this.svid = svid;
  }

  @Override
  public @Nullable String chooseEngineServerAlias(String keyType, Principal @Nullable [] issuers,
      @Nullable SSLEngine engine) {
    Loaded loaded = certificate.current();
    if (engine == null || !loaded.covers(requestedHost(engine))) {
      return svid.chooseEngineServerAlias(keyType, issuers, engine);
    }
    return keyType.equals(loaded.key().getAlgorithm()) ? ALIAS_PREFIX + loaded.generation() : null;
  }

  private static @Nullable String requestedHost(SSLEngine engine) {
    if (engine.getHandshakeSession() instanceof ExtendedSSLSession session) {
      for (SNIServerName name : session.getRequestedServerNames()) {
        if (name instanceof SNIHostName host) {
          return host.getAsciiName();
        }
      }
    }
    return null;
  }

  private @Nullable Loaded byAlias(String alias) {
    return alias.startsWith(ALIAS_PREFIX)
        ? certificate.find(Long.parseLong(alias, ALIAS_PREFIX.length(), alias.length(), 10))
        : null;
  }

  @Override
  public @Nullable PrivateKey getPrivateKey(String alias) {
    Loaded loaded = byAlias(alias);
    return loaded == null ? svid.getPrivateKey(alias) : loaded.key();
  }

  @Override
  public X509Certificate @Nullable [] getCertificateChain(String alias) {
    Loaded loaded = byAlias(alias);
    return loaded == null ? svid.getCertificateChain(alias) : loaded.chain().toArray(new X509Certificate[0]);
  }

  @Override
  public @Nullable String chooseServerAlias(String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
    return svid.chooseServerAlias(keyType, issuers, socket);
  }

  @Override
  public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
    return svid.getServerAliases(keyType, issuers);
  }

  @Override
  public @Nullable String chooseClientAlias(String[] keyTypes, Principal @Nullable [] issuers,
      @Nullable Socket socket) {
    return null;
  }

  @Override
  public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
    return null;
  }
}
