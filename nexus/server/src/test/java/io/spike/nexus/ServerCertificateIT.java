package io.spike.nexus;

import static io.spike.nexus.VaultCalls.call;
import static io.spike.nexus.VaultCalls.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.spike.client.ClientSettings;
import io.spike.client.SpikeClient;
import io.spike.client.TokenSource;
import io.spike.identity.HostTrust;
import io.spike.identity.Identity;
import io.spike.identity.ServerCertificate;
import io.spike.identity.TrustBundle;
import io.spike.identity.dev.HeldPorts;
import io.spike.nexus.WebAuthority.Issued;
import io.spike.testkit.Prerequisites;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The token listener with an ordinary server certificate. */
@Tag("clients")
class ServerCertificateIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String AGENT_CONFIG = """
      vault {
        address = "%s"
        ca_cert = "web/root.pem"
      }
      auto_auth {
        method "cert" {
          config = { ca_cert = "web/root.pem", client_cert = "svid.pem", client_key = "key.pem", reload = true }
        }
        sink "file" {
          config = { path = "token" }
        }
      }
      template_config {
        static_secret_render_interval = "1s"
      }
      template {
        contents    = "{{ with secret \\"secret/data/db\\" }}{{ .Data.data.password }}{{ end }}"
        destination = "rendered"
      }
      """;

  @TempDir
  Path directory;
  private WebAuthority authority;

  @BeforeEach
  void issueCertificate() throws Exception {
    authority = new WebAuthority(directory.resolve("web"));
  }

  @Test
  void incompleteRenewalKeepsOldCertificate() throws Exception {
    ServerCertificate certificate = ServerCertificate.load(new ServerCertificate.Files(authority.chain, authority.key));
    Certificate old = certificate.leaf();
    Issued next = authority.issue(WebAuthority.SEC1);

    Files.writeString(authority.chain, next.chain());
    certificate.reload();
    certificate.reload();
    assertThat(certificate.warning().orElseThrow()).contains("does not match the certificate");

    Files.writeString(authority.key, next.key());
    Files.writeString(authority.chain, next.chain().substring(0, next.chain().length() - 100));
    certificate.reload();
    certificate.reload();
    assertThat(certificate.warning().orElseThrow()).contains("incomplete PEM block");

    Files.writeString(authority.chain, next.chain().substring(0, next.chain().lastIndexOf("-----BEGIN")));
    certificate.reload();
    assertThat(certificate.leaf()).as("the chain may still be being written").isEqualTo(old);

    Files.writeString(authority.chain, "\uFEFF" + next.chain().replace("\n", "\r\n"));
    certificate.reload();
    certificate.reload();
    assertThat(certificate.warning()).isEmpty();
    assertThat(certificate.leaf()).isEqualTo(next.leaf());
  }

  @ParameterizedTest
  @ValueSource(strings = {"jdk", "native"})
  void listenerSelectsCertificateByNameAndReloadsIt(String tls) throws Exception {
    Map<String, String> variables = new HashMap<>(authority.nodeVariables());
    variables.put("SPIKE_NEXUS_TOKEN_LISTENER_TLS", tls);
    try (TestCluster cluster = TestCluster.ready(directory.resolve("data"), 1, variables)) {
      RawHttps admin = cluster.client(0, TestCluster.SUPERUSER);
      TokenSource token = TokenSource
          .of(text(call(admin, 200, "POST", "auth/cert/login", "{}"), "auth", "client_token"));
      List<String> byName = List.of(cluster.vaultAddress(0).toString());
      List<String> byAddress = List.of("https://127.0.0.1:" + cluster.vaultAddress(0).getPort());
      HostTrust system = HostTrust.system(Map.of("SSL_CERT_FILE", authority.root.toString()));
      TrustBundle bundle = TrustBundle.of("spike.ist", cluster.authority().x509Bundle());

      assertThat(whoAmI(ClientSettings.of(byName, system), token)).isEqualTo(TestCluster.SUPERUSER);
      assertThat(whoAmI(ClientSettings.of(byAddress, bundle, cluster.roles::isNexus), token))
          .isEqualTo(TestCluster.SUPERUSER);
      assertThatThrownBy(() -> whoAmI(ClientSettings.of(byAddress, system), token))
          .hasMessageContaining("failed the TLS handshake");

      Issued renewed = authority.issue(WebAuthority.PKCS1);
      Files.writeString(authority.chain, renewed.chain());
      await().atMost(TIMEOUT).untilAsserted(
          () -> assertThat(admin.get("/v1/cluster").body()).contains("cannot reload the server certificate"));
      assertThat(metrics(cluster)).containsPattern("\nspike_server_certificate_reload_failed 1")
          .contains("\nspike_server_certificate_expiry_seconds ", "\nspike_server_certificate_lifetime_seconds 864000");
      assertThat(whoAmI(ClientSettings.of(byName, system), token)).isEqualTo(TestCluster.SUPERUSER);

      Issued edwards = authority.issue("genpkey -algorithm ed25519 -out new.key");
      authority.install(edwards);
      await().atMost(TIMEOUT).until(() -> tls.equals("jdk")
          ? presented(cluster, "TLSv1.3").equals(edwards.leaf())
          : admin.get("/v1/cluster").body().contains("use an RSA or ECDSA key"));
      assertThat(whoAmI(ClientSettings.of(byName, system), token)).isEqualTo(TestCluster.SUPERUSER);

      authority.install(renewed);
      await().atMost(TIMEOUT).until(() -> presented(cluster, "TLSv1.3").equals(renewed.leaf()));
      assertThat(presented(cluster, "TLSv1.2")).isEqualTo(renewed.leaf());
      assertThat(metrics(cluster)).contains("\nspike_server_certificate_reload_failed 0");
    }
  }

  @Test
  @Tag("nightly")
  void vaultAgentSurvivesSpiffeCaRotationAndRenewal() throws Exception {
    try (HeldPorts ports = new HeldPorts(); TestCluster cluster = startOnPort(ports.next())) {
      writeSvid(cluster);
      Files.writeString(directory.resolve("agent.hcl"), AGENT_CONFIG.formatted(cluster.vaultAddress(0)));
      ProcessBuilder command = new ProcessBuilder("vault", "agent", "-config=agent.hcl").directory(directory.toFile())
          .redirectErrorStream(true).redirectOutput(directory.resolve("output").toFile());
      command.environment().keySet().retainAll(List.of("PATH"));
      command.environment().put("HOME", directory.toString());
      Process agent = Prerequisites.start(command);
      try {
        assertAgentRenders(cluster, "first");

        Certificate oldAuthority = cluster.authority().x509Bundle().getFirst();
        cluster.authority().rotateAuthority();
        cluster.authority().retireOldAuthorities();
        assertThat(List.<Certificate>copyOf(cluster.authority().x509Bundle())).doesNotContain(oldAuthority);
        writeSvid(cluster);
        assertAgentRenders(cluster, "after the rotation");
        forceHandshakeAndLogin(cluster);
        assertAgentRenders(cluster, "after a login with the new CA");

        Issued renewed = authority.issue(WebAuthority.PKCS1);
        authority.install(renewed);
        await().atMost(TIMEOUT).until(() -> presented(cluster, "TLSv1.3").equals(renewed.leaf()));
        assertAgentRenders(cluster, "after the renewal");
        forceHandshakeAndLogin(cluster);
        assertAgentRenders(cluster, "after a login with the new certificate");
      } finally {
        agent.destroyForcibly().waitFor();
      }
    }
  }

  private TestCluster startOnPort(int tokenPort) throws Exception {
    Map<String, String> variables = new HashMap<>(authority.nodeVariables());
    variables.put("SPIKE_NEXUS_VAULT_PORT", "127.0.0.1:" + tokenPort);
    return TestCluster.ready(directory.resolve("data"), 1, variables);
  }

  /** Otherwise the agent could go on with the connection and the token that it already has. */
  private void forceHandshakeAndLogin(TestCluster cluster) throws Exception {
    String token = read("token");
    cluster.stop(0);
    cluster.restart(0);
    cluster.awaitServing();
    call(cluster.client(0, TestCluster.SUPERUSER), 204, "POST", "auth/token/revoke", "{\"token\":\"" + token + "\"}");
    await().atMost(TIMEOUT).untilAsserted(() -> assertThat(read("token")).as(read("output")).isNotEqualTo(token));
  }

  private void assertAgentRenders(TestCluster cluster, String password) throws Exception {
    call(cluster.client(0, TestCluster.SUPERUSER), 200, "POST", "secret/data/db",
        "{\"data\":{\"password\":\"" + password + "\"}}");
    await().atMost(TIMEOUT).ignoreExceptions()
        .untilAsserted(() -> assertThat(read("rendered")).as(read("output")).isEqualTo(password));
  }

  private void writeSvid(TestCluster cluster) throws Exception {
    Identity svid = cluster.identity(TestCluster.SUPERUSER).current();
    Files.writeString(directory.resolve("svid.pem"), pem("CERTIFICATE", svid.chain().getFirst().getEncoded()));
    Files.writeString(directory.resolve("key.pem"), pem("PRIVATE KEY", svid.key().getEncoded()));
  }

  private static String pem(String type, byte[] der) {
    return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n".formatted(type,
        Base64.getMimeEncoder().encodeToString(der));
  }

  private String read(String file) throws IOException {
    return Files.readString(directory.resolve(file));
  }

  private static String whoAmI(ClientSettings settings, TokenSource token) {
    try (SpikeClient client = SpikeClient.open(settings.withToken(token).withOneShot())) {
      return client.whoAmI().spiffeId();
    }
  }

  private Certificate presented(TestCluster cluster, String protocol) throws Exception {
    try (HttpClient http = HttpClient.newBuilder().sslContext(HostTrust.load(authority.root).context())
        .sslParameters(new SSLParameters(null, new String[]{protocol})).build()) {
      return http.send(HttpRequest.newBuilder(cluster.vaultAddress(0).resolve("/v1/sys/health")).build(),
          HttpResponse.BodyHandlers.discarding()).sslSession().orElseThrow().getPeerCertificates()[0];
    }
  }

  private static String metrics(TestCluster cluster) throws Exception {
    URI address = URI.create("http://127.0.0.1:" + cluster.node(0).healthPort().orElseThrow() + "/metrics");
    try (HttpClient http = HttpClient.newHttpClient()) {
      return http.send(HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.ofString()).body();
    }
  }
}
