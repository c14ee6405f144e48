package io.spike.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.SealedException;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.entry.KeySource;
import io.spike.store.entry.PayloadType;
import io.spike.store.log.BatchFrame;
import io.spike.store.log.LogPosition;
import io.spike.store.log.Replica.RaftPosition;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Refusal;
import io.spike.store.secret.Secret;
import io.spike.store.secret.SecretCommand;
import io.spike.store.tenant.TenantMutation;
import io.spike.store.testing.StoreFixture;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EventStoreTest {

  @TempDir
  Path directory;

  @Test
  void everyWrittenVersionIsReadable() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      assertThat(f.put(0, "db/creds", "{\"user\":\"one\"}")).isEqualTo(1);
      assertThat(f.put(0, "db/creds", "{\"user\":\"two\"}")).isEqualTo(2);
      assertThat(f.value(0, "db/creds", 0)).isEqualTo("{\"user\":\"two\"}");
      assertThat(f.value(0, "db/creds", 1)).isEqualTo("{\"user\":\"one\"}");
      assertThat(f.store.state().position()).isEqualTo(new LogPosition(1, 4));
    }
  }

  @Test
  void samePathIsIsolatedPerTenant() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      int pepsi = f.createTenant("pepsi");
      int cola = f.createTenant("cola");
      f.put(pepsi, "db/creds", "{\"v\":\"pepsi\"}");
      f.put(cola, "db/creds", "{\"v\":\"cola\"}");
      assertThat(f.value(pepsi, "db/creds", 0)).isEqualTo("{\"v\":\"pepsi\"}");
      assertThat(f.value(cola, "db/creds", 0)).isEqualTo("{\"v\":\"cola\"}");
      assertThat(f.store.secrets().paths("", f.store.state())).containsExactly("tenants/cola/db/creds",
          "tenants/pepsi/db/creds");
    }
  }

  @Test
  void tenantNameAndNumberAreUnique() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      byte[] first = f.encrypt(0, new TenantMutation.CreateTenant("pepsi"));
      byte[] sameName = f.encrypt(0, new TenantMutation.CreateTenant("pepsi"));
      byte[] sameNumber = f.encrypt(0, new TenantMutation.CreateTenant("cola"));
      List<Outcome> outcomes = f.apply(first, sameName, sameNumber);
      assertThat(outcomes.get(0)).isInstanceOf(Outcome.Accepted.class);
      assertThat(refusal(outcomes.get(1))).isEqualTo(new Refusal.TenantNameTaken());
      assertThat(refusal(outcomes.get(2))).isEqualTo(new Refusal.TenantNumberTaken());
    }
  }

  @Test
  void writesAreRejectedUntilRootKeyShardsAreDistributed() {
    try (StoreFixture f = StoreFixture.uninitialized(directory.resolve("a"))) {
      f.accept(f.initializeProposal());
      f.unseal(f.store);
      assertThat(refusal(f.apply(f.encrypt(0, StoreFixture.write("a", "{}"))).getFirst()))
          .isEqualTo(new Refusal.NotReady());
      f.accept(f.store.controlProposals().recordShardsDistributed(StoreFixture.ALICE, 1));
      f.accept(f.encrypt(0, StoreFixture.write("a", "{}")));
    }
  }

  @Test
  void secondInitializeIsRejected() {
    try (StoreFixture f = StoreFixture.uninitialized(directory.resolve("a"))) {
      f.accept(f.initializeProposal());
      assertThat(refusal(f.apply(f.initializeProposal()).getFirst())).isEqualTo(new Refusal.AlreadyInitialized());
    }
  }

  @Test
  void failedUnsealWipesRootKey() {
    try (StoreFixture f = StoreFixture.uninitialized(directory.resolve("a"))) {
      SecretBytes key = SecretBytes.copyOf(Crypto.random(32));
      assertThatThrownBy(() -> f.store.sealManager().unseal(key)).isInstanceOf(IllegalStateException.class);
      assertThatThrownBy(key::copy).isInstanceOf(IllegalStateException.class);
    }
  }

  @Test
  void wrongRootKeyDoesNotUnseal() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      f.store.sealManager().seal();
      assertThat(f.store.sealManager().unseal(SecretBytes.copyOf(Crypto.random(32)))).isFalse();
      assertThat(f.store.sealManager().isUnsealed()).isFalse();
      f.unseal(f.store);
      assertThat(f.store.sealManager().isUnsealed()).isTrue();
    }
  }

  @Test
  void resultIsReportedBeforeLocalCommitUnlessPermissionsChange() throws IOException {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      long before = f.store.state().sequence();
      List<Long> notified = new ArrayList<>();
      List<byte[]> put = List.of(f.encrypt(0, StoreFixture.write("db", "{}")));
      f.store.replica().apply(new RaftPosition(2, 100), BatchFrame.encode(f.clock, put),
          _ -> notified.add(f.store.state().sequence()));
      assertThat(notified).containsExactly(before);
      for (byte[] changing : List.of(f.encrypt(0, new TenantMutation.CreateTenant("acme")),
          f.store.controlProposals().seal(StoreFixture.ALICE))) {
        f.store.replica().apply(new RaftPosition(2, f.store.state().raftPosition().index() + 1),
            BatchFrame.encode(f.clock, List.of(changing)), _ -> notified.add(0L));
      }
      assertThat(f.store.state().sequence()).isEqualTo(before + 3);
      assertThat(notified).hasSize(1);
    }
  }

  @Test
  void sealingDuringPathScanThrowsSealedException() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      f.put(0, "db", "{}");
      assertThatThrownBy(() -> f.store.secrets().hasMatchingPath("", _ -> {
        f.store.sealManager().seal();
        return false;
      })).isInstanceOf(SealedException.class);
    }
  }

  @Test
  void operatorSealSurvivesRestartUntilUnsealIsCommitted() throws IOException {
    Path at = directory.resolve("a");
    byte[] root;
    try (StoreFixture f = StoreFixture.initialized(at)) {
      f.put(0, "a", "{\"v\":1}");
      byte[] tooLate = f.encrypt(0, StoreFixture.write("a", "{}"));
      f.accept(f.store.controlProposals().seal(StoreFixture.ALICE));
      assertThat(f.store.sealManager().isUnsealed()).isFalse();
      assertThat(f.store.sealManager().unseal(SecretBytes.copyOf(f.rootKey()))).isFalse();
      assertThat(refusal(f.apply(tooLate).getFirst())).isEqualTo(new Refusal.ClusterSealed());
      root = f.rootKey();
    }
    try (EventStore again = EventStore.open(at)) {
      assertThat(again.sealManager().unseal(SecretBytes.copyOf(root))).isFalse();
      byte[] proposal;
      try (SecretBytes key = SecretBytes.copyOf(root)) {
        proposal = again.controlProposals().unseal(key, StoreFixture.ALICE, KeySource.KEEPERS, "");
      }
      again.replica().apply(new RaftPosition(2, 100), BatchFrame.encode(StoreFixture.START, List.of(proposal)));
      assertThat(again.sealManager().isUnsealed()).isFalse();
      assertThat(again.sealManager().unseal(SecretBytes.copyOf(root))).isTrue();
      assertThat(again.history().descriptor(again.state().sequence()).orElseThrow().actor())
          .isEqualTo(StoreFixture.ALICE.spiffeId());
      assertThat(again.secrets().paths("", again.state())).containsExactly("a");
    }
  }

  @Test
  void sealWinsOverConcurrentUnseal() throws Exception {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      byte[] seal = f.store.controlProposals().seal(StoreFixture.ALICE);
      f.store.sealManager().seal();
      Thread unsealing = Thread.ofPlatform().start(() -> f.store.sealManager().unseal(SecretBytes.copyOf(f.rootKey())));
      f.accept(seal);
      unsealing.join();
      assertThat(f.store.sealManager().isUnsealed()).isFalse();
    }
  }

  /** Ratis needs a common-pool thread for every entry that it sends to a follower. */
  @Test
  void unsealDoesNotUseForkJoinCommonPool() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      f.put(0, "db", "{}");
      long before = ForkJoinPool.commonPool().getStealCount();
      for (int i = 0; i < 100; i++) {
        f.store.sealManager().seal();
        f.unseal(f.store);
      }
      assertThat(ForkJoinPool.commonPool().getStealCount()).isEqualTo(before);
    }
  }

  @Test
  void sealedStoreThrowsInsteadOfReturningEmpty() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      f.put(0, "a", "{}");
      f.store.sealManager().seal();
      assertThatThrownBy(() -> f.store.secrets().find(0, "a")).isInstanceOf(SealedException.class);
      assertThatThrownBy(() -> f.store.secrets().paths("", f.store.state())).isInstanceOf(SealedException.class);
    }
  }

  @Test
  void staleExpectedVersionIsRejected() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      f.put(0, "a", "{}");
      Mutation stale = Mutation.of("a", new SecretCommand.WriteSecret(OptionalLong.of(0), 10),
          "{}".getBytes(StandardCharsets.UTF_8));
      assertThat(refusal(f.apply(f.encrypt(0, stale)).getFirst())).isEqualTo(new Refusal.VersionConflict(1));
    }
  }

  @Test
  void proposalWithSeveralMutationsAppliesAllOrNone() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      LogPosition before = f.store.state().position();
      byte[] mixed = f.encrypt(0, "mixed", StoreFixture.write("a", "{}"),
          Mutation.of("missing", new SecretCommand.DeleteVersions(List.of())));
      assertThat(refusal(f.apply(mixed).getFirst())).isEqualTo(new Refusal.SecretUnknown());
      assertThat(f.store.state().position()).isEqualTo(before);
      assertThat(f.store.secrets().find(0, "a")).isEmpty();

      byte[] both = f.encrypt(0, "both", StoreFixture.write("a", "{}"), StoreFixture.write("a", "{\"k\":\"v\"}"));
      assertThat(f.accept(both).versions()).containsExactly(1L, 2L);
    }
  }

  @Test
  void stateSurvivesReopen() throws IOException {
    Path live = directory.resolve("a");
    byte[] root;
    byte[] stateRoot;
    try (StoreFixture f = StoreFixture.initialized(live)) {
      f.put(f.createTenant("pepsi"), "db", "{\"k\":\"v\"}");
      root = f.rootKey();
      stateRoot = f.store.state().root();
    }
    try (EventStore again = EventStore.open(live)) {
      assertThat(again.state().root()).isEqualTo(stateRoot);
      assertThat(again.sealManager().unseal(SecretBytes.copyOf(root))).isTrue();
      assertThat(again.secrets().paths("", again.state())).containsExactly("tenants/pepsi/db");
      assertThat(again.secrets().find(again.tenants().number("pepsi").orElseThrow(), "db")).isPresent();
    }
  }

  @Test
  void installedSnapshotHasFullState() throws IOException {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"));
        EventStore other = EventStore.open(directory.resolve("b"))) {
      f.put(0, "db", "{\"k\":\"v\"}");
      f.store.replica().copyTo(directory.resolve("copy"));
      other.replica().replaceWith(directory.resolve("copy"));
      assertThat(other.state().root()).isEqualTo(f.store.state().root());
      assertThat(other.replica().appliedPosition()).isEqualTo(f.store.replica().appliedPosition());
      f.unseal(other);
      assertThat(other.secrets().paths("", other.state())).containsExactly("db");
    }
  }

  @Test
  void timestampLookupUsesNewLogAfterSnapshotInstall() throws IOException {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"));
        StoreFixture other = StoreFixture.initialized(directory.resolve("b"))) {
      other.clock += 1000;
      for (int i = 0; i < 5; i++) {
        f.put(0, "db", "{}");
        other.put(0, "db", "{}");
      }
      long[] instants = LongStream.range(StoreFixture.START, other.clock).toArray();
      for (long instant : instants) {
        other.store.history().sequenceAt(instant, other.store.state());
      }
      other.store.sealManager().seal();
      f.store.replica().copyTo(directory.resolve("copy"));
      other.store.replica().replaceWith(directory.resolve("copy"));
      for (long instant : instants) {
        assertThat(other.store.history().sequenceAt(instant, other.store.state()))
            .isEqualTo(f.store.history().sequenceAt(instant, f.store.state()));
      }
    }
  }

  @Test
  void destroyRemovesValueButKeepsLogEntry() throws IOException {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      f.put(0, "db", "{\"v\":\"1\"}");
      f.put(0, "db", "{\"v\":\"2\"}");
      Secret.Version first = f.store.secrets().find(0, "db").orElseThrow().version(1).orElseThrow();
      byte[] entry = f.store.log().entryBytes(first.sequence()).orElseThrow();
      f.accept(f.encrypt(0, Mutation.of("db", new SecretCommand.DestroyVersions(List.of(1L)))));
      assertThat(SecretValueAccess.of(f.store).value(first)).isEmpty();
      assertThat(f.store.log().payload(first.sequence(), PayloadType.DESCRIPTOR)).isPresent();
      assertThat(f.store.log().entryBytes(first.sequence())).contains(entry);
      assertThat(f.value(0, "db", 0)).isEqualTo("{\"v\":\"2\"}");
      assertThat(f.value(0, "db", 1)).isEmpty();
    }
  }

  @Test
  void undecryptableEntryDoesNotBlockUnseal() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      byte[] forged = f.encrypt(0, StoreFixture.write("forged", "{}"));
      // This offset lies in the descriptor's ciphertext; any bit of it will do.
      forged[forged.length / 4] ^= 1;
      f.apply(forged);
      f.put(0, "good", "{}");
      f.store.sealManager().seal();
      f.unseal(f.store);
      assertThat(f.store.secrets().paths("", f.store.state())).contains("good");
    }
  }

  @Test
  void rebuiltPathIndexMatchesIncrementalOne() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      int tenant = f.createTenant("acme");
      for (int i = 0; i < 60; i++) {
        f.put(i % 3 == 0 ? 0 : tenant, "db/" + i % 50, "{}");
      }
      List<String> learned = f.store.secrets().paths("", f.store.state());
      f.store.sealManager().seal();
      f.unseal(f.store);
      assertThat(f.store.secrets().paths("", f.store.state())).isEqualTo(learned).hasSizeGreaterThan(50);
    }
  }

  @Test
  void noPlaintextReachesDisk() throws IOException {
    Path live = directory.resolve("a");
    byte[] root;
    try (StoreFixture f = StoreFixture.initialized(live)) {
      f.put(f.createTenant("canarytenant"), "canary/path", "{\"canarykey\":\"canaryvalue\"}");
      root = f.rootKey();
    }
    for (String canary : List.of("canarytenant", "canary/path", "canarykey", "canaryvalue", "pilot/role")) {
      assertThat(filesContaining(live, canary.getBytes(StandardCharsets.UTF_8))).as(canary).isEmpty();
    }
    // A hash of the root key would be the first coefficient of SPIKE's polynomial, so one shard would reveal the key.
    assertThat(filesContaining(live, root)).isEmpty();
    assertThat(filesContaining(live, Arrays.copyOf(Crypto.sha256(root), 8))).isEmpty();
  }

  private static List<Path> filesContaining(Path directory, byte[] needle) throws IOException {
    try (var files = Files.walk(directory)) {
      return files.filter(Files::isRegularFile).filter(f -> contains(f, needle)).toList();
    }
  }

  private static boolean contains(Path file, byte[] needle) {
    try {
      String text = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
      return text.contains(new String(needle, StandardCharsets.ISO_8859_1));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Refusal refusal(Outcome outcome) {
    return ((Outcome.Refused) outcome).refusal();
  }
}
