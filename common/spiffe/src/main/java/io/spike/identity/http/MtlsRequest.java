package io.spike.identity.http;

import io.spike.identity.PeerRefusedException;
import io.spike.identity.PeerVerifier;
import io.spike.identity.SpiffeId;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLSession;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpHeaderValue;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.ConnectionMetaData;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.VirtualThreads;
import org.jspecify.annotations.Nullable;

/** Request accessors for handlers of {@link MtlsServer}. */
public final class MtlsRequest {

  private static final String PEER_STATE = "io.spike.identity.http.peer";

  private MtlsRequest() {}

  /**
   * Authenticates the sender. It is cheap; call it for every request.
   *
   * @throws PeerRefusedException if the connection's certificate is not, or no longer, trusted
   */
  public static SpiffeId peer(Request request) throws PeerRefusedException {
    SSLSession session = sessionOf(request);
    if (session == null || !(attribute(request, MtlsServer.VERIFIER) instanceof PeerVerifier verifier)) {
      throw new PeerRefusedException("the request did not use mutual TLS");
    }
    return verifier.verify(session, peerState(request.getConnectionMetaData()));
  }

  private static PeerVerifier.ConnectionState peerState(ConnectionMetaData connection) {
    if (connection.getAttribute(PEER_STATE) instanceof PeerVerifier.ConnectionState known) {
      return known;
    }
    PeerVerifier.ConnectionState state = new PeerVerifier.ConnectionState();
    connection.setAttribute(PEER_STATE, state);
    return state;
  }

  static @Nullable SSLSession sessionOf(Request request) {
    return request.getAttribute(EndPoint.SslSessionData.ATTRIBUTE) instanceof EndPoint.SslSessionData tls
        ? tls.sslSession()
        : null;
  }

  /**
   * The whole body, without blocking. Fails with {@link BodyTooLargeException} above the server's limit, and with an
   * {@link IOException} when the client goes away.
   */
  public static CompletableFuture<byte[]> body(Request request) {
    int limit = limitOf(request);
    // A client that waits for permission to send can read the rejection at once.
    boolean isWaiting = request.getHeaders().contains(HttpHeader.EXPECT, HttpHeaderValue.CONTINUE.asString());
    if (request.getLength() - limit > (isWaiting ? 0 : BodyReader.MAX_DISCARDED_BYTES)) {
      return CompletableFuture.failedFuture(new BodyTooLargeException(limit));
    }
    return BodyReader.read(request, limit);
  }

  /**
   * The whole body, for handlers on a virtual thread; blocks.
   *
   * @throws BodyTooLargeException above the server's limit
   */
  public static byte[] readBody(Request request) throws IOException {
    try {
      return body(request).join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof IOException cause ? cause : new IOException("the request body cannot be read", e);
    }
  }

  /** The executor for blocking handler work: a bounded number of virtual threads, with a queue. */
  public static Executor virtualThreads(Request request) {
    return VirtualThreads.getVirtualThreadsExecutor(request.getComponents().getExecutor());
  }

  /**
   * Makes the client use a new connection after this response, which a load balancer can send to another server. Other
   * requests on the connection complete. Call it before writing the response.
   */
  public static void retireConnection(Request request, Response response) {
    if (attribute(request, MtlsServer.RETIREMENT) instanceof ConnectionRetirement retirement) {
      retirement.retireNow(request, response);
    }
  }

  private static int limitOf(Request request) {
    return attribute(request, MtlsServer.MAX_BODY) instanceof Integer limit ? limit : 0;
  }

  private static @Nullable Object attribute(Request request, String name) {
    return request.getConnectionMetaData().getConnector().getServer().getAttribute(name);
  }
}
