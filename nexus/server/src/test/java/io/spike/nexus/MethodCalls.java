package io.spike.nexus;

import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import jdk.jfr.consumer.RecordingStream;

/** Counts the work of in-process nodes with the flight recorder. Unlike a time, a count does not depend on the machine. */
final class MethodCalls {

  private MethodCalls() {}

  /**
   * @param method such as {@code java.lang.String::trim}; check that some count is positive, because a wrong name gives 0
   * @param thread the start of the names of the threads that count
   */
  static long count(String method, String thread, Callable<?> action) throws Exception {
    AtomicLong calls = new AtomicLong();
    try (RecordingStream recording = new RecordingStream()) {
      recording.enable("jdk.MethodTrace").with("filter", method).withoutStackTrace().withoutThreshold();
      recording.onEvent("jdk.MethodTrace", event -> {
        if (thread.isEmpty() || event.getThread().getJavaName().startsWith(thread)) {
          calls.incrementAndGet();
        }
      });
      recording.startAsync();
      action.call();
      recording.stop();
    }
    return calls.get();
  }
}
