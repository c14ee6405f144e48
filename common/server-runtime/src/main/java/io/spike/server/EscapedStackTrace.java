package io.spike.server;

import ch.qos.logback.classic.pattern.ThrowableProxyConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import io.spike.api.text.Printable;

/** Logback's {@code %ex} with every line escaped and indented, so that an exception's message cannot pass for an event. */
public final class EscapedStackTrace extends ThrowableProxyConverter {

  @Override
  public String convert(ILoggingEvent event) {
    String trace = super.convert(event);
    if (trace.isEmpty())
      return trace;
    StringBuilder text = new StringBuilder();
    for (String line : trace.stripTrailing().split("\n", -1)) {
      text.append("  ").append(Printable.line(line.replace("\t", "  "))).append('\n');
    }
    return text.toString();
  }
}
