package io.spike.keeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.config.ConfigException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeeperSettingsTest {

  private static final Map<String, String> MIN = Map.of("SPIFFE_ENDPOINT_SOCKET", "unix:///run/agent.sock");

  @Test
  void defaultsMatchGoSpike() throws Exception {
    var settings = KeeperSettings.parse(List.of(), MIN);
    assertThat(settings.listen().getPort()).isEqualTo(8443);
    assertThat(settings.listen().getAddress().isAnyLocalAddress()).isTrue();
    assertThat(settings.health()).isNull();
    assertThat(settings.common().development()).isFalse();
    assertThat(settings.common().identityTimeout()).isEqualTo(Duration.ofSeconds(30));
    assertThat(KeeperSettings.parse(List.of(), Map.of()).common().svid().toString())
        .isEqualTo("unix:///tmp/spire-agent/public/api.sock");
  }

  @Test
  void flagsOverrideEnvironment() throws Exception {
    var environment = Map.of("SPIFFE_ENDPOINT_SOCKET", "unix:///s", "SPIKE_KEEPER_TLS_PORT", ":1",
        "SPIKE_KEEPER_HEALTH_PORT", ":2", "SPIKE_DEVELOPMENT", "true");
    var settings = KeeperSettings.parse(List.of(), environment);
    assertThat(settings.listen().getPort()).isEqualTo(1);
    assertThat(Objects.requireNonNull(settings.health()).getAddress().isLoopbackAddress()).isTrue();
    assertThat(settings.common().development()).isTrue();
    var flags = KeeperSettings.parse(List.of("--listen", "127.0.0.1:3", "--health=127.0.0.1:4"), environment);
    assertThat(flags.listen().getPort()).isEqualTo(3);
    assertThat(flags.listen().getAddress().isLoopbackAddress()).isTrue();
    assertThat(Objects.requireNonNull(flags.health()).getPort()).isEqualTo(4);
  }

  @Test
  void environmentOverridesConfigFile(@TempDir Path directory) throws Exception {
    Path file = Files.writeString(directory.resolve("keeper.conf"),
        "# a comment\nSPIKE_KEEPER_TLS_PORT=:1\nSPIKE_KEEPER_HEALTH_PORT = 2\n");
    var settings = KeeperSettings.parse(List.of("--config", file.toString()), Map.of("SPIKE_KEEPER_TLS_PORT", ":3"));
    assertThat(settings.listen().getPort()).isEqualTo(3);
    assertThat(Objects.requireNonNull(settings.health()).getPort()).isEqualTo(2);
  }

  @Test
  void rejectsOnlyUnknownKeeperVariables() throws Exception {
    assertRejected("unknown variable 'SPIKE_KEEPER_BOGUS'", Map.of("SPIKE_KEEPER_BOGUS", "1"));
    KeeperSettings.parse(List.of(), Map.of("SPIKE_KEEPER_0_SERVICE_HOST", "10.0.0.1", "SPIKE_KEEPER_PORT_8443_TCP",
        "tcp://x", "SPIKE_NEXUS_KEEPER_PEERS", "https://a:1", "BOGUS", "1"));
  }

  @Test
  void errorsNameInvalidSetting() {
    assertRejected("unknown flag '--lisen'", MIN, "--lisen", ":1");
    assertRejected("unknown flag 'start'", MIN, "start");
    assertRejected("flag --listen requires a value", MIN, "--listen");
    assertRejected("flag --listen is given more than once", MIN, "--listen", ":1", "--listen=:2");
    assertRejected("--listen is 'localhost:'; expected :port or host:port", MIN, "--listen", "localhost:");
    assertRejected("--listen is ':70000'; expected :port or host:port", MIN, "--listen=:70000");
    assertRejected("SPIKE_KEEPER_HEALTH_PORT is 'x'; expected :port or host:port",
        Map.of("SPIKE_KEEPER_HEALTH_PORT", "x"));
    assertRejected("SPIKE_SPIFFE_SOURCE_TIMEOUT: 'soon' is not a valid duration",
        Map.of("SPIKE_SPIFFE_SOURCE_TIMEOUT", "soon"));
    assertRejected("SPIKE_DEVELOPMENT is 'yes', not true or false", Map.of("SPIKE_DEVELOPMENT", "yes"));
    assertRejected("SPIKE_SYSTEM_LOG_LEVEL is 'loud', not DEBUG, INFO, WARN or ERROR",
        Map.of("SPIKE_SYSTEM_LOG_LEVEL", "loud"));
    assertRejected("SPIKE_TRUST_ROOT_NEXUS has an empty element",
        Map.of("SPIFFE_ENDPOINT_SOCKET", "unix:///s", "SPIKE_TRUST_ROOT_NEXUS", "a.b,,c.d"));
  }

  private static void assertRejected(String message, Map<String, String> environment, String... arguments) {
    assertThatThrownBy(() -> KeeperSettings.parse(List.of(arguments), environment)).isInstanceOf(ConfigException.class)
        .hasMessageStartingWith(message);
  }
}
