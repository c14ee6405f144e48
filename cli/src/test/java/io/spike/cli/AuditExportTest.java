package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.spike.cli.Shell.Result;
import io.spike.cli.line.ExitCode;
import java.io.FileInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** {@code spike audit export} and {@code tail} deliver each entry at least once and in order. */
class AuditExportTest {

  private static final String LOG = "/v1/audit/log";

  @TempDir
  private Path directory;
  @RegisterExtension
  static final FakeNexus nexus = new FakeNexus();
  private final Shell shell = nexus.shell();

  @BeforeEach
  void setUp() {
    stub(1, 0, page(1, 2, 3));
    stub(3, 0, page(3, 3, 3));
    stub(3, 3, page(3, 3, 3));
    stub(4, 0, "{'entries':[],'next':4,'newest':3}");
  }

  /** Also for the first request of a single export. */
  private static void stub(int from, int to, String page) {
    String request = LOG + " {'from':" + from + ",'to':" + to + ",'kind':''";
    nexus.respond(request + "}", 200, page).respond(request + ",'closeCounts':true}", 200, page);
  }

  private static String page(int first, int last, int newest) {
    StringBuilder entries = new StringBuilder();
    for (int at = first; at <= last; at++) {
      entries.append(at == first ? "" : ",").append("{'position':'1.").append(at)
          .append("','time':'2026-01-02T03:04:05Z','kind':'SecretWritten','stamp':'2026-01-02T03:04:05Z'}");
    }
    return "{'entries':[" + entries + "],'next':" + (last + 1) + ",'newest':" + newest + "}";
  }

  private Result export(String... arguments) {
    String[] all = new String[arguments.length + 5];
    System.arraycopy(new String[]{"audit", "export", "--once", "--state", directory.resolve("state").toString()}, 0,
        all,
        0, 5);
    System.arraycopy(arguments, 0, all, 5, arguments.length);
    return shell.run(all);
  }

  @Test
  void fileExportResumesWithoutDuplicates() throws IOException {
    Path file = directory.resolve("audit.jsonl");
    assertThat(export(file.toString())).isEqualTo(new Result(ExitCode.OK, "", ""));
    assertThat(Files.readAllLines(file)).hasSize(3).first().asString().startsWith("{\"position\":\"1.1\"");
    assertThat(Files.readString(directory.resolve("state"))).isEqualTo("1.3\n");
    assertThat(export(file.toString()).exitCode()).isZero();
    assertThat(Files.readAllLines(file)).hasSize(3);
  }

  @Test
  void singleExportReportsNodeWithOpenCounts() throws IOException {
    nexus.respond(LOG + " {'from':1,'to':0,'kind':'','closeCounts':true}", 200, page(1, 2, 3).replace("'next'",
        "'gaps':[{'reason':'node_unreachable','tenant':'','message':'nexus-2 is silent'}],'next'"));
    Result result = export(directory.resolve("audit.jsonl").toString());
    assertThat(result.exitCode()).isEqualTo(ExitCode.INCOMPLETE);
    assertThat(result.err()).contains("nexus-2 is silent");
    assertThat(Files.readAllLines(directory.resolve("audit.jsonl"))).hasSize(3);
  }

  @Test
  void singleExportFailsDuringOutageAndKeepsProgress() throws IOException {
    nexus.respond(LOG + " {'from':3,'to':0,'kind':''}", 503, "{'err':'state_not_ready'}");
    Result result = export(directory.resolve("audit.jsonl").toString(), "--timeout", "1s");
    assertThat(result.exitCode()).isNotIn(ExitCode.OK, ExitCode.USAGE);
    assertThat(Files.readString(directory.resolve("state"))).isEqualTo("1.2\n");
  }

  @Test
  void exportStartsNewLineAfterTruncatedLine() throws IOException {
    Path file = Files.writeString(directory.resolve("audit.jsonl"), "{\"position\":\"1.");
    assertThat(export(file.toString()).exitCode()).isZero();
    assertThat(Files.readAllLines(file)).hasSize(4).element(1).asString().startsWith("{\"position\":\"1.1\"");
  }

