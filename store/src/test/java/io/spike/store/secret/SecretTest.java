package io.spike.store.secret;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.secret.Secret.Version;
import java.util.AbstractList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SecretTest {

  /** This runs on the apply path, and a secret may have ten thousand versions. */
  @Test
  void findingUndestroyedVersionsScansVersionListOnce() {
    int many = 1000;
    AtomicInteger lookups = new AtomicInteger();
    List<Version> versions = new AbstractList<>() {
      @Override
      public Version get(int index) {
        lookups.incrementAndGet();
        return new Version(index + 1, index + 1, 1, 0, index == 0 ? 1 : 0);
      }

      @Override
      public int size() {
        return many;
      }
    };
    Secret secret = new Secret(1, many, 1, many, many, 1, 1, 1, many, versions);
    assertThat(secret.withValues(LongStream.rangeClosed(1, many + 1).boxed().toList())).hasSize(many - 1);
    assertThat(lookups).hasValue(many);
  }
}
