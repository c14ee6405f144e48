package io.spike.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.codec.ProposalReader;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.Payload;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.ShareCommitments;
import io.spike.store.crypto.TenantHeldKey;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.entry.PayloadInfo;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.Subject;
import io.spike.store.log.EventLogReplay;
import io.spike.store.metadata.MetadataCommand;
import io.spike.store.metadata.RecordKind;
import io.spike.store.metadata.StoredSecretId;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Proposal;
import io.spike.store.proto.Descriptor;
import io.spike.store.secret.PruneDecider;
import io.spike.store.secret.SecretCommand;
import io.spike.store.secret.SecretEvent;
import io.spike.store.testing.StoreFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A scan of the log finds and prunes values that have been unreadable for the history retention period. */
class PrunableValuesTest {

  private static final long DAY = 24L * 60 * 60 * 1_000_000_000;

  @TempDir
  Path directory;

  @Test
  void prunesOnlyValuesDeletedOrEvictedLongerThanRetention() throws IOException {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      int pepsi = f.createTenant("pepsi");
      long dropped = put(f, pepsi, "db");
      long hidden = put(f, pepsi, "db");
      long undeleted = put(f, pepsi, "db");
      long live = LongStream.range(0, 8).map(_ -> put(f, pepsi, "db")).max().orElseThrow();
      long other = put(f, 0, "db");
      long deletedAgain = put(f, 0, "db");
      f.accept(f.encrypt(pepsi, Mutation.of("db", new SecretCommand.DeleteVersions(List.of(2L, 3L)))));
      f.accept(f.encrypt(0, Mutation.of("db", new SecretCommand.DeleteVersions(List.of(1L, 2L)))));
      f.clock += DAY;
      f.accept(f.encrypt(pepsi, Mutation.of("db", new SecretCommand.UndeleteVersions(List.of(3L)))));
      f.accept(f.encrypt(0, Mutation.of("db", new SecretCommand.DeleteVersions(List.of(2L)))));
      f.clock += PruneDecider.HISTORY_PERIOD_NANOS - DAY;
      long recent = put(f, 0, "db");
      long then = f.store.state().sequence();
      f.prune();
      assertThat(withValue(f, dropped, hidden, other)).isEmpty();
      assertThat(withValue(f, undeleted, live, deletedAgain, recent)).containsExactly(undeleted, live, deletedAgain,
          recent);
      assertThat(f.store.log().entry(then + 1).orElseThrow().event())
          .isEqualTo(new SecretEvent.SecretPruned(List.of(1L), List.of(other)));
      assertThat(f.store.log().entry(then + 2).orElseThrow().event())
          .isEqualTo(new SecretEvent.SecretPruned(List.of(2L), List.of(dropped, hidden)));
      long end = f.store.state().sequence();
      assertThat(end).isEqualTo(then + 2);
      f.prune();
      assertThat(f.store.state().sequence()).as("nothing is left to prune").isEqualTo(end);
      assertThat(EventLogReplay.replay(f.store.log(), end, directory.resolve("replay")).root())
          .isEqualTo(f.store.state().root());
    }
  }

  @Test
  void pointInTimeReadOfPrunedVersionHasNoValue() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      long then = put(f, 0, "db");
      f.accept(f.encrypt(0, Mutation.of("db", new SecretCommand.DeleteVersions(List.of(1L)))));
      f.clock += PruneDecider.HISTORY_PERIOD_NANOS;
      put(f, 0, "other");
      assertThat(f.store.history().asOf(then).version(0, "db", 0).flatMap(SecretValueAccess.of(f.store)::value))
          .isPresent();
      f.prune();
      assertThat(f.store.history().asOf(then).version(0, "db", 0)).as("the version was readable at that position")
          .isPresent();
      assertThat(f.store.history().asOf(then).version(0, "db", 0).flatMap(SecretValueAccess.of(f.store)::value))
          .isEmpty();
    }
  }

  @Test
  void batchedLogScanFindsEachPrunableValueExactlyOnce() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      List<Long> dropped = new ArrayList<>();
      for (int i = 0; i < 1200; i++) {
        dropped.add(put(f, 0, "db"));
      }
      dropped.subList(dropped.size() - 10, dropped.size()).clear();
      f.clock += PruneDecider.HISTORY_PERIOD_NANOS;
      put(f, 0, "other");
      long end = f.store.prunableValues().newestPrunableSequence(f.store.state());
      assertThat(end).isEqualTo(f.store.state().sequence() - 1);
      List<Long> found = new ArrayList<>();
      int steps = 0;
      for (long at = 0; at < end; steps++) {
        PrunableValues.ScanResult step = f.store.prunableValues().scan(at, end, 500);
        step.mutations().values().forEach(
            mutations -> mutations
                .forEach(mutation -> found.addAll(((SecretCommand.PruneVersions) mutation.command()).entries())));
        at = step.upTo();
      }
      assertThat(steps).isEqualTo(3);
      assertThat(found).isEqualTo(dropped);
    }
  }

  @Test
  void tenantIsSkippedUntilItSuppliesItsKey() {
    try (StoreFixture f = atNewestLevel(); SecretBytes key = Crypto.randomKey()) {
      int pepsi = f.createTenant("pepsi");
      f.accept(secretIds(f, pepsi, "web"));
      long replacement = f.accept(secretIds(f, pepsi, "web")).sequence();
      f.accept(f.encrypt(0, TenantHeldKeyManager.of(f.store).switchToTenantHeldKey(pepsi, "pepsi",
          ShareCommitments.of(f.store.state().requireCluster().clusterId(), TenantHeldKey.EPOCH, 1, List.of(key)),
          key)));
      f.store.sealManager().seal();
      f.unseal(f.store);

      PrunableValues.ScanResult withoutKey = scanAfterHistoryPeriod(f);
      assertThat(withoutKey.skippedTenants()).containsExactly(pepsi);
      assertThat(withoutKey.replacingEntries()).isEmpty();

      assertThat(TenantHeldKeyManager.of(f.store).supplyKey(pepsi, key)).isTrue();
      PrunableValues.ScanResult withKey = scanAfterHistoryPeriod(f);
      assertThat(withKey.skippedTenants()).isEmpty();
      assertThat(withKey.replacingEntries()).containsExactly(replacement);
    }
  }

  @Test
  void repeatedScanOmitsPrunedValues() {
    try (StoreFixture f = atNewestLevel()) {
      LongStream.range(0, 11).forEach(_ -> put(f, 0, "db"));
      assertThat(scanAfterHistoryPeriod(f).mutations()).containsOnlyKeys(0);
      f.prune();
      assertThat(scanAfterHistoryPeriod(f).mutations()).isEmpty();
    }
  }

  @Test
  void faultyEntriesDoNotBlockOtherErasures() {
    try (StoreFixture f = atNewestLevel(); SecretBytes wrongKey = Crypto.randomKey()) {
      TenantKeys keys = SealManager.requireKeys(f.store.sealManager().requireUnsealed(), 0);
      long live = put(f, 0, "live");
      long undecryptable = applyWithDescriptor(f, f.encrypt(0, StoreFixture.write("a", "{}")), "a", wrongKey);
      long misnamed = applyWithDescriptor(f, f.encrypt(0, StoreFixture.write("b", "{}")), "live",
          keys.payloadKey(Subject.SECRET));
      long intact = put(f, 0, "c");
      for (String path : List.of("a", "b", "c")) {
        f.accept(f.encrypt(0, Mutation.of(path, new SecretCommand.DeleteVersions(List.of(1L)))));
      }
      f.accept(secretIds(f, 0, "faulty"));
      applyWithDescriptor(f, secretIds(f, 0, "faulty"), "faulty", wrongKey);
      f.accept(secretIds(f, 0, "intact"));
      long replacement = f.accept(secretIds(f, 0, "intact")).sequence();

      assertThat(scanAfterHistoryPeriod(f).replacingEntries()).containsExactly(replacement);
      f.prune();
      assertThat(withValue(f, live, undecryptable, misnamed, intact)).containsExactly(live, undecryptable, misnamed);
    }
  }

  private StoreFixture atNewestLevel() {
    StoreFixture f = StoreFixture.initialized(directory.resolve("a"));
    while (f.store.state().requireCluster().featureLevel() < FeatureLevel.NEWEST) {
      f.accept(f.store.controlProposals().raiseFeatureLevel(StoreFixture.ALICE));
    }
    return f;
  }

  private static PrunableValues.ScanResult scanAfterHistoryPeriod(StoreFixture f) {
    f.clock += PruneDecider.HISTORY_PERIOD_NANOS;
    put(f, 0, "other");
    return f.store.prunableValues().scan(0, f.store.prunableValues().newestPrunableSequence(f.store.state()), 1000);
  }

  /** A proposal that writes a kind of record whose replaced content is erased. */
  private static byte[] secretIds(StoreFixture f, int tenant, String role) {
    String name = RecordKind.SECRET_IDS.name(StoredSecretId.bucketKey("approle", role, 1, 0));
    return f.encrypt(tenant,
        Mutation.of(name, new MetadataCommand.WriteMetadata(f.store.metadata().sequence(tenant, name)), new byte[]{1}));
  }

  /** Applies a proposal as a faulty node could send it: with this path in its descriptor, encrypted with this key. */
  private static long applyWithDescriptor(StoreFixture f, byte[] encoded, String path, SecretBytes key) {
    Proposal proposal = ProposalReader.decode(ByteString.copyFrom(encoded)).orElseThrow();
    Proposal.EncryptedCommand command = proposal.commands().getFirst();
    Payload descriptor = Payload.encrypt(key, command.keyEpoch(),
        new Payload.Context(f.store.state().requireCluster().clusterId(), proposal.tenant(), command.stream(),
            command.command().kind(), PayloadType.DESCRIPTOR, proposal.request(), 0),
        Descriptor.newBuilder().setPath(path).build().toByteArray());
    List<Proposal.EncryptedPayload> payloads = new ArrayList<>(command.payloads());
    payloads.set(0, new Proposal.EncryptedPayload(
        new PayloadInfo(PayloadType.DESCRIPTOR, descriptor.size(), descriptor.commitment()), descriptor.stored()));
    Proposal.EncryptedCommand faulty = new Proposal.EncryptedCommand(command.command(), command.stream(),
        command.keyEpoch(), command.scopes(), payloads);
    return f.accept(new Proposal(proposal.tenant(), proposal.actor(), proposal.request(), proposal.validUntil(),
        proposal.tenantAuthorization(), proposal.systemAuthorization(), proposal.rootEpoch(), List.of(faulty)).encode())
        .sequence();
  }

  private static long put(StoreFixture f, int tenant, String path) {
    f.put(tenant, path, "{}");
    return f.store.state().sequence();
  }

  private static List<Long> withValue(StoreFixture f, long... entries) {
    return LongStream.of(entries).filter(entry -> f.store.log().hasPayload(entry, PayloadType.VALUE)).boxed().toList();
  }
}