  @Test
  void exportResumesAfterBackupRestore() throws IOException {
    Files.writeString(directory.resolve("state"), "1.9\n");
    nexus.respond(LOG, 410, "{'err':'position_lost'}").respond(LOG + " {'from':2,'to':2,'kind':''}", 200, page(2, 2, 3))
        .respond(LOG + " {'from':3,'to':3,'kind':''}", 410, "{'err':'position_lost'}");
    Path file = directory.resolve("audit.jsonl");
    assertThat(export(file.toString())).isEqualTo(new Result(ExitCode.OK, "",
        "spike: the cluster was restored from a backup that ends at 1.2; sending all later entries, which have new positions\n"));
    assertThat(Files.readAllLines(file)).hasSize(1).first().asString().startsWith("{\"position\":\"1.3\"");
  }

  /** An entry from an older node, which does not report why details are missing. */
  private static String entry(int at, int tenant, boolean kept, boolean opened) {
    return "{'position':'1." + at + "','time':'2026-01-02T03:04:05Z','stamp':'2026-01-02T03:04:05Z','tenant':" + tenant
        + ",'tenantName':'t" + tenant + "','kind':'SecretWritten','parts':[{'part':1,'kept':" + kept + "}]"
        + (opened ? ",'descriptor':{'path':'db'}}" : "}");
  }

  private void stubPage(int from, int to, int next, String... entries) {
    stub(from, to, "{'entries':[" + String.join(",", entries) + "],'next':" + next + ",'newest':3}");
  }

  @Test
  void sealedTenantEntriesStayPendingUntilUnsealed() throws IOException {
    stubPage(1, 0, 4, entry(1, 7, true, false), entry(2, 8, true, true), entry(3, 7, true, false));
    stubPage(1, 1, 2, entry(1, 7, true, false));
    Path file = directory.resolve("audit.jsonl");
    for (int run = 0; run < 2; run++) {
      Result result = export(file.toString());
      assertThat(result.exitCode()).isEqualTo(ExitCode.INCOMPLETE);
      assertThat(result.err())
          .endsWith("entries of tenant t7 starting at sequence 1 are pending until it is unsealed.\n");
      assertThat(Files.readAllLines(file)).singleElement().asString().startsWith("{\"position\":\"1.2\"");
      assertThat(Files.readString(directory.resolve("state"))).isEqualTo("1.3\npending 7 1\n");
    }
    shell.stdoutClosed = true;
    assertThat(shell.run("audit query --follow --from 1").err())
        .startsWith("spike: tenant t7 is sealed: its entries starting at 1.1");
    shell.stdoutClosed = false;

    stubPage(1, 1, 2, entry(1, 7, true, true));
    stubPage(1, 3, 4, entry(1, 7, true, true), entry(2, 8, true, true), entry(3, 7, true, true));
    assertThat(export(file.toString()).exitCode()).isZero();
    assertThat(Files.readAllLines(file)).allMatch(line -> line.contains("\"path\":\"db\""))
        .map(line -> line.substring(13, 16)).containsExactly("1.2", "1.1", "1.3");
    assertThat(Files.readString(directory.resolve("state"))).isEqualTo("1.3\n");
  }

  @Test
  void entriesWithUnreadableDetailsAreExportedAndReportedAsIncomplete() throws IOException {
    stubPage(1, 0, 4, entry(1, 7, false, false), entry(2, 7, false, false),
        entry(3, 8, true, false).replace("'kind'", "'withheld':'damaged','kind'"));
    Result result = export(directory.resolve("audit.jsonl").toString());
    assertThat(result.exitCode()).isEqualTo(ExitCode.INCOMPLETE);
    assertThat(result.err()).endsWith("2 entries of tenant t7 (removed) from 1.1 to 1.2 have no details;"
        + " entry 1.3 of tenant t8 (damaged) has no details.\n");
    assertThat(Files.readAllLines(directory.resolve("audit.jsonl"))).hasSize(3);
    assertThat(Files.readString(directory.resolve("state"))).isEqualTo("1.3\n");
  }

  @Test
  void misplacedCredentialOptionsAreRejectedWithoutPrintingSecrets() throws IOException {
    String headers = Files.writeString(directory.resolve("headers"), "\nBearer s3cret\n").toString();
    assertThat(export("https://127.0.0.1:1/", "--header-file", headers).err()).startsWith("Error: line 2 of")
        .doesNotContain("s3cret");
    assertThat(export("https://user:s3cret@127.0.0.1:1/").err()).contains("--header-file").doesNotContain("s3cret");
    assertThat(export("syslog+tls://127.0.0.1:1", "--header-file", headers).err()).contains("does not apply to syslog");
    assertThat(export("https://127.0.0.1:1/", "--key", headers).err()).contains("--key requires --cert");
    assertThat(export("file", "--cert", headers).err()).contains("--cert does not apply to a file");
  }

