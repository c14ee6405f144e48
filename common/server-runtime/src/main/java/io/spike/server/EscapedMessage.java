package io.spike.server;

import ch.qos.logback.classic.pattern.MessageConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import io.spike.api.text.Printable;

/** Logback's {@code %msg} on one line, so that logged input cannot forge an event or control a terminal. */
public final class EscapedMessage extends MessageConverter {

  @Override
  public String convert(ILoggingEvent event) {
    return Printable.line(String.valueOf(super.convert(event)));
  }
}
