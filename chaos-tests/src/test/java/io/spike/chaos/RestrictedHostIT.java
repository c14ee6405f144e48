package io.spike.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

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
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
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

  /** Responds to the next request with 407, and returns its header lines. */
  private static List<String> challenge(ServerSocket proxy) throws IOException {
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
