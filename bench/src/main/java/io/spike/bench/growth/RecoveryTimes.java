package io.spike.bench.growth;

import io.spike.bench.alone.InProcessStore;
import io.spike.store.EventStore;
import io.spike.store.index.AuditIndex;
import io.spike.store.projection.Projections;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Times the store's share of the operations whose cost could follow its history. Not thread-safe. */
final class RecoveryTimes {

  enum Operation {
    /** Copies a snapshot's files, installs them in an empty store, unseals it and builds the index. */
    CATCH_UP("catch-up"),
    /** Opens the store and the index, and unseals. */
    RESTART("restart"), BACKUP("backup"), INDEX_REBUILD("index rebuild");

    final String label;

    Operation(String label) {
      this.label = label;
    }
  }

  private final Path snapshot;
  private final Map<Operation, List<Double>> millis = new EnumMap<>(Operation.class);
  private long backupBytes;

  RecoveryTimes(Path snapshot) {
    this.snapshot = snapshot;
  }

  /** Times each operation once, in an empty directory. */
  void measure(Path directory) throws IOException, InterruptedException {
    long start = System.nanoTime();
    try (EventStore store = EventStore.open(directory.resolve("store"))) {
      store.replica().replaceWith(transferSnapshot(directory.resolve("received")));
      serve(store, directory.resolve("audit"), Operation.CATCH_UP, start);
    }
    start = System.nanoTime();
    try (EventStore store = EventStore.open(directory.resolve("store"))) {
      serve(store, directory.resolve("audit"), Operation.RESTART, start);
      backUp(store, directory.resolve("backup"));
    }
    try (EventStore store = EventStore.open(directory.resolve("store"))) {
      serve(store, directory.resolve("empty-audit"), Operation.INDEX_REBUILD, System.nanoTime());
    }
  }

  private Path transferSnapshot(Path target) throws IOException {
    Files.createDirectory(target);
    try (DirectoryStream<Path> files = Files.newDirectoryStream(snapshot)) {
      for (Path file : files) {
        try (FileChannel copy = FileChannel.open(Files.copy(file, target.resolve(file.getFileName())))) {
          copy.force(true);
        }
      }
    }
    return target;
  }

  /** The operation ends when the store can serve audit queries. */
  private void serve(EventStore store, Path indexDirectory, Operation operation, long start)
      throws IOException, InterruptedException {
    if (!store.sealManager().unseal(InProcessStore.rootKey())) {
      throw new IllegalStateException("cannot unseal the store with its own root key");
    }
    try (AuditIndex index = store.auditIndex(indexDirectory); Projections projections = store.projections()) {
      projections.add(index);
      AcceleratedNode.awaitIndex(store, index);
      record(operation, start);
    }
  }

  private void backUp(EventStore store, Path file) throws IOException, InterruptedException {
    long start = System.nanoTime();
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
      store.backups().write(out);
    }
    record(Operation.BACKUP, start);
    backupBytes = Files.size(file);
  }

  private void record(Operation operation, long start) {
    millis.computeIfAbsent(operation, _ -> new ArrayList<>()).add((System.nanoTime() - start) / 1e6);
  }

  double medianMillis(Operation operation) {
    List<Double> sorted = millis.getOrDefault(operation, List.of()).stream().sorted().toList();
    return sorted.get(sorted.size() / 2);
  }

  long backupBytes() {
    return backupBytes;
  }
}
