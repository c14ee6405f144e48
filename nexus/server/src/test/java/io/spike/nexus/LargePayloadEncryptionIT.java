package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.nexus.RawHttps.Response;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cipher's stream mode for payloads too large to buffer in memory. */
@Tag("faults")
class LargePayloadEncryptionIT {

  private static final String ENCRYPT = "/v1/cipher/encrypt";
  private static final String DECRYPT = "/v1/cipher/decrypt";
  private static final int LIMIT = 3_000_000;

  @TempDir
  static Path data;

  private static TestCluster cluster;
  private static RawHttps pilot;

  @BeforeAll
  static void start() throws Exception {
    cluster = TestCluster.ready(data, 1,
        Map.of("SPIKE_NEXUS_CRYPTO_MAX_CIPHERTEXT_SIZE", Integer.toString(LIMIT)));
    pilot = cluster.client(0, TestCluster.SUPERUSER);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static byte[] bytes(int length) {
    byte[] bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return bytes;
  }

  @Test
  void payloadUpToLimitRoundTripsWithoutLeavingTempFiles() throws Exception {
    for (int length : new int[]{65_536, 65_565, 65_566, 1_000_000, LIMIT}) {
      byte[] plain = bytes(length);
      Response blob = pilot.octets(ENCRYPT, plain);
      assertThat(blob.status()).as("%d bytes: %s", length, blob.header("X-Spike-Message")).isEqualTo(200);
      assertThat(blob.header("Content-Type")).isEqualTo("application/octet-stream");
      assertThat(blob.bytes()).hasSize(length + 29).startsWith(1);
      Response decrypted = pilot.octets(DECRYPT, blob.bytes());
      assertThat(decrypted.status()).isEqualTo(200);
      assertThat(Arrays.equals(decrypted.bytes(), plain)).as("%d bytes", length).isTrue();
    }
    assertThat(data.resolve("nexus-1").resolve("spool")).isEmptyDirectory();
  }

  /** Sends more requests than there are spool slots, to detect a leaked slot. */
  @Test
  void tamperedCiphertextIsRejectedWithoutReturningPlaintext() throws Exception {
    byte[] blob = pilot.octets(ENCRYPT, bytes(300_000)).bytes();
    for (int at : new int[]{1, 12, 13, 150_000, 300_012, 300_013, blob.length - 1}) {
      byte[] changed = blob.clone();
      changed[at] ^= 1;
      Response response = pilot.octets(DECRYPT, changed);
      assertThat(response.status()).as("byte %d", at).isEqualTo(400);
      assertThat(response.body()).isEqualTo("decryption failed\n");
    }
    assertThat(pilot.octets(DECRYPT, Arrays.copyOf(blob, blob.length - 1)).status()).isEqualTo(400);
    assertThat(pilot.octets(DECRYPT, blob).status()).isEqualTo(200);
  }

  @Test
  void oversizedBlobIsRejected() throws Exception {
    for (int i = 0; i < 5; i++) {
      Response response = pilot.octets(ENCRYPT, new byte[LIMIT + 1]);
      assertThat(response.status()).isEqualTo(400);
      assertThat(response.header("X-Spike-Message")).isEqualTo("plaintext must be at most 3000000 bytes");
    }
    byte[] blob = new byte[13 + LIMIT + 17];
    blob[0] = 1;
    Response response = pilot.octets(DECRYPT, blob);
    assertThat(response.status()).isEqualTo(400);
    assertThat(response.header("X-Spike-Message"))
        .isEqualTo("ciphertext must be at most 3000016 bytes, including its tag");
    assertThat(pilot.octets(ENCRYPT, bytes(100_000)).status()).isEqualTo(200);
  }

  @Test
  void oversizedChunkedBlobIsRejected() throws Exception {
    byte[] head = ("POST " + ENCRYPT + " HTTP/1.1\r\nHost: x\r\nContent-Type: application/octet-stream\r\n"
        + "Connection: close\r\nTransfer-Encoding: chunked\r\n\r\n").getBytes(UTF_8);
    for (int length : new int[]{LIMIT, LIMIT + 1, LIMIT + 2_000_000}) {
      byte[] size = (Integer.toHexString(length) + "\r\n").getBytes(UTF_8);
      String response = new String(pilot.raw(head, size, bytes(length), "\r\n0\r\n\r\n".getBytes(UTF_8)), UTF_8);
      if (length == LIMIT) {
        assertThat(response).startsWith("HTTP/1.1 200 ");
      } else {
        assertThat(response).startsWith("HTTP/1.1 400 ").contains("plaintext must be at most 3000000 bytes");
      }
    }
  }

  @Test
  void jsonRequestsHaveLowerSizeLimitThanStreams() throws Exception {
    String large = "A".repeat(1_400_000);
    Response response = pilot.post(ENCRYPT, "{\"plaintext\":\"" + large + "\"}");
    assertThat(response.status()).isEqualTo(400);
    assertThat(response.header("X-Spike-Message")).isEqualTo("plaintext must be at most 1048576 bytes, not 1050000");
  }

  @Test
  void rejectionDoesNotWaitForBody() throws Exception {
    byte[] head = ("POST " + ENCRYPT + " HTTP/1.1\r\nHost: x\r\nContent-Type: application/octet-stream\r\n"
        + "Connection: close\r\nExpect: 100-continue\r\nContent-Length: 10000000\r\n\r\n").getBytes(UTF_8);
    String response = new String(cluster.client(0, TestCluster.OUTSIDER).raw(head), UTF_8);
    assertThat(response).startsWith("HTTP/1.1 401 ");
    String tooLong = new String(head, UTF_8).replace("10000000", "3000001");
    assertThat(new String(pilot.raw(tooLong.getBytes(UTF_8)), UTF_8)).startsWith("HTTP/1.1 400 ")
        .contains("plaintext must be at most 3000000 bytes");
  }

  @Test
  void abortedUploadReleasesTempFileSlot() throws Exception {
    byte[] head = ("POST " + ENCRYPT + " HTTP/1.1\r\nHost: x\r\nContent-Type: application/octet-stream\r\n"
        + "Connection: close\r\nContent-Length: 2000000\r\n\r\n").getBytes(UTF_8);
    for (int i = 0; i < 5; i++) {
      pilot.hangUpAfter(head, bytes(200_000));
    }
    TestCluster.await("a spool slot is free again", () -> status(pilot) == 200);
  }

  @Test
  void tempFileFailureReturns503() throws Exception {
    Path spool = data.resolve("nexus-1").resolve("spool");
    Path aside = Files.move(spool, data.resolve("aside"));
    Response response = pilot.octets(ENCRYPT, bytes(100_000));
    Files.move(aside, spool);
    assertThat(response.status()).isEqualTo(503);
    assertThat(response.header("X-Spike-Message"))
        .isEqualTo("this node has no space to buffer a large cipher payload; retry, or use another node");
    assertThat(status(pilot)).isEqualTo(200);
  }

  @Test
  void revocationDuringUploadDeniesRequest() throws Exception {
    String app = "spiffe://spike.ist/workload/uploader";
    assertThat(pilot.post("/v1/acl/policy", "{\"name\":\"uploader\",\"spiffeidPattern\":\"^" + app
        + "$\",\"pathPattern\":\"^spike/system/cipher/exec$\",\"permissions\":[\"execute\"]}").status()).isEqualTo(200);
    byte[] head = ("POST " + ENCRYPT + " HTTP/1.1\r\nHost: x\r\nContent-Type: application/octet-stream\r\n"
        + "Connection: close\r\nContent-Length: 400000\r\n\r\n").getBytes(UTF_8);
    RawHttps uploader = cluster.client(0, app);
    assertThat(new String(uploader.raw(head, bytes(400_000)), UTF_8)).startsWith("HTTP/1.1 200 ");
    Set<String> before = openSpoolFiles();
    String response = new String(uploader.rawBetween(() -> {
      TestCluster.await("the upload is being spooled", () -> !before.containsAll(openSpoolFiles()));
      assertThat(pilot.post("/v1/acl/policy?action=delete", "{\"id\":\"uploader\"}").status()).isEqualTo(200);
    }, head, bytes(200_000), bytes(200_000)), UTF_8);
    assertThat(response).startsWith("HTTP/1.1 401 ");
  }

  /** Spool files are unlinked, but visible as open descriptors because nodes run in this process. */
  private static Set<String> openSpoolFiles() {
    File[] open = new File("/proc/self/fd").listFiles();
    return Arrays.stream(Objects.requireNonNull(open)).map(LargePayloadEncryptionIT::target)
        .filter(t -> t.contains("/spool/"))
        .collect(Collectors.toSet());
  }

  private static String target(File link) {
    try {
      return Files.readSymbolicLink(link.toPath()).toString();
    } catch (IOException _) {
      return "";
    }
  }

  private static int status(RawHttps client) {
    try {
      return client.octets(ENCRYPT, bytes(100_000)).status();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
