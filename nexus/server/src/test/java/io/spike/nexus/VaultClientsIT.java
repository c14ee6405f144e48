package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jopenlibs.vault.SslConfig;
import io.github.jopenlibs.vault.Vault;
import io.github.jopenlibs.vault.VaultConfig;
import io.github.jopenlibs.vault.api.Logical;
import io.github.jopenlibs.vault.response.LogicalResponse;
import io.spike.identity.Identity;
import io.spike.identity.dev.HeldPorts;
import io.spike.nexus.RawHttps.Response;
import io.spike.testkit.Prerequisites;
import io.spike.testkit.process.ExternalServer;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Principal;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509KeyManager;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.vault.authentication.TokenAuthentication;
import org.springframework.vault.client.VaultEndpoint;
import org.springframework.vault.core.VaultTemplate;
import org.springframework.vault.core.VaultVersionedKeyValueOperations;
import org.springframework.vault.support.Versioned;
import org.springframework.vault.support.Versioned.Version;

/** Unmodified Vault clients, configured only with a different address. */
@ExtendWith(SharedCluster.class)
@Tag("clients")
class VaultClientsIT {

  private static final char[] PASSWORD = "secret".toCharArray();

  private TestCluster cluster;

  @BeforeEach
  void ready(TestCluster shared) {
    cluster = shared;
  }

  private Vault driver(String token) throws Exception {
    KeyStore known = KeyStore.getInstance(KeyStore.getDefaultType());
    known.load(null, null);
    known.setCertificateEntry("authority", cluster.authority().x509Bundle().getFirst());
    VaultConfig config = new VaultConfig().address(cluster.vaultAddress(0).toString())
        .sslConfig(new SslConfig().verify(true).keyStore(pilot(), new String(PASSWORD)).trustStore(known).build());
    return token.isEmpty() ? Vault.create(config.build()) : Vault.create(config.token(token).build(), true, 2);
  }

  /** The key store that a SPIFFE helper would write for a workload. */
  private KeyStore pilot() throws GeneralSecurityException, IOException {
    Identity svid = cluster.identity(TestCluster.SUPERUSER).current();
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    store.setKeyEntry("svid", svid.key(), PASSWORD, svid.chain().toArray(new java.security.cert.Certificate[0]));
    return store;
  }

  private String token() throws Exception {
    return driver("").auth().loginByCert().getAuthClientToken();
  }

  @Test
  void vaultJavaDriverLogsInAndUsesKv2() throws Exception {
    Vault vault = driver(token());
    // The list also has transit/ if another test has created a key outside any tenant.
    assertThat(vault.getSecretEngineVersions()).containsEntry("secret/", "2");
    Logical secrets = vault.logical();
    // The driver leaves URL encoding to its caller.
    for (String name : List.of("plain", "dots.in.name", "with%20space%20100%25")) {
      String path = "secret/vjd/" + name;
      assertThat(secrets.write(path, Map.of("key.with.dots", "a", "n", 5)).getRestResponse().getStatus())
          .isEqualTo(200);
      assertThat(secrets.read(path).getData())
          .containsExactlyInAnyOrderEntriesOf(Map.of("key.with.dots", "a", "n", "5"));
      secrets.write(path, Map.of("second", "b"));
      assertThat(secrets.read(path, true, 1).getData()).containsKey("key.with.dots");
      secrets.delete(path, new int[]{2});
      LogicalResponse deleted = secrets.read(path);
      assertThat(deleted.getRestResponse().getStatus()).isEqualTo(404);
      secrets.unDelete(path, new int[]{2});
      assertThat(secrets.read(path).getData()).isEqualTo(Map.of("second", "b"));
      secrets.destroy(path, new int[]{1});
    }
    assertThat(secrets.list("secret/vjd").getListData()).containsExactly("dots.in.name", "plain", "with space 100%");
    secrets.delete("secret/vjd/plain");
    secrets.delete("secret/vjd/with%20space%20100%25");
    assertThat(secrets.list("secret/vjd").getListData()).containsExactly("dots.in.name");
    assertThat(vault.auth().lookupSelf().getTTL()).isPositive();
    assertThat(vault.auth().renewSelf().getAuthLeaseDuration()).isPositive();
    assertThat(vault.debug().health().getSealed()).isFalse();
    vault.auth().revokeSelf();
    assertThat(secrets.read("secret/vjd/dots.in.name").getRestResponse().getStatus()).isEqualTo(403);
  }

