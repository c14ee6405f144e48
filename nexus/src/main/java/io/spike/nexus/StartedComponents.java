package io.spike.nexus;

import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What runs of a node, to be closed in the other order. Not thread-safe. */
final class StartedComponents implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(StartedComponents.class);

  private final Deque<AutoCloseable> parts = new ArrayDeque<>();

  /** Takes over a part that has just started; returns it. */
  <T extends AutoCloseable> T add(T part) {
    parts.push(part);
    return part;
  }

  /** Closes the newest first, each whatever becomes of the others; idempotent. */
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
