package io.spike.keeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import java.util.List;
import org.junit.jupiter.api.Test;

class TextLogTest {

  @Test
  void escapesNewlinesAndControlCharacters() throws Exception {
    LoggerContext context = new LoggerContext();
    JoranConfigurator configurator = new JoranConfigurator();
    configurator.setContext(context);
    configurator.doConfigure(KeeperMain.class.getResource("logback.xml"));
    Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
    String hostile = "y\033[2K\nFORGED";
    byte[] logged = ((OutputStreamAppender<ILoggingEvent>) root.getAppender("stderr")).getEncoder().encode(
        new LoggingEvent("", root, Level.WARN, "path {}", new IllegalStateException(hostile), new Object[]{hostile}));

    List<String> lines = new String(logged, UTF_8).lines().toList();
    assertThat(lines.getFirst()).endsWith("path y\\u001b[2K\\nFORGED");
    assertThat(lines.subList(1, lines.size())).isNotEmpty().allMatch(line -> line.startsWith("  "))
        .noneMatch(line -> line.contains("\033"));
  }
}
