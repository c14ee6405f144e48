package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.identity.SpiffeId;
import io.spike.nexus.RawHttps.Response;
import io.spike.nexus.access.Access;
import io.spike.nexus.access.Authorizer;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.Permissions;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.ReadMode;
import io.spike.nexus.cipher.TenantCipher;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.seal.TenantRotations;
import io.spike.nexus.tenant.OperatorGrants;
import io.spike.nexus.tenant.Tenants;
import io.spike.store.EventStore;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.log.LogState;
import io.spike.store.policy.ReservedPaths;
import io.spike.store.tenant.Tenant;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After a cipher key rotation, every node still decrypts older blobs. */
@Tag("faults")
class EncryptionKeyRotationIT {

  private static final String ENCRYPT = "/v1/cipher/encrypt";
  private static final String DECRYPT = "/v1/cipher/decrypt";
  private static final String ROTATE = "/v1/operator/rotate";
  private static final String LOCAL = "X-Spike-Consistency: local";
  private static final byte[] SMALL = "spike".getBytes(UTF_8);
  private static final byte[] LARGE = "spike".repeat(20_000).getBytes(UTF_8);

  @TempDir
  static Path data;

  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster = TestCluster.ready(data, 3, Map.of("SPIKE_NEXUS_CRYPTO_MAX_CIPHERTEXT_SIZE", "100000"));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static RawHttps pilot(int node) {
    return cluster.client(node, TestCluster.SUPERUSER);
  }

  private static Response rotate(int node, String tenant, String... headers) throws IOException {
    return pilot(node).post(ROTATE, "{\"key\":\"cipher\",\"tenant\":\"" + tenant + "\"}", headers);
  }

  private static int cipherEpoch(int node) {
    Tenant system = cluster.node(node).store().state().tenants().get(0);
    return Objects.requireNonNull(system).cipherEpoch();
  }

  /** The decrypt request for the blob in JSON mode. */
  private static String json(byte[] blob) {
    Base64.Encoder base64 = Base64.getEncoder();
    return "{\"version\":1,\"nonce\":\"" + base64.encodeToString(Arrays.copyOfRange(blob, 1, 13))
        + "\",\"ciphertext\":\"" + base64.encodeToString(Arrays.copyOfRange(blob, 13, blob.length)) + "\"}";
  }

  private static void assertDecryptOnAllNodes(List<byte[]> blobs) throws IOException {
    for (int node = 0; node < 3; node++) {
      for (byte[] blob : blobs) {
        byte[] plain = blob.length > LARGE.length ? LARGE : SMALL;
        assertThat(pilot(node).octets(DECRYPT, blob).bytes()).isEqualTo(plain);
        assertThat(pilot(node).post(DECRYPT, json(blob)).body())
            .isEqualTo("{\"plaintext\":\"" + Base64.getEncoder().encodeToString(plain) + "\"}");
      }
    }
  }

  private static List<byte[]> encrypt(int node) throws IOException {
    return List.of(pilot(node).octets(ENCRYPT, SMALL).bytes(), pilot(node).octets(ENCRYPT, LARGE).bytes());
  }

  private static byte[] importGoKeyAndEncrypt() throws IOException {
    byte[] goKey = Crypto.random(32);
    assertThat(pilot(0).post("/v1/keys/cipher/import",
        "{\"key\":\"" + Base64.getEncoder().encodeToString(goKey) + "\"}").body()).isEqualTo("{\"imported\":true}");
    try (SecretBytes key = SecretBytes.copyAndWipe(goKey)) {
      byte[] encrypted = Crypto.encrypt(key, new byte[0], SMALL);
      byte[] blob = new byte[1 + encrypted.length];
      blob[0] = '1';
      System.arraycopy(encrypted, 0, blob, 1, encrypted.length);
      return blob;
    }
  }

  @Test
  @Tag("nightly")
  void ciphertextsOfAllKeyVersionsDecryptAfterRootKeyRotationAndRestart() throws Exception {
    int before = cipherEpoch(cluster.leader());
    List<byte[]> blobs = new ArrayList<>(encrypt(0));
    blobs.add(importGoKeyAndEncrypt());
    int follower = cluster.follower();
    Response rotated = rotate(follower, "", "X-Spike-Request-Id: once");
    assertThat(rotated.body()).isEqualTo("{\"epoch\":" + (before + 1) + "}");
    assertThat(cipherEpoch(follower)).isEqualTo(before + 1);
    blobs.addAll(encrypt(1));
    assertDecryptOnAllNodes(blobs);
    assertThat(rotate(cluster.leader(), "", "X-Spike-Request-Id: once").body()).as("a retry of the same request")
        .isEqualTo(rotated.body());

    assertThat(pilot(0).post(ROTATE, "{\"key\":\"root\",\"dropOldRecovery\":true}").status()).isEqualTo(200);
    for (int node = 0; node < 3; node++) {
      int each = node;
      TestCluster.await("all keys are under the new root key", () -> {
        LogState state = cluster.node(each).store().state();
        return state.requireCluster().rootEpoch() == 2 && state.requireCluster().rotation() == null;
      });
    }
    for (int node = 0; node < 3; node++) {
      cluster.stop(node);
      cluster.restart(node);
      cluster.awaitServing();
    }
    blobs.addAll(encrypt(2));
    assertDecryptOnAllNodes(blobs);
    assertThat(pilot(0).post("/v1/audit/log", "{\"kind\":\"CipherKeyRotated\"}").body())
        .contains("\"facts\":\"tenant 0, cipher epoch " + (before + 1) + "\"", TestCluster.SUPERUSER);
  }

