package io.spike.api.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DnsCacheTest {

  /** Runs in its own JVM, which reads the cache policy only once. */
  static final class Lookup {
    private Lookup() {}

    static void main() throws IOException, InterruptedException {
      DnsCache.limit();
      Path hosts = Path.of(System.getProperty("jdk.net.hosts.file"));
      Files.writeString(hosts, "127.0.0.2 keeper.test\n");
      InetAddress[] first = InetAddress.getAllByName("keeper.test");
      Files.writeString(hosts, "127.0.0.3 keeper.test\n");
      while (Arrays.equals(InetAddress.getAllByName("keeper.test"), first)) {
        Thread.sleep(Duration.ofMillis(100));
      }
    }
  }

  @Test
  @Tag("slow")
  void changedDnsRecordIsSeenSoonerThanDefaultJvmCacheExpiry(@TempDir Path directory) throws Exception {
    Process lookup = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-Djdk.net.hosts.file=" + directory.resolve("hosts"), "-cp", System.getProperty("java.class.path"),
        Lookup.class.getName()).redirectErrorStream(true).start();
    try {
      assertThat(lookup.waitFor(25, TimeUnit.SECONDS)).isTrue();
      assertThat(lookup.exitValue()).isZero();
    } finally {
      lookup.destroyForcibly();
    }
  }
}
