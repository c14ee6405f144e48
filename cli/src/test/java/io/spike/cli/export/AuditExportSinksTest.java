package io.spike.cli.export;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.spike.api.LogEntry;
import io.spike.api.wire.LogCodecs;
import io.spike.api.wire.RawJson;
import io.spike.identity.ExternalTls;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.identity.Tls;
import io.spike.identity.dev.DevAuthority;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditExportSinksTest {

  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  @TempDir
  private Path directory;

  @Test
  void syslogSendsOneMessagePerAccessRecord() {
    List<byte[]> messages = new SyslogMessages("a host").of(Entries.reads(100, "db"));
    assertThat(messages).hasSize(100);
    assertThat(new String(messages.get(1), UTF_8))
        .startsWith("<110>1 2026-01-02T03:04:07Z - spike - audit - {\"position\":\"1.1\"")
        .containsOnlyOnce("\"number\":").contains("\"number\":2,");
  }

  @Test
  void syslogSplitsLargeRecordsLosslessly() throws Exception {
    for (int length : List.of(3000, 3600, 3700, 3800, 4000, 50_000)) {
      LogEntry entry = Entries.reads(1, "ä".repeat(length));
      ByteArrayOutputStream joined = new ByteArrayOutputStream();
      for (byte[] message : new SyslogMessages("h".repeat(255)).of(entry)) {
        assertThat(message.length).isLessThanOrEqualTo(8000);
        String[] fields = new String(message, UTF_8).split(" ", 8);
        byte[] json = fields[7].getBytes(UTF_8);
        joined.writeBytes(fields[5].equals("audit")
            ? json
            : Base64.getDecoder().decode(Objects.requireNonNull(RawJson.parse(json).members().get("data")).text()));
      }
      assertThat(joined.toByteArray()).isEqualTo(LogCodecs.line(entry));
    }
  }

  @Test
  void handshakeTimeoutIsRetriedThenFails() throws Exception {
    List<String> notices = new ArrayList<>();
    try (ServerSocket silent = new ServerSocket(0, 5, LOOPBACK);
        Sink sink = new RetryingSink(syslog(silent, () -> ExternalTls.context(null, null, Map.of()), 50), 2,
            Duration.ZERO, notices::add)) {
      assertThatThrownBy(() -> sink.send(List.of(Entries.of(1, 1)))).isExactlyInstanceOf(IOException.class)
          .hasMessageContaining("timed out");
    }
    assertThat(notices).singleElement().asString().startsWith("cannot send entries starting at 1.1 to the sink");
  }

  @Test
  @Tag("slow")
  void writeToStalledServerTimesOut() throws Exception {
    DevAuthority authority = DevAuthority.create("spike.ist", Duration.ofHours(1));
    try (SvidSource identity = authority.svidSource(SpiffeId.parse("spiffe://spike.ist/spike/nexus"));
        ServerSocket server = Tls.server(identity, _ -> true).getServerSocketFactory().createServerSocket(0, 5,
            LOOPBACK)) {
      Path ca = Files.write(directory.resolve("ca"), authority.x509Bundle().getFirst().getEncoded());
      FutureTask<Socket> accepted = new FutureTask<>(() -> {
        SSLSocket socket = (SSLSocket) server.accept();
        socket.startHandshake();
        return socket;
      });
      Thread.ofVirtual().start(accepted);
      try (Sink sink = syslog(server, () -> ExternalTls.context(ca, null, Map.of()), 3000)) {
        assertThatThrownBy(() -> sink.send(List.of(Entries.reads(5000, "p".repeat(5000)))))
            .hasMessage("write timed out: the server read nothing for 3 s");
      }
      accepted.get().close();
    }
  }

  private static Sink syslog(ServerSocket server, TlsSource tls, int timeoutMillis) {
    return new SyslogSink(URI.create("syslog+tls://localhost:" + server.getLocalPort()), tls, new SyslogMessages("h"),
        Duration.ofMillis(timeoutMillis));
  }

  @Test
  void httpSinkSplitsBatchesAndReloadsHeaders() throws Exception {
    List<String> received = new CopyOnWriteArrayList<>();
    List<String> tokens = new CopyOnWriteArrayList<>();
    List<Integer> sizes = new CopyOnWriteArrayList<>();
    HttpServer server = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
    server.createContext("/", exchange -> {
      byte[] body = exchange.getRequestBody().readAllBytes();
      sizes.add(body.length);
      tokens.add(exchange.getRequestHeaders().getFirst("Authorization"));
      received.add(body.length > 100_000 ? "" : new String(body, UTF_8));
      exchange.sendResponseHeaders(body.length > 100_000 ? 413 : 204, -1);
      exchange.close();
    });
    server.start();
    Path headers = Files.writeString(directory.resolve("headers"), "Authorization: Bearer one\n");
    try (Sink sink = new HttpSink(URI.create("http://127.0.0.1:" + server.getAddress().getPort()), null,
        new HeaderFile(headers), Duration.ofSeconds(30))) {
      sink.send(List.of(Entries.reads(5000, "p".repeat(100))));
      assertThat(Pattern.compile("\"number\":([0-9]+)").matcher(String.join("", received)).results()
          .map(found -> Integer.parseInt(found.group(1)))).isEqualTo(IntStream.rangeClosed(1, 5000).boxed().toList());
      assertThat(sizes).allMatch(size -> size <= 512 * 1024);

      Files.writeString(headers, "Authorization: Bearer two\n");
      assertThatThrownBy(() -> sink.send(List.of(Entries.reads(1, "p".repeat(100_000)))))
          .hasMessageContaining("413 for a single record; raise its request size limit");
      assertThat(tokens).startsWith("Bearer one").endsWith("Bearer two");
    } finally {
      server.stop(0);
    }
  }
}
