package io.spike.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NamespaceRecoveryTest {

  @Test
  void retriesOnceEachTimeNamespaceBecomesWritable() {
    Set<String> writable = new HashSet<>();
    List<String> retried = new ArrayList<>();
    try (NamespaceRecovery recovery = new NamespaceRecovery(() -> Set.of("web"), writable::contains, retried::add)) {
      for (int outages = 0; outages < 2; outages++) {
        writable.clear();
        recovery.check();
        assertThat(retried).hasSize(outages);
        writable.add("web");
        recovery.check();
        recovery.check();
        assertThat(retried).hasSize(outages + 1).containsOnly("web");
      }
    }
  }
}
