package io.spike.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.spike.api.Headers;
import io.spike.client.FakeNode.Reply;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.identity.dev.DevAuthority;
import io.spike.identity.dns.HostAddresses;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SNIHostName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Timeout(200)
class ClientDnsOutageTest {

  /** Runs in a JVM that reads a hosts file for every lookup. */
  public static final class Scenario {

    private Scenario() {}

    public static void main(String[] arguments) throws Exception {
      DevAuthority authority = DevAuthority.create("spike.ist", Duration.ofHours(1));
      try (FakeNode follower = FakeNode.start(authority, unused -> Reply.ok("{}"));
          FakeNode leader = FakeNode.start(authority,
              unused -> Reply.ok("{}").with(Headers.MEMBERS, "https://follower.test:" + follower.address().getPort()));
          SvidSource source = authority.svidSource(SpiffeId.parse("spiffe://spike.ist/app"));
          SpikeClient client = SpikeClient.open(ClientSettings
              .of(List.of("https://leader.test:" + leader.address().getPort()), source, FakeNode.NEXUS::equals)
              .withDeadline(Duration.ofMinutes(1)))) {
        client.list();
        while (catchThrowable(() -> HostAddresses.SYSTEM.lastKnown("follower.test")) != null) {
          LockSupport.parkNanos(1_000_000);
        }
        // Opening a pipe blocks until it has a writer.
        Path hosts = Path.of(System.getProperty("jdk.net.hosts.file"));
        Path pipe = hosts.resolveSibling("pipe");
        new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor();
        Files.move(pipe, hosts, StandardCopyOption.ATOMIC_MOVE);
        leader.script(unused -> Reply.hangUp());

        assertThat(client.list()).isEmpty();

        assertThat(leader.serverNames).containsExactly(new SNIHostName("leader.test"));
        assertThat(follower.serverNames).containsExactly(new SNIHostName("follower.test"));
      }
    }
  }

  @Test
  void clientFailsOverToUnusedMemberWhileLookupsHang(@TempDir Path directory) throws Exception {
    Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost leader.test follower.test\n");
    Path output = directory.resolve("output");
    Process scenario = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:TieredStopAtLevel=1", "-Djdk.net.hosts.file=" + hosts, "-Dsun.net.inetaddr.ttl=0", "-cp",
        System.getProperty("java.class.path"), Scenario.class.getName()).redirectErrorStream(true)
        .redirectOutput(output.toFile()).start();
    try {
      assertThat(scenario.waitFor(3, TimeUnit.MINUTES)).as("the call returns").isTrue();
      assertThat(scenario.exitValue()).as(Files.readString(output)).isZero();
    } finally {
      scenario.destroyForcibly();
    }
  }
}
