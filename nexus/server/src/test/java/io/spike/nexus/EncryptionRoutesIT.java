package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.nexus.RawHttps.Response;
import io.spike.store.RootKeyAccess;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.SecretBytes;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** SPIKE's cipher routes on a follower: their exact bytes, and which tenant's key they use. */
@ExtendWith(SharedCluster.class)
class EncryptionRoutesIT {

  private static final String ENCRYPT = "/v1/cipher/encrypt";
  private static final String DECRYPT = "/v1/cipher/decrypt";
  private static final String IMPORT = "/v1/keys/cipher/import";
  private static final String LITE = "spiffe://spike.ist/spike/workload/role/lite/minio";
  private static final String APP = "spiffe://spike.ist/workload/cipher-app";
  private static final String PEPSI = "spiffe://spike.ist/tenant/pepsi/workload/app";
  private static final String COKE = "spiffe://spike.ist/tenant/coke/workload/app";
  private static final int LIMIT = 65_536;
  private static final Pattern ENCRYPTED = Pattern.compile(
      "\\{\"version\":1,\"nonce\":\"([A-Za-z0-9+/]{16})\",\"ciphertext\":\"([A-Za-z0-9+/]+=*)\"}");

  private RawHttps pilot;

  @BeforeEach
  void client(TestCluster cluster) {
    pilot = cluster.client(cluster.follower(), TestCluster.SUPERUSER);
  }

  private static void assertResponse(Response response, int status, String body) {
    assertThat(response.body()).isEqualTo(body);
    assertThat(response.status()).isEqualTo(status);
  }

