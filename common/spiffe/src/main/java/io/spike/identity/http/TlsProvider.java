package io.spike.identity.http;

import java.io.IOException;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

/** A TLS implementation that an {@link MtlsServer} uses instead of the JDK's. */
@FunctionalInterface
public interface TlsProvider {

  /**
   * Prepares the engines of one server.
   *
   * @param keys an alias of it always names the same key
   * @param parameters the TLS versions, cipher suites, application protocols and client authentication
   */
  Engines open(X509ExtendedKeyManager keys, X509ExtendedTrustManager trust, SSLParameters parameters)
      throws IOException;

  /** Creates and releases the engine of each connection. Thread-safe. */
  @FunctionalInterface
  interface Engines extends AutoCloseable {

    SSLEngine create();

    /** Called once the engine's connection is closed. */
    default void release(SSLEngine engine) {}

    @Override
    default void close() {}
  }
}
