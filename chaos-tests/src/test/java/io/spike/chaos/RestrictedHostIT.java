package io.spike.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.chaos.cluster.Shell;
import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.SharedCluster;
import io.spike.testkit.process.Spike;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Commands on a machine that is behind a proxy, or that does not run Linux. */
@Tag("packaging")
class RestrictedHostIT {

  private static final Path ROOT = Spike.root();

  @Test
  void exampleSkipsScenariosThatRequireLinux() throws Exception {
    ProcessBuilder example = new ProcessBuilder(ROOT.resolve("examples/what-happens-when.sh").toString(), "clock-ahead",
        "upgrade-held");
    example.environment().putAll(Map.of("SPIKE_PLATFORM", "portable", "SPIKE_BUILD", "never"));
    assertThat(Shell.run(example).lines()).hasSize(2).allMatch(line -> line.endsWith("requires Linux"));
  }

  @Test
  @ExtendWith(SharedCluster.class)
  void vaultImportAuthenticatesAtProxy(ProcessCluster cluster) throws Exception {
    try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      proxy.setSoTimeout(60_000);
      ProcessBuilder command = new ProcessBuilder(ROOT.resolve("spike").toString(), "operator", "import",
          "--from-vault", "https://vault.invalid:8200", "--dry-run")
          .directory(cluster.directory().resolveSibling("").toFile());
      command.environment().putAll(Map.of("HTTPS_PROXY", "http://ann:p%40ss@127.0.0.1:" + proxy.getLocalPort(),
          "NO_PROXY", "other.invalid", "VAULT_TOKEN", "token", "SPIKE_BUILD", "never"));
      Process importer = command.start();
      try {
        assertThat(challenge(proxy)).startsWith("CONNECT vault.invalid:8200 HTTP/1.1");
        assertThat(challenge(proxy))
            .contains("Proxy-Authorization: Basic " + Base64.getEncoder().encodeToString("ann:p@ss".getBytes(UTF_8)));
      } finally {
        importer.destroyForcibly().waitFor();
      }
    }
  }

  @Test
  void bucketRequestsAuthenticateAtProxy() throws Exception {
    try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      proxy.setSoTimeout(60_000);
      Process command = listBackups(Map.of("HTTPS_PROXY", "http://ann:p%40ss@127.0.0.1:" + proxy.getLocalPort()));
      try {
        assertThat(challenge(proxy)).startsWith("CONNECT s3.store.invalid:443 HTTP/1.1");
        assertThat(challenge(proxy))
            .contains("Proxy-authorization: Basic " + Base64.getEncoder().encodeToString("ann:p@ss".getBytes(UTF_8)));
      } finally {
        command.destroyForcibly().waitFor();
      }
    }
  }

  @Test
  void bucketInExemptDomainBypassesProxy() throws Exception {
    try (ServerSocket proxy = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      String url = "http://127.0.0.1:" + proxy.getLocalPort();
      Process command = listBackups(Map.of("HTTPS_PROXY", url, "HTTP_PROXY", url, "NO_PROXY", ".store.invalid"));
      try {
        proxy.setSoTimeout(100);
        do {
          assertThatThrownBy(() -> proxy.accept().close()).isInstanceOf(SocketTimeoutException.class);
        } while (command.isAlive());
        assertThat(new String(command.getErrorStream().readAllBytes(), UTF_8)).contains("s3.store.invalid");
      } finally {
        command.destroyForcibly().waitFor();
      }
    }
  }

  /** With an empty hosts file, a direct request fails without a DNS query. */
  private static Process listBackups(Map<String, String> proxySettings) throws IOException {
    ProcessBuilder command = new ProcessBuilder(ROOT.resolve("spike").toString(), "operator", "backup", "list",
        "--from", "https://s3.store.invalid/bucket/spike");
    command.environment().keySet().removeIf(name -> name.toLowerCase(Locale.ROOT).endsWith("_proxy"));
    command.environment().putAll(proxySettings);
    command.environment().putAll(Map.of("AWS_ACCESS_KEY_ID", "id", "AWS_SECRET_ACCESS_KEY", "key", "SPIKE_BUILD",
        "never", "JAVA_TOOL_OPTIONS", "-Djdk.net.hosts.file=/dev/null"));
    return command.start();
  }

  /** Responds to the next request with 407, and returns its header lines. */
  static List<String> challenge(ServerSocket proxy) throws IOException {
    try (Socket client = proxy.accept()) {
      List<String> lines = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8)).lines()
          .takeWhile(line -> !line.isEmpty()).toList();
      client.getOutputStream().write("""
          HTTP/1.1 407 Proxy Authentication Required\r
          Proxy-Authenticate: Basic realm="proxy"\r
          Connection: close\r
          Content-Length: 0\r
          \r
          """.getBytes(UTF_8));
      return lines;
    }
  }
}
