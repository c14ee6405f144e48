package io.spike.nexus.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.store.history.SegmentArchive;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class TimeLimitedArchiveTest {

  private final Semaphore responses = new Semaphore(0);
  private final SegmentArchive archive = new TimeLimitedArchive(new SegmentArchive() {
    @Override
    public void put(String name, byte[] content) {}

    @Override
    public byte[] get(String name) {
      responses.acquireUninterruptibly();
      return new byte[]{1};
    }

    @Override
    public void delete(String name) {}
  }, Duration.ofMillis(50));

  @Test
  void hungArchiveCostsOneTimeout() throws IOException {
    assertThatThrownBy(() -> archive.get("a")).hasMessageContaining("no response within");
    assertThatThrownBy(() -> archive.get("b")).hasMessageContaining("earlier requests");
    responses.release(2);
    archive.put("c", new byte[]{1});
    assertThat(archive.get("c")).containsExactly(1);
  }
}
