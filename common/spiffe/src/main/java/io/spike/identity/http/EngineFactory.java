package io.spike.identity.http;

import java.net.InetSocketAddress;
import javax.net.ssl.SSLEngine;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.util.ssl.SslContextFactory;

/** Gives Jetty the TLS engines of any {@link TlsProvider}, and releases each with its connection. */
final class EngineFactory extends SslContextFactory.Server implements Connection.Listener {

  private final TlsProvider.Engines engines;

  EngineFactory(TlsProvider.Engines engines) {
    this.engines = engines;
    // A peer is verified once per connection, so its session must not change.
    setRenegotiationAllowed(false);
  }

  /** The engines come configured, so there is no key store to load. */
  @Override
  protected void doStart() {}

  @Override
  protected void doStop() {
    engines.close();
  }

  @Override
  public SSLEngine newSSLEngine() {
    return engines.create();
  }

  @Override
  public SSLEngine newSSLEngine(InetSocketAddress peer) {
    return engines.create();
  }

  @Override
  public void onClosed(Connection connection) {
    if (connection instanceof SslConnection tls) {
      engines.release(tls.getSSLEngine());
    }
  }
}
