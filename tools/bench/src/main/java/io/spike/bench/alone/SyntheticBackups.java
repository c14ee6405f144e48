package io.spike.bench.alone;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.spike.nexus.backup.BackupCatalog;
import io.spike.nexus.backup.BackupTarget;
import io.spike.nexus.backup.Increments;
import io.spike.store.backup.Backup;
import io.spike.store.backup.BackupFile;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.log.BatchFrame;
import io.spike.store.log.LogStore;
import io.spike.store.proposal.Mutation;
import io.spike.store.proto.AppliedBatch;
import io.spike.store.secret.SecretCommand;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/** Writes what a cluster with continuous backup ships in a day, without taking a day. Not thread-safe. */
public final class SyntheticBackups implements AutoCloseable {
  private static final Duration PERIOD = Duration.ofDays(1);
  private static final int PARALLEL_UPLOADS = 16;
  private static final int MAX_VERSIONS = 10;

  private final Path directory;
  private final Map<String, String> environment;
  private final InProcessStore node;
  private final int secrets;
  private final byte[] value;
  private final List<AppliedBatch> unshipped = new ArrayList<>();
  private long clock = InProcessStore.START_NANOS;
  private int writes;

  /**
   * Creates a store with this many secrets.
   *
   * @param directory the caller deletes it
   * @param environment the settings for buckets, as the CLI reads them
   */
  public SyntheticBackups(Path directory, Map<String, String> environment, int secrets, int valueBytes)
      throws IOException {
    this.directory = directory;
    this.environment = environment;
    this.secrets = secrets;
    this.value = ("{\"value\":\"" + "v".repeat(valueBytes) + "\"}").getBytes(US_ASCII);
    this.node = InProcessStore.create(directory.resolve("store"), 1);
    while (node.store().state().requireCluster().featureLevel() < FeatureLevel.NEWEST) {
      apply(node.store().controlProposals().raiseFeatureLevel(InProcessStore.CALLER));
    }
    while (writes < secrets) {
      writeSecret();
    }
    node.store().log().addApplyListener(new LogStore.ApplyListener() {
      @Override
      public void onBatchApplied(Supplier<AppliedBatch> batch) {
        unshipped.add(batch.get());
      }
    });
  }

  public boolean isReachable(String target) {
    try {
      catalog(target).increments().requireReachable();
      return true;
    } catch (IOException _) {
      return false;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Returns the backup's log position. */
  public String uploadFullBackup(String target) throws IOException, InterruptedException {
    Path file = directory.resolve("full.backup");
    Backup backup;
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
      backup = node.store().backups().write(out);
    }
    catalog(target).add(now(), backup.position(), file, copy -> BackupFile.read(copy, (_, _) -> {}));
    return backup.position().toString();
  }

  /** Each increment has a new version of one secret. */
  public void uploadIncrements(String target, int count) throws IOException, InterruptedException {
    Increments increments = catalog(target).increments();
    Deque<Future<String>> uploads = new ArrayDeque<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 1; i <= count; i++) {
        clock += PERIOD.toNanos() / count;
        writeSecret();
        String name = increments.nameOf(unshipped.getFirst().getAfter() + 1, unshipped.getLast().getLast(), now());
        byte[] object = node.store().backups().writeIncrement(name, unshipped);
        unshipped.clear();
        uploads.add(threads.submit(() -> {
          increments.upload(name, object);
          return name;
        }));
        while (uploads.size() > (i < count ? PARALLEL_UPLOADS : 0)) {
          uploads.remove().get();
        }
      }
    } catch (ExecutionException e) {
      throw new IOException(e.getCause());
    }
  }

  private void writeSecret() throws IOException {
    apply(node.encrypt(0, "write-" + writes, clock, Mutation.of("apps/" + writes % secrets,
        new SecretCommand.WriteSecret(OptionalLong.empty(), MAX_VERSIONS), value)));
    writes++;
  }

  private void apply(byte[] proposal) throws IOException {
    node.applyOrThrow(BatchFrame.encode(clock, List.of(proposal)));
  }

  private Instant now() {
    return Instant.ofEpochSecond(0, clock);
  }

  private BackupCatalog catalog(String target) {
    return BackupCatalog.of(BackupTarget.at(target, name -> environment.getOrDefault(name, "")), node.store().log(), 1)
        .orElseThrow();
  }

  @Override
  public void close() {
    node.close();
  }
}
