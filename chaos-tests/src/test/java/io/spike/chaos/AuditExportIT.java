package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.spike.identity.dev.HeldPorts;
import io.spike.testkit.process.ExternalServer;
import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.Spike;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code spike audit export} from a cluster of its own: an erased tenant would make other tests' audit results incomplete. */
@Tag("clients")
class AuditExportIT {

  private static final int INCOMPLETE = 9;
  private static final Duration TIMEOUT = Duration.ofSeconds(45);

  @TempDir
  static Path home;
  private static ProcessCluster cluster;
  private static Map<String, String> environment;
  @TempDir
  Path directory;

  @BeforeAll
  static void start() throws Exception {
    cluster = ProcessCluster.start(home.resolve("cluster"), "--nodes", "1", "--keepers", "1");
    environment = cluster.environment();
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static void spike(String command) {
    Spike.run(environment, command.split(" ", -1)).orFail();
  }

  private static String newestPosition() throws IOException {
    try (ProcessCluster.Client client = cluster.client()) {
      return "1." + client.spike().log(Long.MAX_VALUE, 0, "").newest();
    }
  }

  /** Reads a secret, and waits until the log has the access records. */
  private static void read(String path, int times) throws IOException {
    try (ProcessCluster.Client client = cluster.client()) {
      long from = client.spike().log(Long.MAX_VALUE, 0, "").newest();
      IntStream.range(0, times).parallel().forEach(_ -> assertThat(client.spike().get(path)).isNotNull());
      await().atMost(TIMEOUT).until(() -> client.spike().log(from, 0, "AccessRecorded", true).entries().stream()
          .flatMap(entry -> entry.accesses().stream()).filter(access -> access.operation().equals("secret get"))
          .count() >= times);
    }
  }

  private Spike.Result export(String sink, String state, String from, String... more) {
    List<String> command = new ArrayList<>(
        List.of("audit", "export", sink, "--once", "--state", directory.resolve(state).toString(), "--from", from));
    command.addAll(List.of(more));
    return Spike.run(environment, command.toArray(String[]::new));
  }

  @Test
  void exportPostponesSealedTenantEntriesAndReportsErasedTenant() throws Exception {
    String from = newestPosition();
    spike("secret put tenants/se/db v=1");
    read("tenants/se/db", 1);
    spike("tenant seal se");
    spike("secret put tenants/other/db v=1");
    Path file = directory.resolve("audit.jsonl");
    Spike.Result sealed = export(file.toString(), "state", from);
    assertThat(sealed.status()).isEqualTo(INCOMPLETE);
    assertThat(sealed.err()).contains("entries of tenant se starting at sequence");
    assertThat(Files.readString(file)).contains("\"tenantName\":\"other\"").doesNotContain("\"tenantName\":\"se\"");

    ProcessBuilder following = Spike.command("audit", "export", file.toString(), "--state",
        directory.resolve("state").toString()).redirectError(directory.resolve("err").toFile());
    following.environment().putAll(environment);
    Process exporter = following.start();
    try {
      await().atMost(TIMEOUT).until(() -> Files.readString(directory.resolve("err")).contains("tenant se is sealed"));
      spike("tenant unseal se");
      await().atMost(TIMEOUT).until(() -> !Files.readString(directory.resolve("state")).contains("pending"));
    } finally {
      exporter.destroyForcibly().waitFor();
    }
    assertThat(Files.readAllLines(file)).noneMatch(line -> line.contains("withheld"))
        .filteredOn(line -> line.contains("\"tenantName\":\"se\""))
        .anyMatch(line -> line.contains("SecretWritten") && line.contains("\"path\":\"db\""))
        .anyMatch(line -> line.contains("\"operation\":\"secret get\""));

    spike("tenant erase se --confirm se");
    Spike.Result erased = export(directory.resolve("later.jsonl").toString(), "later", from);
    assertThat(erased.status()).isEqualTo(INCOMPLETE);
    assertThat(erased.err()).contains("of tenant se (erased) from").doesNotContain("pending");
  }

  @Test
  void filteredExportSendsOnlyMatchingRecordsOnce() throws Exception {
    String from = newestPosition();
    spike("secret put tenants/glass/root v=1");
    spike("secret put tenants/glass/other v=1");
    read("tenants/glass/other", 1);
    read("tenants/glass/root", 2);
    Path file = directory.resolve("reads.jsonl");
    String[] filter = {"--path", "tenants/glass/root", "--operation", "secret get"};
    spike("tenant seal glass");
    assertThat(export(file.toString(), "state", from, filter).status()).isEqualTo(INCOMPLETE);
    spike("tenant unseal glass");

    await().atMost(TIMEOUT).until(() -> export(file.toString(), "state", from, filter).status() == 0);
    String sent = Files.readString(file);
    assertThat(sent.split("\"operation\":\"secret get\"", -1)).hasSize(3);
    assertThat(sent).doesNotContain("other", "SecretWritten");
    export(file.toString(), "state", from, filter).orFail();
    assertThat(file).hasContent(sent);

    Path writes = directory.resolve("writes.jsonl");
    export(writes.toString(), "writes", from, "--prefix", "tenants/glass/o", "--operation", "secret put").orFail();
    assertThat(Files.readAllLines(writes)).singleElement().asString().contains("SecretWritten", "other");
  }

  @Test
  @Tag("nightly")
  void rsyslogReceivesEveryRecordOverMutualTls() throws Exception {
    Path certificate = directory.resolve("certificate.pem");
    Path key = directory.resolve("key.pem");
    selfSigned(certificate, key);
    Path received = directory.resolve("received.log");
    try (HeldPorts ports = new HeldPorts()) {
      int port = ports.next();
      Path config = Files.writeString(directory.resolve("rsyslog.conf"), """
          global(workDirectory="%1$s" defaultNetstreamDriverCAFile="%2$s" defaultNetstreamDriverCertFile="%2$s"
            defaultNetstreamDriverKeyFile="%3$s")
          module(load="imtcp" streamDriver.name="ossl" streamDriver.mode="1" streamDriver.authMode="x509/certvalid")
          template(name="line" type="string" string="%%app-name%% %%msgid%% %%msg%%\\n")
          ruleset(name="audit") { action(type="omfile" file="%4$s" template="line") }
          input(type="imtcp" address="127.0.0.1" port="%5$d" ruleset="audit")
          action(type="omfile" file="%1$s/own.log")
          """.formatted(directory, certificate, key, received, port));
      try (ExternalServer _ = ExternalServer.start(directory, port, "rsyslogd", "-n", "-f", config.toString(), "-i",
          "NONE")) {
        String from = newestPosition();
        String path = "tenants/busy/" + "p".repeat(400);
        spike("secret put " + path + " v=1");
        spike("audit recording busy full");
        read(path, 300);
        Path file = directory.resolve("audit.jsonl");
        export(file.toString(), "file", from).orFail();
        assertThat(Files.readAllLines(file)).as("an entry above the limit").anyMatch(line -> line.length() > 8192);

        export("syslog+tls://127.0.0.1:" + port, "syslog", from, "--ca-file", certificate.toString(), "--cert",
            certificate.toString(), "--key", key.toString()).orFail();
        await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> {
          assertThat(records(received)).containsSequence(records(file));
          assertThat(Files.readAllLines(received)).allMatch(line -> line.matches("spike audit \\{\"position\".*}"));
        });
      }
    }
  }

  private static List<String> records(Path file) throws IOException {
    return Pattern.compile("\\{\"number\":[^}]+}").matcher(Files.readString(file)).results().map(MatchResult::group)
        .toList();
  }

  private void selfSigned(Path certificate, Path key) throws Exception {
    Path file = directory.resolve("keys.p12");
    assertThat(new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-genkeypair",
        "-alias", "a", "-keyalg", "EC", "-dname", "CN=localhost", "-ext", "SAN=ip:127.0.0.1", "-keystore",
        file.toString(), "-storepass", "changeit").start().waitFor()).isZero();
    KeyStore store = KeyStore.getInstance(file.toFile(), "changeit".toCharArray());
    Files.writeString(certificate, pem("CERTIFICATE", store.getCertificate("a").getEncoded()));
    Files.writeString(key, pem("PRIVATE KEY", store.getKey("a", "changeit".toCharArray()).getEncoded()));
  }

  private static String pem(String type, byte[] der) {
    return "-----BEGIN " + type + "-----\n" + Base64.getMimeEncoder().encodeToString(der) + "\n-----END " + type
        + "-----\n";
  }
}
