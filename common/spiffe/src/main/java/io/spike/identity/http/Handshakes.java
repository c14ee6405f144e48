package io.spike.identity.http;

import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLEngine;
import org.eclipse.jetty.io.AbstractConnection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.io.ssl.SslHandshakeListener;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.NegotiatingServerConnection;
import org.eclipse.jetty.server.NegotiatingServerConnectionFactory;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.thread.Invocable.InvocationType;

/**
 * Runs each connection's TLS handshake in the {@link HandshakeQueue}, then hands it to the HTTP version that ALPN
 * selected. Jetty's own ALPN connection hands over after the first step, and supports only the TLS providers that it
 * knows.
 */
final class Handshakes extends NegotiatingServerConnectionFactory {

  /** In order of preference. */
  static final List<String> PROTOCOLS = List.of("h2", "http/1.1");

  /** A peer that sends its records in fragments must not stay ahead of new connections. */
  private static final int MAX_PREFERRED_STEPS = 8;

  private final HandshakeQueue queue;

  Handshakes(HandshakeQueue queue) {
    super("alpn", PROTOCOLS.toArray(String[]::new));
    this.queue = queue;
    setDefaultProtocol(PROTOCOLS.getLast());
    addBean(queue);
  }

  @Override
  protected AbstractConnection newServerConnection(Connector connector, EndPoint endPoint, SSLEngine engine,
      List<String> protocols, String defaultProtocol) {
    SslConnection tls = ((SslConnection.SslEndPoint) endPoint).getSslConnection();
    Handshake handshake = new Handshake(connector, tls, protocols, defaultProtocol);
    tls.addHandshakeListener(handshake);
    return handshake;
  }

  private final class Handshake extends NegotiatingServerConnection implements SslHandshakeListener {

    private final SslConnection tls;
    private final Callback onInput = Callback.from(InvocationType.NON_BLOCKING, this::enqueue,
        this::onFillInterestedFailed);
    private final AtomicInteger steps = new AtomicInteger();
    private volatile boolean isQueued;

    Handshake(Connector connector, SslConnection tls, List<String> protocols, String defaultProtocol) {
      super(connector, tls.getSslEndPoint(), tls.getSSLEngine(), protocols, defaultProtocol);
      this.tls = tls;
    }

    @Override
    public void fillInterested() {
      getEndPoint().fillInterested(onInput);
    }

    /** A client that waits for its turn is not idle. */
    @Override
    public boolean onIdleExpired(TimeoutException timeout) {
      return !isQueued;
    }

    private void enqueue() {
      isQueued = true;
      queue.submit(tls.getBytesOut() > 0 && steps.incrementAndGet() <= MAX_PREFERRED_STEPS, this::step);
    }

    private void step() {
      isQueued = false;
      try {
        onFillable();
      } catch (RuntimeException e) {
        tls.getEndPoint().close(e);
      }
    }

    @Override
    public void handshakeSucceeded(Event event) {
      String selected = getSSLEngine().getApplicationProtocol();
      setProtocol(selected == null || selected.isEmpty() ? getDefaultProtocol() : selected);
    }
  }
}