  private static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }

  private static String decryptRequest(int version, byte[] blob) {
    return "{\"version\":" + version + ",\"nonce\":\"" + base64(Arrays.copyOfRange(blob, 1, 13))
        + "\",\"ciphertext\":\"" + base64(Arrays.copyOfRange(blob, 13, blob.length)) + "\"}";
  }

  @Test
  void ciphertextDecryptsInJsonAndStreamModesOnEveryNode(TestCluster cluster) throws Exception {
    Response json = pilot.post(ENCRYPT, "{\"plaintext\":\"c3Bpa2U=\",\"algorithm\":\"whatever\"}");
    Matcher encrypted = ENCRYPTED.matcher(json.body());
    assertThat(encrypted.matches()).as(json.body()).isTrue();
    assertThat(json.header("Content-Type")).isEqualTo("application/json");
    Response stream = pilot.octets(ENCRYPT, "spike".getBytes(UTF_8));
    assertThat(stream.status()).isEqualTo(200);
    assertThat(stream.header("Content-Type")).isEqualTo("application/octet-stream");
    assertThat(stream.bytes()).hasSize(1 + 12 + 5 + 16).startsWith(1);
    byte[] jsonBlob = HexFormat.of().parseHex("01" + hex(encrypted.group(1)) + hex(encrypted.group(2)));
    for (int i = 0; i < 3; i++) {
      RawHttps each = cluster.client(i, LITE);
      for (byte[] blob : new byte[][]{jsonBlob, stream.bytes()}) {
        assertResponse(each.post(DECRYPT, decryptRequest(1, blob)), 200, "{\"plaintext\":\"c3Bpa2U=\"}");
        assertResponse(each.post(DECRYPT, decryptRequest(49, blob)), 200, "{\"plaintext\":\"c3Bpa2U=\"}");
        assertResponse(each.octets(DECRYPT, blob), 200, "spike");
        byte[] legacyBlob = blob.clone();
        legacyBlob[0] = '1';
        assertResponse(each.octets(DECRYPT, legacyBlob), 200, "spike");
      }
    }
  }

  private static String hex(String base64) {
    return HexFormat.of().formatHex(Base64.getDecoder().decode(base64));
  }

  @Test
  void emptyPlaintextRoundTripsAsInGoImplementation() throws Exception {
    byte[] blob = pilot.octets(ENCRYPT, new byte[0]).bytes();
    assertThat(blob).hasSize(29);
    assertResponse(pilot.octets(DECRYPT, blob), 200, "");
    assertResponse(pilot.post(DECRYPT, decryptRequest(1, blob)), 200, "{\"plaintext\":null}");
    assertThat(pilot.post(ENCRYPT, "{}").body()).matches(ENCRYPTED);
  }

  @Test
  void plaintextUpToLimitRoundTrips() throws Exception {
    Random random = new Random(7);
    for (int length : new int[]{1, 1000, LIMIT - 16, LIMIT - 15, LIMIT}) {
      byte[] plain = new byte[length];
      random.nextBytes(plain);
      byte[] blob = pilot.octets(ENCRYPT, plain).bytes();
      assertThat(pilot.octets(DECRYPT, blob).bytes()).as("%s bytes", length).isEqualTo(plain);
      assertResponse(pilot.post(DECRYPT, decryptRequest(1, blob)), 200, "{\"plaintext\":\"" + base64(plain) + "\"}");
    }
  }

  @Test
  void oversizedInputIsRejectedInJsonAndStreamModes() throws Exception {
    String failed = "{\"version\":0,\"nonce\":null,\"ciphertext\":null,\"err\":\"api_bad_request\"}";
    Response stream = pilot.octets(ENCRYPT, new byte[LIMIT + 1]);
    assertResponse(stream, 400, failed);
    assertThat(stream.header("X-Spike-Message")).isEqualTo("plaintext must be at most 65536 bytes");
    Response json = pilot.post(ENCRYPT, "{\"plaintext\":\"" + base64(new byte[LIMIT + 1]) + "\"}");
    assertResponse(json, 400, failed);
    assertThat(json.header("X-Spike-Message")).isEqualTo("plaintext must be at most 65536 bytes, not 65537");
    byte[] blob = new byte[13 + LIMIT + 17];
    blob[0] = 1;
    for (Response response : new Response[]{pilot.octets(DECRYPT, blob),
        pilot.post(DECRYPT, decryptRequest(1, blob))}) {
      assertResponse(response, 400, "{\"plaintext\":null,\"err\":\"api_bad_request\"}");
      assertThat(response.header("X-Spike-Message"))
          .startsWith("ciphertext must be at most 65552 bytes, including its tag");
    }
    assertResponse(pilot.octets(ENCRYPT, new byte[3 << 20]), 400, failed);
  }

  /** The bodies are SPIKE's own, each followed by a newline. */
  @ParameterizedTest
  @CsvSource({"'',crypto_failed_to_read_version", "02,crypto_unsupported_version", "00,crypto_unsupported_version",
      "01,crypto_failed_to_read_nonce", "0100010203040506070809,crypto_failed_to_read_nonce",
      "01000102030405060708090a0b,decryption failed", "01000102030405060708090a0baabb,decryption failed",
      "01000102030405060708090a0b024068fcadc33d8902d0445f44f5f2bb68285aec5c,decryption failed"})
  void malformedCiphertextStreamGetsPlainTextError(String hex, String expectedBody) throws Exception {
    Response response = pilot.octets(DECRYPT, HexFormat.of().parseHex(hex));
    assertResponse(response, 400, expectedBody + "\n");
    assertThat(response.header("Content-Type")).isEqualTo("text/plain; charset=utf-8");
    assertThat(response.header("X-Content-Type-Options")).isEqualTo("nosniff");
    assertThat(response.header("X-Spike-Message")).isNotEmpty();
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';', quoteCharacter = '\'', value = {
      "{\"version\":0,\"nonce\":\"AAECAwQFBgcICQoL\",\"ciphertext\":\"AkBo\"};400;api_bad_request",
      "{\"version\":1,\"nonce\":\"AAECAwQFBgcICQo=\",\"ciphertext\":\"AkBo\"};400;api_bad_request",
      "{\"version\":1,\"ciphertext\":\"AkBo\"};400;api_bad_request",
      "{\"version\":1,\"nonce\":\"AAECAwQFBgcICQoL\"};500;api_internal_error",
      "{\"version\":1,\"nonce\":\"AAECAwQFBgcICQoL\",\"ciphertext\":\"AkBo\"};500;api_internal_error",
      "{\"version\":1,\"nonce\":\"AAECAwQFBgcICQoL\",\"ciphertext\":\"AkBo/K3DPYkC0ERfRPXyu2goWuxc\"};500;api_internal_error",
      "{\"version\":256,\"nonce\":\"AAECAwQFBgcICQoL\"};400;api_bad_request", "'';400;api_bad_request",
      "{\"version\":1,\"nonce\":\"AAEC\\n\"};400;api_bad_request"})
  void malformedJsonDecryptRequestGetsJsonError(String body, int status, String code) throws Exception {
    assertResponse(pilot.post(DECRYPT, body), status, "{\"plaintext\":null,\"err\":\"" + code + "\"}");
  }

  @Test
  void streamModeRequiresExactContentType() throws Exception {
    Response parameter = pilot.octets(ENCRYPT, "x".getBytes(UTF_8));
    assertThat(parameter.status()).isEqualTo(200);
    String json = "{\"plaintext\":\"c3Bpa2U=\"}";
    byte[] head = ("POST " + ENCRYPT + " HTTP/1.1\r\nHost: x\r\nContent-Type: application/octet-stream; a=b\r\n"
        + "Connection: close\r\nContent-Length: " + json.length() + "\r\n\r\n").getBytes(UTF_8);
    assertThat(new String(pilot.raw(head, json.getBytes(UTF_8)), UTF_8)).contains("\"version\":1,");
    byte[] chunked = ("POST " + ENCRYPT + " HTTP/1.1\r\nHost: x\r\nContent-Type: application/octet-stream\r\n"
        + "Connection: close\r\nTransfer-Encoding: chunked\r\n\r\n3\r\nspi\r\n2\r\nke\r\n0\r\n\r\n").getBytes(UTF_8);
    assertThat(new String(pilot.raw(chunked), UTF_8)).as("as Go sends it").startsWith("HTTP/1.1 200 OK\r\n")
        .contains("Content-Length: 34\r\n");
  }

  @Test
  void unauthorizedDecryptIsDeniedBeforeParsingBody(TestCluster cluster) throws Exception {
    RawHttps outsider = cluster.client(cluster.follower(), TestCluster.OUTSIDER + "/cipher");
    long start = cluster.leaderStore().state().sequence();
    String encryptDenied = "{\"version\":0,\"nonce\":null,\"ciphertext\":null,\"err\":\"access_unauthorized\"}";
    String decryptDenied = "{\"plaintext\":null,\"err\":\"access_unauthorized\"}";
    assertResponse(outsider.post(ENCRYPT, "{\"plaintext\":\"AA==\"}"), 401, encryptDenied);
    assertResponse(outsider.octets(ENCRYPT, new byte[]{1}), 401, encryptDenied);
    assertThat(outsider.post(ENCRYPT, "{").status()).as("encrypt parses first").isEqualTo(400);
    assertResponse(outsider.post(DECRYPT, "{"), 401, decryptDenied);
    assertResponse(outsider.octets(DECRYPT, new byte[0]), 401, decryptDenied);
    assertResponse(cluster.client(cluster.follower(), LITE).post("/v1/store/secrets?action=list", "{}"), 401,
        "{\"keys\":null,\"err\":\"access_unauthorized\"}");
    assertThat(pilot.post("/v1/audit/log", "{\"kind\":\"AccessDenied\",\"from\":" + start + "}").body())
        .contains("\"operation\":\"cipher encrypt\"", "\"operation\":\"cipher decrypt\"");
  }

  @Test
  void executePermissionAllowsEncryptAndDecryptUntilPolicyIsDeleted(TestCluster cluster) throws Exception {
    allow("cipher-app", "^spiffe://spike\\\\.ist/workload/cipher-app$");
    byte[] blob = cluster.client(0, APP).octets(ENCRYPT, "x".getBytes(UTF_8)).bytes();
    assertResponse(cluster.client(1, APP).octets(DECRYPT, blob), 200, "x");
    assertResponse(pilot.octets(DECRYPT, blob), 200, "x");
    assertThat(pilot.post("/v1/acl/policy?action=delete", "{\"id\":\"cipher-app\"}").status()).isEqualTo(200);
    for (int i = 0; i < 3; i++) {
      assertThat(cluster.client(i, APP).octets(DECRYPT, blob).status()).isEqualTo(401);
    }
  }

  private void allow(String name, String id) throws Exception {
    assertResponse(pilot.post("/v1/acl/policy", "{\"name\":\"" + name + "\",\"spiffeidPattern\":\"" + id
        + "\",\"pathPattern\":\"^spike/system/cipher/exec$\",\"permissions\":[\"execute\"]}"), 200, "{}");
  }

  @Test
  void encryptionUsesKeyOfCallersTenant(TestCluster cluster) throws Exception {
    allow("cipher-tenants", "^spiffe://spike\\\\.ist/tenant/.*$");
    RawHttps pepsi = cluster.client(cluster.follower(), PEPSI);
    RawHttps coke = cluster.client(cluster.follower(), COKE);
    byte[] blob = pepsi.octets(ENCRYPT, "secret of pepsi".getBytes(UTF_8)).bytes();
    assertResponse(pepsi.octets(DECRYPT, blob), 200, "secret of pepsi");
    assertResponse(coke.octets(DECRYPT, blob), 400, "decryption failed\n");
    assertResponse(pilot.octets(DECRYPT, blob), 400, "decryption failed\n");
    assertResponse(pilot.post(DECRYPT, decryptRequest(1, blob)), 500,
        "{\"plaintext\":null,\"err\":\"api_internal_error\"}");
    assertResponse(cluster.client(cluster.follower(), "spiffe://spike.ist/tenant/nobody/app").octets(DECRYPT, blob),
        400,
        "decryption failed\n");
    assertResponse(cluster.client(cluster.follower(), "spiffe://spike.ist/tenant/NoName/app").octets(ENCRYPT, blob),
        404,
        "{\"version\":0,\"nonce\":null,\"ciphertext\":null,\"err\":\"api_not_found\"}");
    assertThat(pilot.post("/v1/acl/policy?action=delete", "{\"id\":\"cipher-tenants\"}").status()).isEqualTo(200);
  }

  @Test
  void importedKeyDecryptsGoImplementationCiphertextsAndImportIsIdempotent(TestCluster cluster) throws Exception {
    byte[] key = Crypto.random(32);
    byte[] blob = new byte[1 + 12 + 5 + 16];
    try (SecretBytes goKey = SecretBytes.copyOf(key)) {
      byte[] encrypted = Crypto.encrypt(goKey, new byte[0], "spike".getBytes(UTF_8));
      System.arraycopy(encrypted, 0, blob, 1, encrypted.length);
    }
    blob[0] = '1';
    assertResponse(pilot.octets(DECRYPT, blob), 400, "decryption failed\n");
    String request = "{\"tenant\":\"\",\"key\":\"" + base64(key) + "\"}";
    assertResponse(pilot.post(IMPORT, request), 200, "{\"imported\":true}");
    assertResponse(pilot.post(IMPORT, request), 200, "{\"imported\":false}");
    assertResponse(pilot.post(IMPORT, request.replace("\"\"", "\"sprite\"")), 200, "{\"imported\":true}");
    for (int i = 0; i < 3; i++) {
      assertResponse(cluster.client(i, LITE).octets(DECRYPT, blob), 200, "spike");
    }
    assertThat(pilot.post("/v1/audit/log", "{\"kind\":\"CipherKeyImported\"}").body())
        .contains("\"facts\":\"for tenant 0\"").doesNotContain(base64(key));
  }

  @Test
  void keyImportRejectsBadKeyTenantOrCaller(TestCluster cluster) throws Exception {
    String key = base64(Crypto.random(32));
    String errorPrefix = "{\"imported\":false,\"err\":\"";
    assertResponse(cluster.client(0, LITE).post(IMPORT, "{\"key\":\"" + key + "\"}"), 401,
        errorPrefix + "access_unauthorized\"}");
    assertResponse(pilot.post(IMPORT, "{\"key\":\"AAAA\"}"), 400, errorPrefix + "api_bad_request\"}");
    assertResponse(pilot.post(IMPORT, "{}"), 400, errorPrefix + "api_bad_request\"}");
    assertResponse(pilot.post(IMPORT, "{\"tenant\":\"A\",\"key\":\"" + key + "\"}"), 400,
        errorPrefix + "api_bad_request\"}");
    byte[] root = RootKeyAccess.of(cluster.node(0).store()).current().copy();
    Response rootKeyImport = pilot.post(IMPORT, "{\"key\":\"" + base64(root) + "\"}");
    assertResponse(rootKeyImport, 400, errorPrefix + "api_bad_request\"}");
    assertThat(rootKeyImport.header("X-Spike-Message"))
        .isEqualTo("key is this cluster's root key and cannot be imported as a cipher key");
  }
}
