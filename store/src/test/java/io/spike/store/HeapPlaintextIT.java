package io.spike.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.spike.store.crypto.Crypto;
import io.spike.store.proposal.Mutation;
import io.spike.store.secret.SecretCommand;
import io.spike.store.testing.StoreFixture;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Callers wipe their own arrays. The store must leave no other copy on the heap, even as garbage. */
@Tag("faults")
class HeapPlaintextIT {

  private static final int MARKER_LENGTH = 16;
  /** The test keeps the marker masked, so that its own copy does not match the search. */
  private static final byte MASK = 0x55;

  @TempDir
  private Path directory = Path.of("");

  @ParameterizedTest
  @ValueSource(ints = {MARKER_LENGTH, 5000})
  void writingAndReadingSecretLeavesNoPlaintextOnHeap(int length) throws IOException {
    byte[] masked = new byte[MARKER_LENGTH];
    RandomGenerator.getDefault().nextBytes(masked);
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("store"))) {
      byte[] value = value(masked, length);
      f.accept(f.encrypt(0, Mutation.of("a", new SecretCommand.WriteSecret(OptionalLong.empty(), 10), value)));
      Crypto.wipe(value);
      for (int i = 0; i < 3; i++) {
        byte[] read = f.store.secrets().find(0, "a").flatMap(secret -> secret.live(0))
            .flatMap(SecretValueAccess.of(f.store)::value)
            .orElseThrow();
        assertThat(read).hasSize(length);
        Crypto.wipe(read);
      }
      assertThat(countInHeapDump(masked)).isZero();
    }
  }

  @Test
  void heapDumpSearchFindsDeliberatelyRetainedPlaintext() throws IOException {
    byte[] masked = new byte[MARKER_LENGTH];
    RandomGenerator.getDefault().nextBytes(masked);
    List<byte[]> left = List.of(value(masked, MARKER_LENGTH), value(masked, 5000));
    assertThat(countInHeapDump(masked)).isEqualTo(left.size());
  }

  /** Puts the marker at the end, so that it lands in the last block of any block-wise operation. */
  private static byte[] value(byte[] masked, int length) {
    byte[] value = new byte[length];
    for (int i = 0; i < MARKER_LENGTH; i++) {
      value[length - MARKER_LENGTH + i] = (byte) (masked[i] ^ MASK);
    }
    return value;
  }

  private int countInHeapDump(byte[] masked) throws IOException {
    Path dump = directory.resolve("heap.hprof");
    ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class).dumpHeap(dump.toString(), false);
    int found = 0;
    try (InputStream in = new BufferedInputStream(Files.newInputStream(dump), 1 << 20)) {
      int matched = 0;
      for (int next = in.read(); next >= 0; next = in.read()) {
        // A random marker is very unlikely to overlap itself.
        boolean matches = (byte) (next ^ MASK) == masked[matched];
        matched = matches ? matched + 1 : (byte) (next ^ MASK) == masked[0] ? 1 : 0;
        if (matched == MARKER_LENGTH) {
          found++;
          matched = 0;
        }
      }
    }
    Files.delete(dump);
    return found;
  }
}
