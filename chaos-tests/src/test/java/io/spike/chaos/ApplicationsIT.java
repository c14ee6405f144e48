package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.spike.identity.dev.DevAuthority;
import io.spike.identity.dev.HeldPorts;
import io.spike.testkit.Link;
import io.spike.testkit.Prerequisites;
import io.spike.testkit.process.InProcessCli;
import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.Spike;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the code of docs/getting-started/applications.md. A proxy in front of the token listener causes the outages. */
@Tag("clients")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(600)
@SuppressWarnings("NullAway.Init")
class ApplicationsIT {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String KEEPS_FIRST_VALUE = "(?s)keeping the last values.*database user: first";

  private final HeldPorts ports = new HeldPorts();
  private ProcessCluster cluster;
  private Map<String, String> admin;
  private Path directory;
  private Link link;

  @BeforeAll
  void createRole(@TempDir Path temporary) throws Exception {
    // Not the shared cluster, where the page's issuer would be visible to every tenant.
    cluster = ProcessCluster.start(temporary.resolve("cluster"), "--nodes", "1", "--keepers", "1");
    admin = cluster.environment();
    directory = temporary;
    link = new Link(ports.next(), URI.create(String.valueOf(admin.get("VAULT_ADDR"))).getPort());
    assertThat(run(admin, block("sh"))).as(output()).isZero();
  }

  @BeforeEach
  void reset() throws IOException {
    link.heal();
    trustCluster();
    putUser("first");
  }

  @AfterAll
  void close() throws IOException {
    try (ports; ProcessCluster _ = cluster) {
      link.close();
    }
  }

  @Test
  void unitStartsProgramWithSecretAndWithoutCredentials() throws Exception {
    String unit = block("ini");
    assertThat(Spike.root().resolve("examples/applications/shop.service")).hasContent(unit);
    String command = unit.replaceFirst("(?s).*ExecStart=/usr/bin/(.*)/usr/local/bin/shop.*", "exec $1");
    Path home = Files.createDirectory(directory.resolve("home"));
    Map<String, String> service = Map.of("SPIKE_ADDR", address(), "CREDENTIALS_DIRECTORY", directory.toString(), "HOME",
        home.toString(), "XDG_CONFIG_HOME", "", "SPIKE_CONFIG", "");

    link.refuse();
    assertThat(run(service, "SPIKE_HTTP_CLIENT_TIMEOUT=1s " + command + "echo started")).as(output()).isEqualTo(2);
    assertThat(output()).contains("Failed to connect").doesNotContain("started");

    link.heal();
    assertThat(run(service, command + "env")).as(output()).isZero();
    assertThat(output()).contains("DB_USER=first", "DB_PASSWORD=example").doesNotContain("SPIKE_TOKEN", "=s.",
        Files.readString(directory.resolve("secret-id")).strip());
    assertThat(home).isEmptyDirectory();

    run(service, command.replace(" run ", " run --keep-token ") + "printenv SPIKE_TOKEN");
    assertThat(output()).startsWith("s.");
  }

  @Test
  void pythonSurvivesOutage() throws Exception {
    Prerequisites.requireCommand("hvac", "python3", "-c", "import hvac");
    save("python", "shop.py");
    assertSurvivesOutage("python3 shop.py");
  }

  /** Compiling the standard library takes too long for CI. */
  @Test
  @Tag("nightly")
  void goSurvivesOutage() throws Exception {
    Prerequisites.requireCommand("go", "go", "version");
    save("go", "shop.go");
    assertThat(run(Map.of(), "CGO_ENABLED=0 exec go build shop.go")).as(output()).isZero();
    assertSurvivesOutage("./shop");
  }

  @Test
  void nodeSurvivesOutage() throws Exception {
    Prerequisites.requireCommand("Node.js", "node", "--version");
    save("js", "shop.mjs");
    assertSurvivesOutage("node shop.mjs");
  }

  private void assertSurvivesOutage(String command) throws Exception {
    Map<String, String> variables = Map.of("VAULT_ADDR", address(), "VAULT_CACERT", "ca.crt", "SECRET_ID_FILE",
        "secret-id", "no_proxy", "localhost");
    link.refuse();
    assertThat(run(variables, "exec " + command)).as(output()).isEqualTo(1);
    assertThat(output()).containsIgnoringCase("refused");

    link.heal();
    Process program = start(variables, "exec " + command);
    try {
      awaitOutput("database user: first");
      link.refuse();
      putUser("second");
      awaitOutput(KEEPS_FIRST_VALUE);

      // As if the cluster had returned with a CA that the file does not have yet.
      byte[] other = DevAuthority.create("spike.ist", Duration.ofHours(1)).x509Bundle().getFirst().getEncoded();
      Files.writeString(directory.resolve("ca.crt"), "-----BEGIN CERTIFICATE-----\n"
          + Base64.getMimeEncoder().encodeToString(other) + "\n-----END CERTIFICATE-----\n");
      link.heal();
      awaitOutput("keeping the last values.*certificate");
      trustCluster();
      awaitOutput("database user: second");
    } finally {
      program.destroyForcibly().waitFor();
    }
  }

  private String address() {
    return "https://localhost:" + link.port();
  }

  private void trustCluster() throws IOException {
    Files.write(directory.resolve("ca.crt"), Files.readAllBytes(Path.of(String.valueOf(admin.get("VAULT_CACERT")))));
  }

  private void putUser(String name) {
    InProcessCli.run(admin, "secret", "put", "shop/db", "db_user=" + name, "db_password=example").orFail();
  }

  /** Shortens only the refresh interval. */
  private void save(String language, String file) throws IOException {
    Files.writeString(directory.resolve(file), block(language).replace(" = 60", " = 1"));
  }

  private static String block(String language) throws IOException {
    return Pattern.compile("(?s)```" + language + "\n(.*?)```")
        .matcher(Files.readString(Spike.root().resolve("docs/getting-started/applications.md"))).results().findFirst()
        .orElseThrow().group(1);
  }

  private Process start(Map<String, String> variables, String script) throws IOException {
    ProcessBuilder shell = Spike.command().command("bash", "-ec", script).directory(directory.toFile())
        .redirectErrorStream(true).redirectOutput(directory.resolve("output").toFile());
    shell.environment().putAll(variables);
    shell.environment().put("PATH", Spike.root() + ":" + System.getenv("PATH"));
    return shell.start();
  }

  private int run(Map<String, String> variables, String script) throws IOException, InterruptedException {
    Process process = start(variables, script);
    try {
      return process.waitFor();
    } finally {
      process.destroyForcibly();
    }
  }

  private String output() throws IOException {
    return Files.readString(directory.resolve("output"));
  }

  private void awaitOutput(String pattern) {
    await().atMost(TIMEOUT).untilAsserted(() -> assertThat(output()).containsPattern(pattern));
  }
}
