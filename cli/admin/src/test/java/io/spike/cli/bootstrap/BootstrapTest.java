package io.spike.cli.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.cli.command.Console;
import io.spike.cli.command.GlobalOptions;
import io.spike.cli.connection.ContextConnector;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.line.Parser;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BootstrapTest {

  private static final String VERIFICATION = "SPIKE_BOOTSTRAP_INIT_VERIFICATION_TIMEOUT";
  private static final String IDENTITY = "SPIKE_SPIFFE_SOURCE_TIMEOUT";
  private static final String OVERALL = "SPIKE_BOOTSTRAP_TIMEOUT";

  private static Console console(Map<String, String> environment) {
    return new Console(InputStream.nullInputStream(), System.out, System.err, environment, Path.of(""), false,
        new ContextConnector());
  }

  private static Duration timeout(Map<String, String> environment, String... arguments) throws CommandException {
    Console console = console(environment);
    ParsedArguments parsed = Parser.parse(Command.named("spike", "", "").with(new Bootstrap().command()), arguments);
    return Bootstrap.timeout(parsed, GlobalOptions.of(parsed, console), console);
  }

  @ParameterizedTest
  @CsvSource({"'','',PT30M", "'',5m,PT5M", "'',0,PT30M", "10s,5m,PT10S", "10m,5m,PT5M", "10m,0s,PT10M"})
  void shorterOfTwoTimeoutVariablesApplies(String verification, String overall, Duration expected) throws Exception {
    Map<String, String> environment = new HashMap<>(Map.of(VERIFICATION, verification, OVERALL, overall));
    assertThat(timeout(environment, "bootstrap")).isEqualTo(expected);
    assertThat(timeout(environment, "bootstrap", "--timeout", "7s")).isEqualTo(Duration.ofSeconds(7));
  }

  @Test
  void identityTimeoutComesFromEnvironment() throws Exception {
    assertThat(Bootstrap.identityTimeout(console(Map.of()))).isEqualTo(Duration.ofSeconds(30));
    assertThat(Bootstrap.identityTimeout(console(Map.of(IDENTITY, "2m")))).isEqualTo(Duration.ofMinutes(2));
    assertThatThrownBy(() -> Bootstrap.identityTimeout(console(Map.of(IDENTITY, "soon"))))
        .isInstanceOf(CommandException.class).hasMessageContaining(IDENTITY);
  }

  @Test
  void invalidTimeoutErrorNamesVariable() {
    assertThatThrownBy(() -> timeout(Map.of(OVERALL, "soon"), "bootstrap")).isInstanceOf(CommandException.class)
        .hasMessageContaining(OVERALL);
  }
}
