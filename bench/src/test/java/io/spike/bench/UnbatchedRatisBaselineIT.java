package io.spike.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.bench.alone.UnbatchedRatis;
import io.spike.identity.dev.HeldPorts;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("packaging")
class UnbatchedRatisBaselineIT {

  @Test
  void writesAreAcknowledged(@TempDir Path directory) throws Exception {
    try (HeldPorts ports = new HeldPorts(); UnbatchedRatis ratis = UnbatchedRatis.start(directory, ports.next(3))) {
      for (int i = 0; i < 20; i++) {
        assertThat(ratis.write(new byte[256])).isTrue();
      }
    }
  }
}
