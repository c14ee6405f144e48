package io.spike.bench;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A single-node OpenBao or Vault with on-disk storage, on loopback and without TLS.
 *
 * @param server its KV API
 * @param process stopped by {@link #close}
 */
record ForeignVault(KvServer server, Process process) implements AutoCloseable {

  private static final int ATTEMPTS = 100;
  private static final long PAUSE = 100_000_000;

  /** Starts and unseals a server in {@code directory}, which must be empty. */
  static ForeignVault start(Path program, Path directory, int valueBytes) throws BenchException {
    try {
      int port = freePort();
      int cluster = freePort();
      Path data = Files.createDirectories(directory.resolve("data"));
      Path config = Files.writeString(directory.resolve("config.hcl"), """
          storage "raft" { path = "%s" node_id = "one" }
          listener "tcp" { address = "127.0.0.1:%d" cluster_address = "127.0.0.1:%d" tls_disable = true }
          api_addr = "http://127.0.0.1:%d"
          cluster_addr = "https://127.0.0.1:%d"
          disable_mlock = true
          """.formatted(data, port, cluster, port, cluster));
      Process process = new ProcessBuilder(program.toString(), "server", "-config", config.toString())
          .redirectErrorStream(true).redirectOutput(directory.resolve("server.log").toFile()).start();
      boolean done = false;
      try {
        URI base = URI.create("http://127.0.0.1:" + port);
        KvServer server = opened(base, valueBytes);
        done = true;
        return new ForeignVault(server, process);
      } finally {
        if (!done) {
          process.destroy();
        }
      }
    } catch (IOException e) {
      throw new BenchException(program + " could not be measured: " + e.getMessage(), e);
    }
  }

  private static KvServer opened(URI base, int valueBytes) throws IOException {
    HttpClient client = HttpClient.newHttpClient();
    KvServer noToken = new KvServer(client, base, "none", valueBytes);
    String keys = tried(noToken, "sys/init", "{\"secret_shares\":1,\"secret_threshold\":1}");
    tried(noToken, "sys/unseal", "{\"key\":\"" + field(keys, "keys\":\\[") + "\"}");
    KvServer server = new KvServer(client, base, field(keys, "root_token\":"), valueBytes);
    tried(server, "sys/mounts/secret", "{\"type\":\"kv\",\"options\":{\"version\":\"2\"}}");
    return server;
  }

  /** Retries, as each setup step takes a moment. */
  private static String tried(KvServer server, String path, String body) throws IOException {
    for (int left = ATTEMPTS;; left--) {
      try {
        return server.call("PUT", path, body);
      } catch (IOException e) {
        if (left == 0) {
          throw e;
        }
        LockSupport.parkNanos(PAUSE);
      }
    }
  }

  private static String field(String json, String before) throws IOException {
    Matcher found = Pattern.compile(before + "\"([^\"]+)\"").matcher(json);
    if (!found.find()) {
      throw new IOException("the init response contains no keys");
    }
    return found.group(1);
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  @Override
  public void close() {
    process.destroy();
    process.onExit().join();
  }
}
