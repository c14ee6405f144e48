package io.spike.nexus.seal;

import org.slf4j.Logger;

/** Logs a recurring warning once, until its text changes. Thread-safe. */
final class RepeatedWarning {

  private final Logger log;
  private volatile String told = "";

  RepeatedWarning(Logger log) {
    this.log = log;
  }

  void tell(String now) {
    if (!now.equals(told)) {
      log.warn(now);
      told = now;
    }
  }
}
