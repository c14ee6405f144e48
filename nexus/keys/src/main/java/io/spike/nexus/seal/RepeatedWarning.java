package io.spike.nexus.seal;

import org.slf4j.Logger;

/** Logs a recurring warning once, until its text changes. Thread-safe. */
final class RepeatedWarning {

  private final Logger log;
  private volatile String lastMessage = "";

  RepeatedWarning(Logger log) {
    this.log = log;
  }

  void warn(String message) {
    if (!message.equals(lastMessage)) {
      log.warn(message);
      lastMessage = message;
    }
  }
}
