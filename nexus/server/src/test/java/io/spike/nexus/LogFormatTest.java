package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The text and JSON formats of a node's operational log. */
class LogFormatTest {

  private static String line(String format) throws Exception {
    LoggerContext context = new LoggerContext();
    context.putProperty("SPIKE_SYSTEM_LOG_FORMAT", format);
    JoranConfigurator reader = new JoranConfigurator();
    reader.setContext(context);
    reader.doConfigure(NexusMain.class.getResource("logback.xml"));
    Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
    LoggingEvent event = new LoggingEvent("", root, Level.WARN, "a {} \"message\"", null, new Object[]{"quoted"});
    event.setMDCPropertyMap(Map.of("request", "r-1"));
    return new String(((ConsoleAppender<ILoggingEvent>) root.getAppender("stderr")).getEncoder().encode(event), UTF_8);
  }

  @Test
  void formatsLineAsTextOrJson() throws Exception {
    assertThat(line("text")).endsWith("Z WARN  ROOT: a quoted \"message\"\n").hasLineCount(1);
    assertThat(line("json")).startsWith("{").endsWith("}\n").hasLineCount(1)
        .contains("\"level\":\"WARN\"", "\"request\":\"r-1\"", "\"formattedMessage\":\"a quoted \\\"message\\\"\"");
  }
}
