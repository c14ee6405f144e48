package io.spike.identity.http;

import java.io.IOException;
import java.nio.ByteBuffer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.SslConnectionFactory;

/**
 * A TLS connection that also works with Netty's engine. That reports the end of a TLS 1.3 handshake one call late, when
 * there may be nothing to read, and Jetty ignores a result without progress.
 */
class PortableSslConnection extends SslConnection {

  /** Guarded by the lock that Jetty holds while it calls the engine. */
  private boolean finishUnreported;

  PortableSslConnection(SslConnectionFactory factory, Connector connector, EndPoint endPoint, SSLEngine engine) {
    super(connector.getByteBufferPool(), connector.getExecutor(), factory.getSslContextFactory(), endPoint, engine,
        factory.isDirectBuffersForEncryption(), factory.isDirectBuffersForDecryption());
  }

  /**
   * Reads past a client's first message, to find out whether it has given up meanwhile. Computing its handshake would
   * make the clients behind it give up too.
   */
  @Override
  protected int networkFill(ByteBuffer input) throws IOException {
    int filled = super.networkFill(input);
    if (filled <= 0 || getBytesOut() > 0) {
      return filled;
    }
    int more = super.networkFill(input);
    if (more < 0) {
      throw new EofException("the client left before its TLS handshake");
    }
    return filled + more;
  }

  @Override
  protected SSLEngineResult unwrap(SSLEngine engine, ByteBuffer input, ByteBuffer output) throws SSLException {
    SSLEngineResult result = super.unwrap(engine, input, output);
    finishUnreported |= result.getHandshakeStatus() == HandshakeStatus.FINISHED;
    // After an overflow, Jetty calls again with a larger buffer.
    if (!finishUnreported || result.getStatus() == Status.CLOSED || result.getStatus() == Status.BUFFER_OVERFLOW) {
      return result;
    }
    finishUnreported = false;
    // Jetty takes the consumed bytes from the buffer's position, and only checks this number for progress.
    return new SSLEngineResult(Status.OK, HandshakeStatus.FINISHED, Math.max(1, result.bytesConsumed()),
        result.bytesProduced());
  }
}
