package io.spike.nexus;

import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's running components, closed in reverse order. Not thread-safe. */
final class StartedComponents implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(StartedComponents.class);

  private final Deque<AutoCloseable> parts = new ArrayDeque<>();

  /** Takes ownership of a started component and returns it. */
  <T extends AutoCloseable> T add(T part) {
    parts.push(part);
    return part;
  }

  /** Closes all components, newest first, even if some fail. Idempotent. */
  @Override
  public void close() {
    while (!parts.isEmpty()) {
      AutoCloseable part = parts.pop();
      try {
        part.close();
      } catch (Exception e) {
        LOG.warn("{} did not close cleanly", part.getClass().getSimpleName(), e);
      }
    }
  }
}
