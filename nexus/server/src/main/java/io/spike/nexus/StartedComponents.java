package io.spike.nexus;

import io.spike.nexus.task.RunningTask;
import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's running components, closed in reverse order. Not thread-safe. */
final class StartedComponents implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(StartedComponents.class);

  private final Deque<AutoCloseable> components = new ArrayDeque<>();

  /** Takes ownership of a started component and returns it. */
  <T extends AutoCloseable> T add(T component) {
    components.push(component);
    return component;
  }

  /** Takes ownership of a running task and returns it. */
  RunningTask addTask(RunningTask task) {
    components.push(task::stop);
    return task;
  }

  /** Closes all components, newest first, even if some fail. Idempotent. */
  @Override
  public void close() {
    while (!components.isEmpty()) {
      AutoCloseable component = components.pop();
      try {
        component.close();
      } catch (Exception e) {
        LOG.warn("{} did not close cleanly", component.getClass().getSimpleName(), e);
      }
    }
  }
}