  private Response call(int status, String method, String path, String body, String... headers) throws IOException {
    Response response = cluster.client(cluster.leader(), TestCluster.SUPERUSER).text(method, "/v1/" + path, body,
        headers);
    assertThat(response.status()).as("%s %s: %s", method, path, response.body()).isEqualTo(status);
    return response;
  }

  @Test
  void errorsAndWarningsMatchVaultWording() throws Exception {
    for (String root : List.of("secret/metadata", "secret/metadata/", "secret/data", "secret/destroy/")) {
      assertThat(call(404, "GET", root, "").body())
          .contains("[\"Non-listing operations on the root of a K/V v2 mount are not supported.\"]");
    }
    assertThat(call(404, "LIST", "secret/data", "").body()).contains("use 'vault kv list' for this operation");

    String path = "mandating/secret/metadata/x";
    call(204, "POST", path, "{\"cas_required\":false}");
    call(204, "POST", "mandating/secret/config", "{\"cas_required\":true}");
    for (String method : List.of("POST", "PATCH")) {
      String type = "Content-Type: application/merge-patch+json; charset=utf-8";
      assertThat(call(200, method, path, "{\"cas_required\":false}", type).body()).contains("[\"\\\"cas_required\\\" "
          + "set to false, but is mandated by backend config. This value will be ignored.\"]");
      call(204, method, path, "{\"cas_required\":true}", type);
    }

    assertThat(call(415, "PATCH", path, "{}", "Content-Type: Application/JSON; charset=utf-8").body()).isEqualTo(
        "{\"errors\":[\"PATCH requires Content-Type of application/merge-patch+json, provided application/json\"]}");
    call(400, "PATCH", path, "{}", "Content-Type: none");
  }

  @Test
  void orphanTokenIsCreatedAndRevoked() throws Exception {
    String created = call(200, "POST", "auth/token/create-orphan", "{\"ttl\":\"5m\"}").body();
    assertThat(created).contains("\"orphan\":true");
    String token = created.replaceAll("(?s).*\"client_token\":\"([^\"]+)\".*", "$1");
    assertThat(driver(token).auth().lookupSelf().getCreationTTL()).isEqualTo(300);
    assertThat(call(200, "POST", "auth/token/revoke-orphan", "{\"token\":\"" + token + "\"}").body())
        .contains("do not become orphans");
    call(403, "POST", "auth/token/lookup", "{\"token\":\"" + token + "\"}");
  }

  /** A Java client presents no certificate if the server names authorities and its own is not among them. */
  @Test
  void tlsClientCertificateRequestListsNoAcceptedCas() throws Exception {
    AtomicReference<Object> named = new AtomicReference<>();
    KeyManager none = (KeyManager) Proxy.newProxyInstance(getClass().getClassLoader(),
        new Class<?>[]{X509KeyManager.class}, (_, method, given) -> {
          if (method.getName().equals("chooseClientAlias")) {
            named.set(given[1] == null ? new Principal[0] : given[1]);
          }
          return null;
        });
    try (SSLSocket socket = (SSLSocket) cluster.plainTls(none).getSocketFactory().createSocket("localhost",
        cluster.vaultAddress(0).getPort())) {
      socket.startHandshake();
    }
    assertThat(named.get()).isEqualTo(new Principal[0]);
  }

