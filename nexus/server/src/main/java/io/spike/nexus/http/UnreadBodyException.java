package io.spike.nexus.http;

import java.io.IOException;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;

/** The body did not arrive. That is the client's fault, unless this node stopped waiting in order to shut down. */
final class UnreadBodyException extends IOException {

  private static final long serialVersionUID = 1L;

  private final boolean shuttingDown;

  UnreadBodyException(String message, Throwable cause, Content.Source source) {
    super(message, cause);
    this.shuttingDown = source instanceof Request request
        && request.getConnectionMetaData().getConnector().isShutdown();
  }

  boolean isShuttingDown() {
    return shuttingDown;
  }
}
