package io.spike.nexus.http;

import io.spike.nexus.call.Call;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Disposes of request bodies that nobody will read. */
final class RequestBodies {

  private static final Logger LOG = LoggerFactory.getLogger(RequestBodies.class);

  /** How much of a rejected body is drained, so that the client can read the rejection. */
  private static final int MAX_DISCARDED = 256 << 20;

  private RequestBodies() {}

  /**
   * Drains the rest of the body for a limited time, without buffering it. Responding earlier would cost the client its
   * connection.
   */
  static void discard(HttpRequest in) {
    if (in.expectsContinue()) {
      return;
    }
    in.bodyStream().setDeadline(Call.deadlineFromNow());
    try {
      in.bodyStream().discard(MAX_DISCARDED);
    } catch (IOException | RuntimeException e) {
      LOG.debug("cannot drain the rest of a request body", e);
    }
  }
}
