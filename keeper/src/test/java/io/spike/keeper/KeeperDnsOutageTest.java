package io.spike.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.KeeperState;
import io.spike.testkit.HangingDns;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Timeout(200)
class KeeperDnsOutageTest {

  static final class Scenario {

    private Scenario() {}

    static void main() throws Exception {
      try (KeeperFixture fixture = new KeeperFixture()) {
        List<URI> keepers = List.of(URI.create("https://" + HangingDns.HOST + ":" + fixture.keeper().port()));
        KeeperClient client = fixture.client(fixture.nexus(), keepers);
        assertThat(client.fetchStates()).containsExactly(KeeperState.EMPTY);

        HangingDns.hang();

        assertThat(client.fetchStates()).containsExactly(KeeperState.EMPTY);
        assertThat(fixture.client(fixture.nexus(), keepers).fetchStates()).as("on a new connection")
            .containsExactly(KeeperState.EMPTY);
      }
    }
  }

  @Test
  void keeperStaysReachableWhileLookupsHang(@TempDir Path directory) throws Exception {
    HangingDns.run(Scenario.class, directory);
  }
}
