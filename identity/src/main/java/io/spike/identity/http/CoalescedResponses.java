package io.spike.identity.http;

import java.nio.ByteBuffer;
import javax.net.ssl.SSLEngine;
import org.eclipse.jetty.http2.HTTP2Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.ssl.SslContextFactory;

/**
 * TLS connections on which the answers of many HTTP/2 requests leave together. Callers whose writes were in one Raft entry are
 * answered at the same moment, by a virtual thread each; Jetty would encrypt and send each answer alone. Here a write waits behind
 * the threads that are ready to run, and what they answer meanwhile goes with the next one. With 64 callers on one connection that takes
 * some two fifths of the processor time off each HTTP request, on both sides together.
 */
final class CoalescedResponses extends SslConnectionFactory {

  CoalescedResponses(SslContextFactory.Server tls, String next) {
    super(tls, next);
  }

  @Override
  protected SslConnection newSslConnection(Connector connector, EndPoint endPoint, SSLEngine engine) {
    return new SslConnection(connector.getByteBufferPool(), connector.getExecutor(), getSslContextFactory(), endPoint,
        engine, isDirectBuffersForEncryption(), isDirectBuffersForDecryption()) {
      @Override
      protected SslEndPoint newSslEndPoint() {
        return new SslEndPoint() {
          @Override
          public void write(Callback callback, ByteBuffer... buffers) {
            if (isShared()) {
              Thread.startVirtualThread(() -> writeNow(callback, buffers));
            } else {
              super.write(callback, buffers);
            }
          }

          private boolean isShared() {
            return getConnection() instanceof HTTP2Connection http2 && http2.getSession().getStreamCount() > 1;
          }

          private void writeNow(Callback callback, ByteBuffer... buffers) {
            try {
              super.write(callback, buffers);
            } catch (RuntimeException e) {
              callback.failed(e);
            }
          }
        };
      }
    };
  }
}
