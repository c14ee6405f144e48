package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.wire.RecoveryText;
import io.spike.store.EventStore;
import io.spike.store.backup.BackupFile;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.Payload;
import io.spike.store.crypto.RootKey;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.crypto.WrappedKey;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Keeps a copy of every backup and increment that appears at a target, and decrypts what an old root key leads to. */
final class Eavesdropper implements AutoCloseable {

  private final Path target;
  private final Path copies;
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

  Eavesdropper(Path target, Path copies) throws IOException {
    this.target = target;
    this.copies = copies;
    Files.createDirectories(copies.resolve("increments"));
    var _ = timer.scheduleWithFixedDelay(this::copyNewFiles, 0, 20, TimeUnit.MILLISECONDS);
  }

  synchronized void copyNewFiles() {
    for (String folder : List.of("", "increments")) {
      for (String name : list(target.resolve(folder), ".*\\.(backup|increment)")) {
        try {
          Files.copy(target.resolve(folder).resolve(name), copies.resolve(folder).resolve(name));
        } catch (FileAlreadyExistsException | NoSuchFileException _) {
          // It was copied before, or retention has just deleted it.
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      }
    }
  }

  private static List<String> list(Path directory, String pattern) {
    return List
        .of(Objects.requireNonNullElse(directory.toFile().list((_, name) -> name.matches(pattern)), new String[0]));
  }

  /**
   * The values in {@code backup} that any key decrypts to which the first root key leads, in that file or any copy.
   *
   * @param shard of a cluster with one Keeper, and so the root key itself
   */
  List<String> decryptValues(Path shard, Path backup) throws IOException {
    copyNewFiles();
    try (EventStore store = load(backup)) {
      List<WrappedKey> wrapped = new ArrayList<>(wrappedKeys(store));
      for (String name : list(copies, ".*\\.backup")) {
        try (EventStore copy = load(copies.resolve(name))) {
          wrapped.addAll(wrappedKeys(copy));
        }
      }
      List<String> values = new ArrayList<>();
      followRootKey(SecretBytes.copyOf(Objects.requireNonNull(RecoveryText.parse(Files.readAllBytes(shard)).shard())),
          1,
          wrapped, store, values);
      return values;
    } catch (DecryptionException e) {
      throw new IOException(e);
    }
  }

  private static void followRootKey(SecretBytes key, int epoch, List<WrappedKey> wrapped, EventStore store,
      List<String> values) throws DecryptionException {
    byte[] clusterId = store.state().requireCluster().clusterId();
    try (RootKey root = new RootKey(key, clusterId, epoch)) {
      for (WrappedKey each : wrapped.stream().filter(candidate -> candidate.rootEpoch() == epoch).toList()) {
        if (each.type() == WrappedKey.Type.ROOT && each.keyEpoch() > epoch) {
          followRootKey(root.unwrap(each), each.keyEpoch(), wrapped, store, values);
        } else if (each.type() == WrappedKey.Type.TENANT) {
          try (SecretBytes tenantKey = root.unwrap(each); var keys = TenantKeys.EpochKeys.of(clusterId, tenantKey)) {
            decryptAll(keys.data(), store, values);
          }
        }
      }
    }
  }

  private static void decryptAll(SecretBytes key, EventStore store, List<String> values) {
    for (long sequence = 1; sequence <= store.state().sequence(); sequence++) {
      Header header = store.log().requireEntry(sequence).header();
      store.log().payload(sequence, PayloadType.VALUE).ifPresent(stored -> {
        try {
          values.add(new String(Payload.decrypt(key,
              new Payload.Context(store.state().requireCluster().clusterId(), header.tenant(), header.stream(),
                  header.kind(), PayloadType.VALUE, header.request(), header.ordinal()),
              header.payload(PayloadType.VALUE).orElseThrow().commitment(), stored), UTF_8));
        } catch (DecryptionException _) {
          // Another key has encrypted it.
        }
      });
    }
  }

  private EventStore load(Path backup) throws IOException {
    EventStore store = EventStore.open(copies.resolveSibling("store-" + UUID.randomUUID()));
    try (InputStream in = Files.newInputStream(backup)) {
      BackupFile.read(in, (_, chunk) -> store.log().load(chunk));
    }
    return store;
  }

  private static List<WrappedKey> wrappedKeys(EventStore store) throws DecryptionException {
    Map<Long, byte[]> rows = new HashMap<>();
    store.log().scanWrappedKeys((sequence, stored) -> rows.put(sequence, stored) == null);
    List<WrappedKey> keys = new ArrayList<>();
    for (var row : rows.entrySet()) {
      keys.addAll(WrappedKey.decode(Payload.readUnencrypted(PayloadType.KEYS,
          store.log().requireEntry(row.getKey()).header().payload(PayloadType.KEYS).orElseThrow().commitment(),
          row.getValue())));
    }
    return keys;
  }

  @Override
  public void close() {
    timer.close();
  }
}
