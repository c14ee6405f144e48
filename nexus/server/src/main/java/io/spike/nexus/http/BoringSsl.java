package io.spike.nexus.http;

import io.spike.identity.http.TlsProvider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.KeyManagerFactorySpi;
import javax.net.ssl.ManagerFactoryParameters;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBufAllocator;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ApplicationProtocolConfig;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ClientAuth;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.OpenSsl;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.OpenSslCachingX509KeyManagerFactory;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.OpenSslSessionContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContextBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.apache.ratis.thirdparty.io.netty.internal.tcnative.SSL;
import org.apache.ratis.thirdparty.io.netty.util.ReferenceCountUtil;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Server-side TLS in native code: the BoringSSL that Apache Ratis bundles with Netty. Certificates are still chosen and
 * verified by our key and trust managers. Sessions are not resumed. Thread-safe.
 */
public final class BoringSsl implements TlsProvider.Engines {

  private static final Logger LOG = LoggerFactory.getLogger(BoringSsl.class);
  /** A context keeps every private key that it has presented, so it is replaced to let rotated ones go. */
  private static final Duration MAX_CONTEXT_AGE = Duration.ofMinutes(1);

  private final X509ExtendedKeyManager keys;
  private final X509ExtendedTrustManager trust;
  private final SSLParameters parameters;
  private SslContext context;
  private long createdNanos = System.nanoTime();

  private BoringSsl(X509ExtendedKeyManager keys, X509ExtendedTrustManager trust, SSLParameters parameters)
      throws IOException {
    this.keys = keys;
    this.trust = trust;
    this.parameters = parameters;
    this.context = newContext();
  }

  /** Empty, with a warning in the log, if the library does not load on this machine. */
  public static Optional<TlsProvider> load() {
    if (!OpenSsl.isAvailable()) {
      LOG.warn(
          "the token listener uses the JDK's TLS, because BoringSSL cannot be loaded; it needs Linux with glibc on "
              + "x86-64 or ARM64, and a temporary directory that is writable and not mounted noexec: {}",
          String.valueOf(OpenSsl.unavailabilityCause()));
      return Optional.empty();
    }
    LOG.info("the token listener uses {}", OpenSsl.versionString());
    return Optional.of(BoringSsl::new);
  }

  private SslContext newContext() throws IOException {
    SslContext created = SslContextBuilder.forServer(cachingFactory(keys)).sslProvider(SslProvider.OPENSSL)
        .trustManager(trust).clientAuth(parameters.getNeedClientAuth() ? ClientAuth.REQUIRE : ClientAuth.OPTIONAL)
        .protocols(parameters.getProtocols()).ciphers(List.of(parameters.getCipherSuites()))
        .applicationProtocolConfig(new ApplicationProtocolConfig(ApplicationProtocolConfig.Protocol.ALPN,
            ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
            ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT, parameters.getApplicationProtocols()))
        .build();
    ((OpenSslSessionContext) created.sessionContext()).setSessionCacheEnabled(false);
    return created;
  }

  @Override
  public synchronized SSLEngine create() {
    if (System.nanoTime() - createdNanos > MAX_CONTEXT_AGE.toNanos()) {
      try {
        SslContext replaced = context;
        context = newContext();
        createdNanos = System.nanoTime();
        // Each of its engines holds a reference of its own.
        ReferenceCountUtil.release(replaced);
      } catch (IOException e) {
        throw new UncheckedIOException("cannot create a BoringSSL context", e);
      }
    }
    SSLEngine engine = context.newEngine(ByteBufAllocator.DEFAULT);
    // A resumed session has no server certificate, by whose expiry its connection could be retired.
    SSL.setOptions(((ReferenceCountedOpenSslEngine) engine).sslPointer(), SSL.SSL_OP_NO_TICKET);
    return engine;
  }

  @Override
  public void release(SSLEngine engine) {
    ReferenceCountUtil.release(engine);
  }

  @Override
  public synchronized void close() {
    ReferenceCountUtil.release(context);
  }

  /** Without this, every handshake would convert the key and the chain to native form. */
  private static KeyManagerFactory cachingFactory(KeyManager keys) throws IOException {
    KeyManagerFactorySpi fixed = new KeyManagerFactorySpi() {
      @Override
      protected void engineInit(@Nullable KeyStore store, char @Nullable [] password) {}

      @Override
      protected void engineInit(ManagerFactoryParameters parameters) {}

      @Override
      protected KeyManager[] engineGetKeyManagers() {
        return new KeyManager[]{keys};
      }
    };
    try {
      String algorithm = KeyManagerFactory.getDefaultAlgorithm();
      return new OpenSslCachingX509KeyManagerFactory(
          new KeyManagerFactory(fixed, KeyManagerFactory.getInstance(algorithm).getProvider(), algorithm) {});
    } catch (GeneralSecurityException e) {
      throw new IOException("this JDK has no key manager factory", e);
    }
  }
}
