package io.spike.nexus.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.nexus.backupservice.BackupSpool;
import io.spike.store.EventStore;
import io.spike.store.cluster.ClusterProposals;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.RootKey;
import io.spike.store.log.BatchFrame;
import io.spike.store.log.LogStore;
import io.spike.store.log.Replica.RaftPosition;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Mutation;
import io.spike.store.proto.AppliedBatch;
import io.spike.store.secret.SecretCommand;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** A store with a full backup and one increment in a directory. */
public final class TestChain implements AutoCloseable {

  private static final Caller ADMIN = new Caller("spiffe://spike.ist/spike/pilot/role/superuser", "superuser", "");
  private static final long TIME = 1_800_000_000_000_000_000L;

  public final EventStore store;
  public final BackupCatalog catalog;
  public final BackupName base;
  public final Path increment;
  public final BackupSpool spool;

  public TestChain(Path directory) throws Exception {
    Path target = Files.createDirectory(directory.resolve("target"));
    store = EventStore.open(directory.resolve("store"));
    try (RootKey root = new RootKey(Crypto.randomKey(), Crypto.random(16), 1)) {
      apply(ClusterProposals.initialize(root, 2, List.of(Crypto.random(32), Crypto.random(32)), Crypto.random(32),
          FeatureLevel.FIRST, ADMIN));
      assertThat(store.sealManager().unseal(root.key().duplicate())).isTrue();
    }
    apply(store.controlProposals().recordShardsDistributed(ADMIN, 1));
    catalog = BackupCatalog.of(new DirectoryTarget(target), store.log(), 2).orElseThrow();
    spool = BackupSpool.open(directory.resolve("spool"), store, 0);
    base = backUp();
    List<AppliedBatch> batches = new ArrayList<>();
    store.log().addApplyListener(new LogStore.ApplyListener() {
      @Override
      public void onBatchApplied(Supplier<AppliedBatch> batch) {
        batches.add(batch.get());
      }
    });
    apply(store.requestProposals().encrypt(0, ADMIN, "put", TIME + 1_000_000, store.state(),
        List.of(Mutation.of("db", new SecretCommand.WriteSecret(OptionalLong.empty(), 10), "{}".getBytes(UTF_8)))));
    String name = catalog.increments().nameOf(base.position().sequence() + 1, batches.getLast().getLast(),
        Instant.EPOCH);
    catalog.increments().upload(name, store.backups().writeIncrement(name, batches));
    increment = target.resolve(name);
  }

  private void apply(byte[] proposal) throws IOException {
    store.replica().apply(new RaftPosition(1, store.state().sequence()), BatchFrame.encode(TIME, List.of(proposal)));
  }

  public BackupName backUp() throws Exception {
    try (BackupSpool.SpooledBackup spooled = spool.create()) {
      return catalog.add(Instant.EPOCH, spooled.backup().position(), spooled.file(), InputStream::close);
    }
  }

  @Override
  public void close() {
    store.close();
  }
}