  @Test
  void invalidStateFileIsNotQuoted() throws IOException {
    Files.writeString(directory.resolve("state"), "hunter2\n");
    assertThat(export(directory.resolve("out").toString()).err()).contains("is not a valid state file")
        .doesNotContain("hunter2");
  }

  @Test
  void fileWithRecoveryShardIsRejected() throws IOException {
    Path file = Files.writeString(directory.resolve("shard.txt"), "spike:1:" + "ab".repeat(32));
    assertThat(export(file.toString()).err()).contains("holds a recovery shard");
  }

  @Test
  void httpSinkRetriesFailedBatch() throws IOException {
    List<String> bodies = new CopyOnWriteArrayList<>();
    HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", exchange -> {
      bodies.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
      exchange.sendResponseHeaders(bodies.size() == 1 ? 500 : 204, -1);
      exchange.close();
    });
    server.start();
    try {
      Result result = export("http://127.0.0.1:" + server.getAddress().getPort() + "/in");
      assertThat(result.err()).isEqualTo("""
          spike: cannot send entries starting at 1.1 to the sink: the endpoint responded with status 500
          spike: the sink is accepting entries again
          """);
    } finally {
      server.stop(0);
    }
    assertThat(bodies).hasSize(3);
    assertThat(bodies.get(1)).isEqualTo(bodies.getFirst()).hasLineCount(2);
  }

  @Test
  @Tag("slow")
  void syslogSinkSendsLengthPrefixedMessagesOverTls() throws Exception {
    Path keys = directory.resolve("keys.p12");
    Path ca = directory.resolve("ca.pem");
    keytool("-genkeypair", "-alias", "a", "-keyalg", "EC", "-dname", "CN=localhost", "-ext",
        "SAN=dns:localhost,ip:127.0.0.1", "-keystore", keys.toString(), "-storepass", "changeit");
    keytool("-exportcert", "-rfc", "-alias", "a", "-file", ca.toString(), "-keystore", keys.toString(), "-storepass",
        "changeit");
    KeyStore store = KeyStore.getInstance("PKCS12");
    try (FileInputStream in = new FileInputStream(keys.toFile())) {
      store.load(in, "changeit".toCharArray());
    }
    KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    managers.init(store, "changeit".toCharArray());
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(managers.getKeyManagers(), null, null);
    try (SSLServerSocket server = (SSLServerSocket) context.getServerSocketFactory().createServerSocket(0, 1,
        InetAddress.getLoopbackAddress())) {
      FutureTask<String> received = new FutureTask<>(() -> {
        try (SSLSocket socket = (SSLSocket) server.accept()) {
          return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
      });
      Thread.ofVirtual().start(received);
      assertThat(export("syslog+tls://127.0.0.1:" + server.getLocalPort(), "--ca-file", ca.toString()))
          .isEqualTo(new Result(ExitCode.OK, "", ""));
      String all = received.get(10, TimeUnit.SECONDS);
      int length = Integer.parseInt(all.substring(0, all.indexOf(' ')));
      assertThat(all.substring(all.indexOf(' ') + 1, all.indexOf(' ') + 1 + length)).matches(
          "(?s)<110>1 2026-01-02T03:04:05Z [^- ]\\S* spike - audit - \\{\"position\":\"1.1\".*\\}");
      assertThat(all.split("<110>1 ", -1)).hasSize(4);
    }
  }

  private static void keytool(String... arguments) throws Exception {
    List<String> command = new java.util.ArrayList<>(
        List.of(Path.of(System.getProperty("java.home"), "bin", "keytool").toString()));
    command.addAll(List.of(arguments));
    assertThat(new ProcessBuilder(command).inheritIO().start().waitFor()).isZero();
  }

  @Test
  void followExitsWhenStdoutCloses() {
    shell.stdoutClosed = true;
    assertThat(shell.run("audit query --follow --from 1")).isEqualTo(
        new Result(ExitCode.UNAVAILABLE, "", "Error: cannot write to standard output.\n"));
  }

  @Test
  void invalidArgumentsAreReported() {
    assertThat(shell.run("audit export x").err())
        .isEqualTo("Error: --state is required; give the file in which to record the last exported position.\n");
    assertThat(export("ftp://a/b").err())
        .isEqualTo("Error: unsupported sink ftp://a/b; use a file name, syslog+tls://... or https://...\n");
    assertThat(shell.run("audit export x --state state --from x").err()).startsWith("Error: --from: position 'x'");
  }
}
