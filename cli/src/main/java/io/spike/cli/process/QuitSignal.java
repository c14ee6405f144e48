package io.spike.cli.process;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.time.Duration;
import sun.misc.Signal;
import sun.misc.SignalHandler;

/**
 * Handles SIGQUIT, with which nginx and PHP-FPM are stopped. The JVM keeps that signal for thread dumps, and Java code
 * cannot safely run in a native handler. The C function {@code alarm} can, and has a handler's signature. With it as the
 * handler, signal 3 sets a timer of three seconds, which a thread finds and cancels.
 */
final class QuitSignal implements AutoCloseable {

  private static final int SIGQUIT = 3;
  /** More than {@code struct sigaction} needs on any system. */
  private static final int SIGACTION_BYTES = 256;
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
  private static final Signal ALARM = new Signal("ALRM");

  private final MemorySegment previousAction = Arena.ofAuto().allocate(SIGACTION_BYTES, Long.BYTES);
  private final SignalHandler previousAlarmHandler;
  private final Thread poller;

  QuitSignal(Runnable handler) {
    // The timer runs out only if this process was suspended.
    previousAlarmHandler = Signal.handle(ALARM, _ -> handler.run());
    var _ = Libc.call("sigaction", SIGQUIT, MemorySegment.NULL, previousAction);
    var _ = Libc.call("signal", SIGQUIT, Libc.addressOf("alarm"));
    poller = Thread.ofPlatform().daemon().name("quit-signal").start(() -> poll(handler));
  }

  private static void poll(Runnable handler) {
    try {
      while (true) {
        Thread.sleep(POLL_INTERVAL);
        if (Libc.call("alarm", 0) != 0)
          handler.run();
      }
    } catch (InterruptedException _) {
      // It was closed.
    }
  }

  @Override
  public void close() {
    poller.interrupt();
    var _ = Libc.call("sigaction", SIGQUIT, previousAction, MemorySegment.NULL);
    var _ = Libc.call("alarm", 0);
    Signal.handle(ALARM, previousAlarmHandler);
  }
}