  @Test
  @Tag("nightly")
  void springVaultReadsAndWritesVersions() throws Exception {
    VaultTemplate vault = new VaultTemplate(VaultEndpoint.from(cluster.vaultAddress(0)),
        new JdkClientHttpRequestFactory(cluster.plainClient()),
        () -> new TokenAuthentication(uncheckedToken()).login());
    VaultVersionedKeyValueOperations secrets = vault.opsForVersionedKeyValue("secret");
    // Spring sends a % as part of the name, and rejects one that is not followed by two hexadecimal digits.
    for (String path : List.of("spring/plain", "spring/with space/x", "spring/100%25", "spring/dots.in.name")) {
      Versioned.Metadata first = secrets.put(path,
          Versioned.create(Map.of("key.with.dots", "1"), Version.unversioned()));
      assertThat(first.getVersion().getVersion()).isEqualTo(1);
      assertThatThrownBy(() -> secrets.put(path, Versioned.create(Map.of("key.with.dots", "2"), Version.unversioned())))
          .hasMessageContaining("check-and-set");
      secrets.put(path, Versioned.create(Map.of("key.with.dots", "2"), Version.from(1)));
      assertThat(found(secrets.get(path)).getData()).isEqualTo(Map.of("key.with.dots", "2"));
      assertThat(found(secrets.get(path, Version.from(1))).getData()).isEqualTo(Map.of("key.with.dots", "1"));
      secrets.delete(path);
      Versioned<Map<String, Object>> deleted = found(secrets.get(path));
      assertThat(deleted.hasData()).isFalse();
      assertThat(deleted.getRequiredMetadata().isDeleted()).isTrue();
      secrets.undelete(path, Version.from(2));
      secrets.destroy(path, Version.from(1));
      assertThat(secrets.get("spring/none")).isNull();
    }
    assertThat(secrets.list("spring")).containsExactly("100%25", "dots.in.name", "plain", "with space/");
    assertThat(vault.opsForSys().health().isInitialized()).isTrue();
    assertThat(vault.opsForSys().getMounts()).containsKey("secret/");
  }

  /** Runs the same script as {@code scripts/vault-clients.sh}. Skipped without hvac, which CI installs. */
  @Test
  void hvacHandlesVersionsMetadataAndUnusualNames(@TempDir Path directory) throws Exception {
    Prerequisites.requireCommand("hvac", "python3", "-c", "import hvac");
    int status = python(directory, "../../scripts/test/clients/vault-clients.py");
    assertThat(status).as(Files.readString(directory.resolve("out"))).isZero();
  }

  @Test
  @Tag("nightly")
  void hvacAppRoleResultsMatchVaultServer(@TempDir Path directory) throws Exception {
    Prerequisites.requireCommand("hvac", "python3", "-c", "import hvac");
    try (HeldPorts ports = new HeldPorts()) {
      int port = ports.next();
      try (ExternalServer _ = ExternalServer.start(directory, port, "vault", "server", "-dev", "-dev-no-store-token",
          "-dev-root-token-id=root", "-dev-listen-address=127.0.0.1:" + port)) {
        int status = python(directory, "../../scripts/test/clients/vault-approle.py", "http://127.0.0.1:" + port);
        assertThat(status).as(Files.readString(directory.resolve("out"))).isZero();
      }
    }
  }

  private int python(Path directory, String... arguments) throws Exception {
    Path bundle = Files.writeString(directory.resolve("ca.pem"),
        "-----BEGIN CERTIFICATE-----\n"
            + Base64.getMimeEncoder().encodeToString(cluster.authority().x509Bundle().getFirst().getEncoded())
            + "\n-----END CERTIFICATE-----\n");
    ProcessBuilder python = new ProcessBuilder("python3").redirectErrorStream(true)
        .redirectOutput(directory.resolve("out").toFile());
    python.command().addAll(List.of(arguments));
    python.environment().putAll(Map.of("VAULT_ADDR", cluster.vaultAddress(0).toString(), "VAULT_CACERT",
        bundle.toString(), "VAULT_TOKEN", token()));
    return Prerequisites.start(python).waitFor();
  }

  private String uncheckedToken() {
    try {
      return token();
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  private static <T> T found(@org.jspecify.annotations.Nullable T value) {
    return Objects.requireNonNull(value);
  }
}
