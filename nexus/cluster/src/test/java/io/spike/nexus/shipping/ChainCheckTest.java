package io.spike.nexus.shipping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.nexus.backup.TestChain;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChainCheckTest {

  @Test
  void incrementThatStaysUnreadableBreaksTheChain(@TempDir Path directory) throws Exception {
    try (TestChain chain = new TestChain(directory);
        ServerSocketChannel socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      // A socket is listed like a file, but not even root can read it.
      socket.bind(UnixDomainSocketAddress.of(directory.resolve("s")));
      Files.move(directory.resolve("s"), chain.increment, StandardCopyOption.REPLACE_EXISTING);
      ChainProgress progress = new ChainProgress();
      ChainCheck check = new ChainCheck(chain.store.log(), progress, () -> 1, Duration.ofDays(1));

      for (int i = 0; i < 2; i++) {
        assertThatThrownBy(() -> check.check(chain.catalog, Optional.of(chain.base), 1))
            .isInstanceOf(IOException.class);
      }
      check.check(chain.catalog, Optional.of(chain.base), 1);

      assertThat(progress.state().gap()).contains("an unreadable increment");
      assertThat(progress.state().brokenBackup()).isEqualTo(chain.base.file());
      assertThat(progress.state().chained()).isEqualTo(chain.base.position().sequence());
    }
  }
}