  /** This also applies to callers that accept stale reads. */
  @Test
  void laggingNodeWaitsForNewCipherKey() throws Exception {
    int leader = cluster.leader();
    int lagging = cluster.follower();
    List<Future<Response>> waiting = new ArrayList<>();
    List<byte[]> old = encrypt(leader);
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      cluster.node(lagging).store().log().withApplyPaused(() -> {
        try {
          assertThat(rotate(leader, "").status()).isEqualTo(200);
          for (byte[] blob : encrypt(leader)) {
            waiting.add(threads.submit(() -> pilot(lagging).octets(DECRYPT, blob, LOCAL)));
            waiting.add(threads.submit(() -> pilot(lagging).post(DECRYPT, json(blob), LOCAL)));
          }
          // These are sent later, so the requests above would have failed by the time these complete.
          for (byte[] blob : old) {
            assertThat(pilot(lagging).octets(DECRYPT, blob, LOCAL).status()).isEqualTo(200);
            assertThat(pilot(lagging).post(DECRYPT, json(blob), LOCAL).status()).isEqualTo(200);
          }
          return assertThat(waiting).noneMatch(Future::isDone);
        } catch (IOException e) {
          throw new AssertionError(e);
        }
      });
      for (Future<Response> response : waiting) {
        assertThat(response.get().status()).as(response.get().toString()).isEqualTo(200);
      }
    }
  }

  @Test
  void rotationRequiresSuperuserAndValidRequest() throws Exception {
    assertThat(cluster.client(0, TestCluster.OUTSIDER).post(ROTATE, "{\"key\":\"cipher\"}").status()).isEqualTo(401);
    assertThat(rotate(0, "nobody").status()).isEqualTo(404);
    assertThat(rotate(0, "No").status()).isEqualTo(400);
    Response withDropFlag = pilot(0).post(ROTATE, "{\"key\":\"cipher\",\"dropOldRecovery\":true}");
    assertThat(withDropFlag.status()).isEqualTo(400);
    assertThat(withDropFlag.header("X-Spike-Message")).isEqualTo("dropOldRecovery applies only to root key rotation");
  }

  @Test
  void keyRotatesAfterEncryptionLimitAndOldCiphertextsStillDecrypt(@TempDir Path spool) throws Exception {
    List<byte[]> blobs = encrypt(0);
    int before = cipherEpoch(0);

    encryptRotatingEvery(Long.MAX_VALUE, spool);
    assertThat(cipherEpoch(0)).isEqualTo(before);
    encryptRotatingEvery(1, spool);
    assertThat(cipherEpoch(0)).isEqualTo(before + 1);
    assertDecryptOnAllNodes(blobs);
  }

  private static void encryptRotatingEvery(long encryptions, Path spool) throws Exception {
    NexusNode node = cluster.node(0);
    EventStore store = node.store();
    LogReader reader = new LogReader(store, node.raft()::confirmRead, Instant::now);
    LogWriter writer = new LogWriter(store, node.raft()::submit, Instant::now);
    TenantRotations rotations = new TenantRotations(store, writer, Instant::now, Duration.ZERO, encryptions,
        "spiffe://spike.ist/spike/nexus/1");
    Authorizer authorizer = new Authorizer(cluster.roles, store.policies()::findAllowingPolicy,
        new OperatorGrants(store, reader, writer, Instant::now));
    Access access = new Access(authorizer.principal(SpiffeId.parse(TestCluster.SUPERUSER)), Operation.CIPHER_ENCRYPT,
        ReservedPaths.CIPHER);
    new TenantCipher(store, new Tenants(store, reader, writer, false), reader, writer, SMALL.length, spool,
        rotations::countEncryption)
        .encrypt(new Call(new Permissions(authorizer, access, ""), "r", ReadMode.DEFAULT, Call.deadlineFromNow()),
            SMALL);
  }
}
