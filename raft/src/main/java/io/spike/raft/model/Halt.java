package io.spike.raft.model;

import io.spike.api.wire.ProcessOutput;
import org.slf4j.LoggerFactory;

/** Terminates the process when a node would otherwise keep running in a broken state. Tests substitute their own. */
@FunctionalInterface
public interface Halt {

  /** Exit code after a halt: EX_TEMPFAIL of sysexits.h. A supervisor should restart the process. */
  int EXIT_CODE = 75;

  /**
   * Logs the message and halts without shutdown hooks, since nothing in this process can be trusted now.
   */
  Halt PROCESS = (message, cause) -> {
    LoggerFactory.getLogger(Halt.class).error("{}; exiting with code {}", message, EXIT_CODE, cause);
    ProcessOutput.drain();
    Runtime.getRuntime().halt(EXIT_CODE);
  };

  /**
   * Terminates the process. May be called from any thread, more than once, and with locks held.
   *
   * @param message one sentence that names the directory or file
   * @param cause what happened
   */
  void exit(String message, Throwable cause);

  /** Like {@link #exit}, for a node that was removed from the cluster. That is not a fault, so this may wait first. */
  default void exitAfterRemoval(String message, Throwable cause) {
    exit(message, cause);
  }
}
