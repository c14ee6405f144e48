package io.spike.nexus.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.spike.testkit.BoundarySizes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Behaviour that a real object store does not show on demand: failures, short pages and stalls. {@link MinioIT} covers
 * the rest.
 */
class S3BackupTargetTest {

  private static final int PART = 1000;

  @TempDir
  Path directory;
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final ByteArrayOutputStream uploaded = new ByteArrayOutputStream();
  private HttpServer server;
  private volatile Responder responder = (exchange, _) -> respond(exchange, 200, "");

  private interface Responder {
    void to(HttpExchange exchange, String request) throws IOException;
  }

  @BeforeEach
  void start() throws IOException {
    System.setProperty("aws.disableEc2Metadata", "true");
    Files.writeString(directory.resolve("keys"), "key\nsecret\n");
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", exchange -> {
      byte[] body = exchange.getRequestBody().readAllBytes();
      String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
      requests.add(request);
      if (request.startsWith("PUT")) {
        uploaded.writeBytes(body);
      }
      exchange.getResponseHeaders().set("ETag", "\"" + HexFormat.of().formatHex(md5(body)) + "\"");
      // As a bucket with Object Lock does.
      if (request.startsWith("PUT") && !Base64.getEncoder().encodeToString(md5(body))
          .equals(exchange.getRequestHeaders().getFirst("Content-MD5"))) {
        respond(exchange, 400, error("InvalidDigest"));
      } else if (request.endsWith("?uploads")) {
        respond(exchange, 200, "<InitiateMultipartUploadResult><UploadId>u</UploadId></InitiateMultipartUploadResult>");
      } else {
        responder.to(exchange, request);
      }
    });
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private BucketTarget bucket(Duration readTimeout) {
    return new BucketTarget(new BackupSettings("http://127.0.0.1:" + server.getAddress().getPort() + "/bucket/f/",
        Duration.ofDays(1), 1, "us-east-1", directory.resolve("keys").toString()), PART, readTimeout);
  }

  private BucketTarget bucket() {
    return bucket(Duration.ofMinutes(1));
  }

  private Path file(int bytes) throws IOException {
    byte[] content = new byte[bytes];
    new Random(1).nextBytes(content);
    return Files.write(directory.resolve("file"), content);
  }

  @Test
  void sizesAroundPartLimitArriveIntact() throws Exception {
    responder = (exchange, request) -> respond(exchange, 200,
        request.startsWith("POST") ? "<CompleteMultipartUploadResult/>" : "");
    BucketTarget bucket = bucket();
    for (int size : BoundarySizes.around(1, PART, 2 * PART)) {
      requests.clear();
      uploaded.reset();
      Path file = file(size);

      bucket.put("a", file);

      assertThat(file).hasBinaryContent(uploaded.toByteArray());
      assertThat(requests).filteredOn(request -> request.startsWith("PUT"))
          .hasSize(Math.max(1, Math.ceilDiv(size, PART)));
    }
  }

  @Test
  void multipartUploadRetriesOnlyFailedPart() throws Exception {
    AtomicBoolean failed = new AtomicBoolean();
    responder = (exchange, request) -> {
      if (request.contains("partNumber=2") && !failed.getAndSet(true)) {
        respond(exchange, 503, error("SlowDown"));
      } else {
        respond(exchange, 200, request.startsWith("POST") ? "<CompleteMultipartUploadResult/>" : "");
      }
    };
    bucket().put("a", file(2 * PART + 1));
    assertThat(requests).map(request -> request.replace("/bucket/f/a?", "").replace("&uploadId=u", "")).containsExactly(
        "POST uploads", "PUT partNumber=1", "PUT partNumber=2", "PUT partNumber=2", "PUT partNumber=3",
        "POST uploadId=u");
  }

  @Test
  void uploadSucceedsIfResponseToItsCompletionWasLost() throws Exception {
    responder = (exchange, request) -> {
      if (request.startsWith("POST")) {
        respond(exchange, 404, error("NoSuchUpload"));
      } else {
        exchange.getResponseHeaders().set("Content-Length", request.startsWith("HEAD") ? "" + 2 * PART : "0");
        respond(exchange, 200, "");
      }
    };
    bucket().put("a", file(2 * PART));

    Path longer = file(3 * PART);
    assertThatThrownBy(() -> bucket().put("a", longer)).hasMessageContaining("NoSuchUpload");
  }

  @Test
  void failedUploadIsAbortedAndNamesErrorCode() throws Exception {
    responder = (exchange, request) -> respond(exchange, request.contains("partNumber=2") ? 403 : 200,
        request.contains("partNumber=2") ? error("QuotaExceeded") : "");
    Path file = file(2 * PART);
    assertThatThrownBy(() -> bucket().put("a", file)).isInstanceOf(IOException.class)
        .hasMessageStartingWith("cannot upload a in bucket bucket at http://127.0.0.1:")
        .hasMessageEndingWith("status 403 QuotaExceeded: two lines");
    assertThat(requests.getLast()).isEqualTo("DELETE /bucket/f/a?uploadId=u");
  }

  @Test
  void errorInside200ResponseFailsUpload() throws Exception {
    responder = (exchange, request) -> respond(exchange, 200, request.startsWith("POST") ? error("InvalidPart") : "");
    Path file = file(2 * PART);
    assertThatThrownBy(() -> bucket().put("a", file)).isInstanceOf(IOException.class)
        .hasMessageContaining("InvalidPart");
  }

  @Test
  void listFollowsContinuationTokens() throws Exception {
    responder = (exchange, request) -> respond(exchange, 200, "<ListBucketResult>" + (request.contains("token=more")
        ? "<Contents><Key>f/a-2</Key></Contents>"
        : "<IsTruncated>true</IsTruncated><NextContinuationToken>more</NextContinuationToken>"
            + "<Contents><Key>f/a-1</Key></Contents>")
        + "</ListBucketResult>");
    assertThat(bucket().list("a-")).containsExactly("a-1", "a-2");
  }

  @Test
  void credentialsAreReloadedForEachRequest() throws Exception {
    List<String> tokens = new CopyOnWriteArrayList<>();
    responder = (exchange, _) -> {
      tokens.add(String.valueOf(exchange.getRequestHeaders().getFirst("X-Amz-Security-Token")));
      respond(exchange, 200, "");
    };
    BucketTarget bucket = bucket();
    for (String third : List.of("", "first", "second", "# a comment")) {
      Files.writeString(directory.resolve("keys"), "key\nsecret\n" + third + "\n");
      bucket.put("a", file(1));
    }
    assertThat(tokens).containsExactly("null", "first", "second", "null");
    Files.delete(directory.resolve("keys"));
    assertThatThrownBy(() -> bucket.list("")).isInstanceOf(IOException.class)
        .hasMessageEndingWith("keys is missing or unreadable");
  }

  @Test
  void wrongRegionErrorNamesCorrectRegion() {
    responder = (exchange, _) -> {
      exchange.getResponseHeaders().set("x-amz-bucket-region", "eu-west-1");
      respond(exchange, 301, error("PermanentRedirect"));
    };
    assertThatThrownBy(() -> bucket().list(""))
        .hasMessageContaining("status 301 PermanentRedirect (set SPIKE_NEXUS_BACKUP_REGION to eu-west-1)");
  }

  @Test
  void stalledDownloadTimesOut() throws Exception {
    responder = (exchange, _) -> {
      exchange.getResponseHeaders().remove("ETag");
      exchange.sendResponseHeaders(200, 100);
      exchange.getResponseBody().write(new byte[10]);
      exchange.getResponseBody().flush();
    };
    try (InputStream in = bucket(Duration.ofSeconds(1)).get("a")) {
      assertThatThrownBy(in::readAllBytes).isInstanceOf(IOException.class)
          .hasMessageMatching("cannot download a in bucket .*: Read timed out");
    }
  }

  private static String error(String code) {
    return "<Error><Code>" + code + "</Code><Message>two\nlines</Message></Error>";
  }

  private static void respond(HttpExchange exchange, int status, String body) throws IOException {
    exchange.sendResponseHeaders(status, body.isEmpty() ? -1 : body.length());
    exchange.getResponseBody().write(body.getBytes(UTF_8));
    exchange.close();
  }

  private static byte[] md5(byte[] content) {
    try {
      return MessageDigest.getInstance("MD5").digest(content);
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError(e);
    }
  }
}
