package io.spike.nexus.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.config.ConfigException;
import io.spike.identity.Role;
import io.spike.identity.Roles;
import io.spike.identity.SpiffeId;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NexusConfigTest {

  private static final Map<String, String> ENVIRONMENT = Map.of(
      "SPIKE_NEXUS_NODE", "nexus-1",
      "SPIKE_NEXUS_MEMBERS",
      "nexus-1@127.0.0.1:8554=https://127.0.0.1:8553, nexus-2@127.0.0.1:8564=https://127.0.0.1:8563/",
      "SPIKE_NEXUS_CLUSTER", "6f1fd1c6-7b2c-4f5d-9a53-2ad8ea3c9f11",
      "SPIKE_NEXUS_KEEPER_PEERS", "https://localhost:8443,https://localhost:8543,https://localhost:8643");

  private static NexusConfig read(Map<String, String> more, String... flags) throws ConfigException {
    Map<String, String> environment = new HashMap<>(ENVIRONMENT);
    environment.putAll(more);
    return NexusConfig.read(List.of(flags), environment);
  }

  @Test
  void certificateFilesCannotBeCombinedWithSocketFlagOrJwtLogin() throws Exception {
    Map<String, String> files = Map.of("SPIKE_SVID_CERT_FILE", "c", "SPIKE_SVID_KEY_FILE", "k",
        "SPIFFE_ENDPOINT_SOCKET", "unix:///preset");
    assertThat(read(files, "--svid-bundle-file=b").common().svid().usesFiles()).isTrue();
    assertThatThrownBy(() -> read(files)).isInstanceOf(ConfigException.class)
        .hasMessageStartingWith("SPIKE_SVID_BUNDLE_FILE is not set");
    assertThatThrownBy(() -> read(files, "--svid-bundle-file=b", "--socket=unix:///s"))
        .isInstanceOf(ConfigException.class).hasMessageStartingWith("--socket cannot be used with");
    assertThatThrownBy(() -> read(files, "--svid-bundle-file=b", "--jwt-audience=a", "--jwt-tenant=t"))
        .isInstanceOf(ConfigException.class).hasMessageStartingWith("--jwt-audience cannot be used with SVID files");
  }

  @Test
  void webConsoleIsOffByDefaultAndRequiresVaultApiPort() throws Exception {
    Map<String, String> listener = Map.of("SPIKE_NEXUS_VAULT_PORT", ":8200");
    assertThat(read(listener).logins().console()).isNull();
    assertThat(read(listener, "--console-url=https://a.example.org/").logins().console()).isNotNull();
    assertThatThrownBy(() -> read(Map.of(), "--console-url=https://a")).hasMessageContaining("SPIKE_NEXUS_VAULT_PORT");
    assertThatThrownBy(() -> read(listener, "--console-issuer=sso")).hasMessageContaining("SPIKE_NEXUS_CONSOLE_URL");
    assertThatThrownBy(() -> read(listener, "--console-url=https://a/ui/")).hasMessageStartingWith("--console-url");
    assertThatThrownBy(() -> read(listener, "--console-url=https://a", "--console-issuer=\""))
        .hasMessageStartingWith("--console-issuer");
    assertThat(Objects
        .requireNonNull(read(listener, "--console-url=https://a", "--console-issuer=sso, partners").logins().console())
        .serve("GET", "/ui/config.json").body()).asString().contains("\"sso,partners\"");
    assertThatThrownBy(() -> read(listener, "--console-url=https://a", "--console-issuer=sso,"))
        .hasMessageContaining("separated by commas");
  }

  @Test
  void unknownEnvironmentVariableIsRejectedOnlyWithServerPrefix() throws Exception {
    assertThatThrownBy(() -> read(Map.of("SPIKE_NEXUS_BOGUS", "1"))).isInstanceOf(ConfigException.class)
        .hasMessageContaining("SPIKE_NEXUS_BOGUS");

    read(Map.of("SPIKE_NEXUS_DB_JOURNAL_MODE", "WAL", "SPIKE_NEXUS_API_URL", "https://a:1", "BOGUS", "1"));
  }

  @Test
  void kubernetesServiceLinksAreIgnoredButTyposRejected() throws Exception {
    for (String service : List.of("SPIKE_NEXUS", "SPIKE_NEXUS_0", "SPIKE_NEXUS_API")) {
      read(Map.of(service + "_SERVICE_HOST", "10.0.0.1", service + "_SERVICE_PORT", "8553",
          service + "_SERVICE_PORT_HTTPS_API", "8553", service + "_PORT", "tcp://10.0.0.1:8553",
          service + "_PORT_8553_TCP", "tcp://10.0.0.1:8553", service + "_PORT_8553_TCP_PROTO", "tcp",
          service + "_PORT_8553_TCP_PORT", "8553", service + "_PORT_8553_TCP_ADDR", "10.0.0.1"));
    }
    assertThatThrownBy(() -> read(Map.of("SPIKE_NEXUS_TSL_PORT", ":8553"))).isInstanceOf(ConfigException.class)
        .hasMessage("unknown variable 'SPIKE_NEXUS_TSL_PORT'");
  }

  @Test
  void kubernetesServiceLinkVariableNamedLikeSettingIsIgnored() throws Exception {
    String link = "tcp://10.0.0.1:8200";

    NexusConfig config = read(
        Map.of("SPIKE_NEXUS_VAULT_PORT", link, "SPIKE_NEXUS_TLS_PORT", link, "SPIKE_NEXUS_HEALTH_PORT", link));

    assertThat(config.bind().getPort()).isEqualTo(8553);
    assertThatThrownBy(() -> read(Map.of("SPIKE_NEXUS_TLS_PORT", "https://a:1")))
        .hasMessageContaining("SPIKE_NEXUS_TLS_PORT");
  }

  @Test
  void defaultsMatchUpstreamSpike() throws Exception {
    NexusConfig config = read(Map.of());

    assertThat(config.common().svid().toString()).isEqualTo("unix:///tmp/spire-agent/public/api.sock");
    assertThat(config.common().identityTimeout()).isEqualTo(Duration.ofSeconds(30));
    assertThat(config.dataDirectory()).isEqualTo(Path.of(System.getProperty("user.home"), ".spike", "data"));
    assertThat(config.bind().getPort()).isEqualTo(8553);
    assertThat(config.bind().getAddress().isAnyLocalAddress()).isTrue();
    assertThat(config.shares()).isEqualTo(3);
    assertThat(config.threshold()).isEqualTo(2);
    assertThat(config.maxSecretVersions()).isEqualTo(10);
    assertThat(config.maxCipherBytes()).isEqualTo(65_536);
    assertThat(config.isLite()).isFalse();
    assertThat(config.isBackendUnsupported()).isFalse();
    assertThat(config.healthBind()).isNull();
    assertThat(config.autoCreateTenants()).isFalse();
    assertThat(config.common().logLevel()).isEqualTo("INFO");
    assertThat(config.roles().isNexus(SpiffeId.parse("spiffe://spike.ist/spike/nexus"))).isTrue();
    assertThat(config.self().address()).isEqualTo(URI.create("https://127.0.0.1:8553"));
    assertThat(config.members().get(1).address()).isEqualTo(URI.create("https://127.0.0.1:8563"));
  }

  @ParameterizedTest
  @CsvSource({"lite,true,false", "LITE,true,false", "sqlite,false,false", "SQLite,false,false", "memory,false,true",
      "bogus,false,true"})
  void backendStoreSettingRecognizesOnlyLiteAndSqlite(String word, boolean lite, boolean other)
      throws Exception {
    NexusConfig config = read(Map.of("SPIKE_NEXUS_BACKEND_STORE", word));
    assertThat(config.isLite()).isEqualTo(lite);
    assertThat(config.isBackendUnsupported()).isEqualTo(other);
  }

  @Test
  void cipherLimitAboveOneGibibyteIsRejected() throws Exception {
    assertThat(read(Map.of("SPIKE_NEXUS_CRYPTO_MAX_CIPHERTEXT_SIZE", "1073741824")).maxCipherBytes())
        .isEqualTo(1 << 30);
    for (String more : new String[]{"1073741825", "9999999999", "99999999999"}) {
      assertThatThrownBy(() -> read(Map.of("SPIKE_NEXUS_CRYPTO_MAX_CIPHERTEXT_SIZE", more)))
          .isInstanceOf(ConfigException.class).hasMessageContaining("not a number from 1 to 1073741824");
    }
  }

  @Test
  void flagsOverrideEnvironmentWhichOverridesFile(@TempDir Path directory) throws Exception {
    Path file = Files.writeString(directory.resolve("nexus.conf"),
        "# a comment\n\nSPIKE_NEXUS_MAX_SECRET_VERSIONS=5\nSPIKE_NEXUS_SHAMIR_THRESHOLD = 3\nSPIKE_NEXUS_TLS_PORT=:1\n");
    NexusConfig config = read(Map.of("SPIKE_NEXUS_MAX_SECRET_VERSIONS", "6", "SPIKE_NEXUS_TLS_PORT", ":2"),
        "--config", file.toString(), "--tls-port=127.0.0.1:3", "--data-dir", "/x/../y");

    assertThat(config.threshold()).isEqualTo(3);
    assertThat(config.maxSecretVersions()).isEqualTo(6);
    assertThat(config.bind().getPort()).isEqualTo(3);
    assertThat(config.bind().getAddress().isLoopbackAddress()).isTrue();
    assertThat(config.dataDirectory()).isEqualTo(Path.of("/y"));
  }

  @Test
  void fileWithByteOrderMarkAndCrlfIsAccepted(@TempDir Path directory) throws Exception {
    Path file = Files.writeString(directory.resolve("nexus.conf"),
        "\ufeff# a comment\r\nSPIKE_NEXUS_MAX_SECRET_VERSIONS=5\r\n");

    assertThat(read(Map.of(), "--config", file.toString()).maxSecretVersions()).isEqualTo(5);
  }

  @Test
  void badFlagsAndFileEntriesAreRejectedByName(@TempDir Path directory) throws Exception {
    Path file = Files.writeString(directory.resolve("nexus.conf"), "SPIKE_NEXUS_NOD=x\n");

    assertThatThrownBy(() -> read(Map.of(), "--nodes", "3")).hasMessage("unknown flag '--nodes'");
    assertThatThrownBy(() -> read(Map.of(), "start")).hasMessage("unknown flag 'start'");
    assertThatThrownBy(() -> read(Map.of(), "--node")).hasMessage("flag --node requires a value");
    assertThatThrownBy(() -> read(Map.of(), "--node", "a", "--node=b"))
        .hasMessage("flag --node is given more than once");
    assertThatThrownBy(() -> read(Map.of(), "--config", file.toString())).hasMessageContaining("line 1")
        .hasMessageContaining("'SPIKE_NEXUS_NOD'");
    Files.writeString(file, "\ncanary\n");
    assertThatThrownBy(() -> read(Map.of(), "--config", file.toString()))
        .hasMessage(file + ", line 2: expected VARIABLE=value");
    assertThatThrownBy(() -> read(Map.of(), "--config", "/no/such/file")).hasMessageContaining("/no/such/file");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      SPIKE_NEXUS_TLS_PORT            | 8553x                  | expected :port or host:port
      SPIKE_NEXUS_TLS_PORT            | :65536                 | expected :port or host:port
      SPIKE_NEXUS_KEEPER_PEERS        | http://a:1             | not an https URL
      SPIKE_NEXUS_KEEPER_PEERS        | https://a:1,,          | empty element
      SPIKE_NEXUS_KEEPER_PEERS        | https://a:1,https://a:1,https://b:1 | twice
      SPIKE_NEXUS_SHAMIR_SHARES       | 2                      | lists 3 Keepers
      SPIKE_TRUST_DOMAIN              | spiffe://acme.test     | without spiffe://
      SPIKE_TRUST_DOMAIN              | a.test,b.test          | one lower-case name
      SPIKE_NEXUS_SHAMIR_SHARES       | 0                      | from 1 to 255
      SPIKE_NEXUS_SHAMIR_THRESHOLD    | 4                      | from 1 to 3
      SPIKE_NEXUS_SHAMIR_MAX_SHARE_COUNT | 2                   | from 3 to 65535
      SPIKE_NEXUS_MAX_SECRET_VERSIONS | ten                    | from 1 to 1000
      SPIKE_NEXUS_NODE                | nexus-9                | not listed in SPIKE_NEXUS_MEMBERS
      SPIKE_NEXUS_MEMBERS             | nexus-1                | name@raft-host:port=https://host:port
      SPIKE_NEXUS_MEMBERS             | a@h:1=https://h:2,a@h:3=https://h:4 | twice
      SPIKE_NEXUS_CLUSTER             | spike                  | not a UUID
      SPIKE_NEXUS_AUTO_CREATE_TENANTS | yes                    | not true or false
      SPIKE_DEVELOPMENT               | yes                    | not true or false
      SPIKE_SYSTEM_LOG_LEVEL          | loud                   | not DEBUG, INFO, WARN or ERROR
      SPIKE_SPIFFE_SOURCE_TIMEOUT     | 30                     | not a valid duration
      SPIKE_TRUST_ROOT_NEXUS          | 'a,,b'                 | empty element
      """)
  void invalidValueErrorNamesVariable(String variable, String value, String expected) {
    assertThatThrownBy(() -> read(Map.of(variable, value))).isInstanceOf(ConfigException.class)
        .hasMessageContaining(variable).hasMessageContaining(expected);
  }

  @Test
  void invalidFlagValueErrorNamesFlag() {
    assertThatThrownBy(() -> read(Map.of(), "--tls-port", "8553x")).hasMessageStartingWith("--tls-port is '8553x'");
    assertThatThrownBy(() -> read(Map.of(), "--development=yes"))
        .hasMessage("--development is 'yes', not true or false");
  }

  @ParameterizedTest
  @CsvSource({"SPIKE_NEXUS_NODE", "SPIKE_NEXUS_MEMBERS", "SPIKE_NEXUS_CLUSTER", "SPIKE_NEXUS_KEEPER_PEERS"})
  void missingRequiredSettingIsRejected(String variable) {
    assertThatThrownBy(() -> read(Map.of(variable, ""))).hasMessageContaining(variable)
        .hasMessageContaining("must be set");
  }

  @ParameterizedTest
  @CsvSource({"1, '', 1", "2, '', 2", "3, '', 2", "4, '', 3", "5, '', 3", "1, 1, 1", "5, 5, 2"})
  void thresholdIsMajorityUnlessShareCountIsSet(int keepers, String shares, int threshold) throws Exception {
    NexusConfig config = read(Map.of("SPIKE_NEXUS_SHAMIR_SHARES", shares, "SPIKE_NEXUS_KEEPER_PEERS",
        String.join(",", IntStream.rangeClosed(1, keepers).mapToObj(port -> "https://a:" + port).toList())));
    assertThat(config.shares()).isEqualTo(keepers);
    assertThat(config.threshold()).isEqualTo(threshold);
  }

  @Test
  void trustDomainIsDefaultOfEveryRoot() throws Exception {
    Roles roles = read(Map.of("SPIKE_TRUST_ROOT_KEEPER", "site/a"), "--trust-domain=acme.test").roles();
    assertThat(roles.trustDomain()).isEqualTo("acme.test");
    for (Role role : Role.values()) {
      assertThat(roles.ids(role))
          .containsExactly(new SpiffeId("acme.test", (role == Role.KEEPER ? "/site/a" : "") + role.path()));
    }
  }
}
