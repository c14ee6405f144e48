package io.spike.bench.replay;

import io.spike.bench.alone.InProcessStore;
import io.spike.store.log.BatchFrame;
import io.spike.store.proposal.Mutation;
import io.spike.store.secret.SecretCommand;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/**
 * The input of {@code bench.sh replay}: Raft entries in a file, as a leader would have batched them: a cluster's
 * first entries, then secrets with one version each.
 */
final class SyntheticRaftLog {

  /** Simulates 500 secrets per second, so that the deduplication window fills and drains realistically. */
  private static final long BATCH_INTERVAL_NANOS = 64_000_000;
  private static final int BATCH_SIZE = 32;
  /** Secret {@code i} is in tenant {@code i % TENANTS}. */
  static final int TENANTS = 16;
  private static final int CLUSTER_FOLDERS = 100;

  private SyntheticRaftLog() {}

  /** Receives one Raft entry. */
  @FunctionalInterface
  interface BatchConsumer {
    void accept(byte[] batch) throws IOException;
  }

  /** Writes the log; {@code scratch} is left for the caller to delete. */
  static void write(Path file, Path scratch, int secrets, int valueBytes) throws IOException {
    try (DataOutputStream out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)));
        InProcessStore store = InProcessStore.create(scratch, TENANTS)) {
      Writer writer = new Writer(store, out);
      for (byte[] entry : store.initialEntries()) {
        writer.write(entry);
      }
      writer.writeSecrets("r", secrets, valueBytes);
      writer.writeSecrets("again", rewrittenCount(secrets), valueBytes);
    }
  }

  /** Reads the log from the start. */
  static void read(Path file, BatchConsumer consumer) throws IOException {
    try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file), 1 << 20))) {
      while (true) {
        byte[] batch;
        try {
          batch = new byte[in.readInt()];
        } catch (EOFException _) {
          return;
        }
        in.readFully(batch);
        consumer.accept(batch);
      }
    }
  }

  /** The path of secret {@code i} inside its tenant. */
  static String path(int i) {
    return "clusters/" + i % CLUSTER_FOLDERS + "/namespaces/app-" + i % 1000 + "/secrets/db-" + i;
  }

  /** The number of leading secrets that are rewritten at the end. */
  static int rewrittenCount(int secrets) {
    return Math.min(500, secrets / 8);
  }

  private static final class Writer {

    private final InProcessStore store;
    private final DataOutputStream out;
    private long clock = InProcessStore.START_NANOS;

    Writer(InProcessStore store, DataOutputStream out) {
      this.store = store;
      this.out = out;
    }

    /** Encrypts on all cores, preserving numeric order. */
    void writeSecrets(String requestIdPrefix, int count, int valueBytes) throws IOException {
      byte[] value = ("{\"v\":\"" + "x".repeat(Math.max(0, valueBytes - 8)) + "\"}").getBytes(
          java.nio.charset.StandardCharsets.US_ASCII);
      int step = BATCH_SIZE * 256;
      for (int first = 0; first < count; first += step) {
        int from = first;
        long at = clock;
        List<byte[]> encrypted = IntStream.range(from, Math.min(count, from + step)).parallel()
            .mapToObj(i -> store.encrypt(i % TENANTS, requestIdPrefix + i,
                at + (i - from) / BATCH_SIZE * BATCH_INTERVAL_NANOS,
                Mutation.of(path(i), new SecretCommand.WriteSecret(OptionalLong.empty(), 10), value)))
            .toList();
        for (int i = 0; i < encrypted.size(); i += BATCH_SIZE) {
          write(BatchFrame.encode(clock,
              new ArrayList<>(encrypted.subList(i, Math.min(encrypted.size(), i + BATCH_SIZE)))));
        }
      }
    }

    private void write(byte[] batch) throws IOException {
      out.writeInt(batch.length);
      out.write(batch);
      clock += BATCH_INTERVAL_NANOS;
    }
  }
}
