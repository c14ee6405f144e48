package io.spike.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.RootRotation.PriorRequest;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.ClusterEvent;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.cluster.RootEpoch;
import io.spike.store.cluster.RotationMode;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.RootKey;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.crypto.WrappedKey;
import io.spike.store.entry.KeySource;
import io.spike.store.log.EventLogReplay;
import io.spike.store.log.LogState;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.ControlProposalBuilder;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Refusal;
import io.spike.store.tenant.TenantMutation;
import io.spike.store.testing.StoreFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Root key rotation step by step: which keys unseal the store at each step, and what the log rejects. */
class RootKeyRotationTest {

  private static final byte[] TEXT = "spike".getBytes(UTF_8);
  private static final byte[] NEXT = Crypto.random(32);
  private static final byte[] IMPORTED_KEY = Crypto.random(32);

  @TempDir
  Path directory;
  private StoreFixture f;
  private EventStore replica;
  private int replicated;
  private int pepsi;
  private byte[] encrypted = {};

  @BeforeEach
  void open() throws IOException {
    f = StoreFixture.initialized(directory.resolve("live"));
    replica = EventStore.open(directory.resolve("replica"));
    pepsi = f.createTenant("pepsi");
    f.put(0, "a", "{\"v\":0}");
    f.put(pepsi, "b", "{\"v\":1}");
    f.accept(f.encrypt(0, new TenantMutation.ImportCipherKey(pepsi, "pepsi", IMPORTED_KEY)));
    encrypted = CipherKeyAccess.of(f.store).keys(pepsi).encrypt(TEXT);
  }

  @AfterEach
  void close() {
    replica.close();
    f.close();
  }

  @Test
  void onlyValidRootKeysUnsealAtEachStep() throws IOException {
    assertUnseals(f.rootKey(), true);
    assertUnseals(NEXT, false);
    f.accept(start(false));
    assertUnseals(f.rootKey(), true);
    assertUnseals(NEXT, true);
    f.accept(distributed(f));
    assertUnseals(f.rootKey(), true);
    assertUnseals(NEXT, true);
    int batches = 0;
    for (Optional<byte[]> next; (next = rewrap(1)).isPresent(); batches++) {
      f.accept(next.get());
      assertUnseals(f.rootKey(), true);
      assertUnseals(NEXT, true);
    }
    assertThat(batches).as("the cluster's keys, a tenant's keys, and an imported key").isEqualTo(3);
    f.accept(f.store.controlProposals().recordRecoveryShardsIssued(StoreFixture.ALICE));
    f.accept(f.store.rootRotation().proposeClose(StoreFixture.ALICE, false, "close"));
    assertUnseals(f.rootKey(), false);
    assertUnseals(NEXT, true);
    assertUnseals(Crypto.random(32), false);
  }

  @Test
  void tokenKeyNeedsItsFeatureLevelAndSurvivesEveryStep() throws IOException {
    while (cluster().featureLevel() < FeatureLevel.COMPROMISE_RECOVERY) {
      f.refuse(start(f, RotationMode.AFTER_COMPROMISE, NEXT), new Refusal.Malformed());
      f.accept(f.store.controlProposals().raiseFeatureLevel(StoreFixture.ALICE));
    }
    byte[] oldMac = TokenKeyAccess.of(f.store).tokenMac(TEXT);
    f.accept(f.encrypt(pepsi, "same", StoreFixture.write("guess", "{}")));
    byte[] authorizedEarlier = f.encrypt(pepsi, StoreFixture.write("late", "{}"));

    f.accept(start(f, RotationMode.AFTER_COMPROMISE, NEXT));

    byte[] mac = TokenKeyAccess.of(f.store).tokenMac(TEXT);
    assertThat(mac).isNotEqualTo(oldMac);
    assertThat(f.apply(authorizedEarlier)).singleElement().isInstanceOf(Outcome.Refused.class);
    assertThat(f.apply(f.encrypt(pepsi, "same", StoreFixture.write("guess", "{}"))))
        .as("the name key no longer yields a request's fingerprint").singleElement()
        .isInstanceOf(Outcome.Refused.class);
    assertTokenMac(f.rootKey(), mac);
    f.accept(distributed(f));
    for (Optional<byte[]> next; (next = rewrap(1)).isPresent();) {
      f.accept(next.get());
      assertTokenMac(NEXT, mac);
    }
    f.accept(f.store.rootRotation().proposeClose(StoreFixture.ALICE, true, "close"));
    assertTokenMac(NEXT, mac);
    byte[] third = Crypto.random(32);
    rotate(third);
    assertTokenMac(third, mac);
    assertThat(replica.compromisedKeys().tenants()).hasSize(2);
  }

  private void assertTokenMac(byte[] rootKey, byte[] expected) throws IOException {
    assertUnseals(rootKey, true);
    assertThat(TokenKeyAccess.of(replica).tokenMac(TEXT)).isEqualTo(expected);
  }

  @Test
  void afterTwoRotationsNoKeyIsWrappedByOldRootKeys() throws Exception {
    byte[] waiting = f.store.accessRecords().encryptToSealTimeKey(new byte[]{7});
    rotate(NEXT);
    byte[] third = Crypto.random(32);
    rotate(third);
    assertUnseals(f.rootKey(), false);
    assertUnseals(NEXT, false);
    assertUnseals(third, true);
    List<WrappedKey> all = new ArrayList<>();
    f.store.log().scanWrappedKeys((sequence, stored) -> {
      all.addAll(WrappedKeyRows.read(f.store.log(), sequence, stored));
      return true;
    });
    assertThat(all).extracting(WrappedKey::rootEpoch).containsOnly(3);
    assertThat(all).extracting(WrappedKey::type).containsExactlyInAnyOrder(WrappedKey.Type.TENANT,
        WrappedKey.Type.CIPHER, WrappedKey.Type.NAME, WrappedKey.Type.LOG, WrappedKey.Type.SEAL_TIME,
        WrappedKey.Type.TENANT, WrappedKey.Type.CIPHER, WrappedKey.Type.NAME, WrappedKey.Type.IMPORTED_CIPHER,
        WrappedKey.Type.SHARE_SET);
    assertThat(f.store.accessRecords().decryptBySealTimeKey(waiting))
        .as("encrypted to the seal-time key before the rotations").containsExactly(7);
    assertThat(f.store.rootRotation().epochs()).extracting(RootEpoch::number).containsExactly(3, 2, 1);
    assertThat(cluster().lastRemovalSequence()).as("old keys are marked for erasure")
        .isEqualTo(cluster().lastSequence());
  }

  @Test
  void logReplayDuringRotationReproducesLiveState() throws IOException {
    rotate(NEXT);
    f.accept(start(true, Crypto.random(32)));
    f.accept(distributed(f));
    f.accept(rewrap(2).orElseThrow());
    LogState state = f.store.state();
    LogState replayed = EventLogReplay.replay(f.store.log(), state.sequence(), directory.resolve("scratch"));
    assertThat(replayed.digest()).isEqualTo(state.digest());
    catchUp();
    assertThat(replica.state().digest()).isEqualTo(state.digest());
    replica.close();
    replica = EventStore.open(directory.resolve("replica"));
    assertThat(replica.state().digest()).as("reopened").isEqualTo(state.digest());
  }

  @Test
  void outOfOrderStepsAreRejected() {
    f.refuse(f.store.rootRotation().proposeClose(StoreFixture.ALICE, true, "close"), new Refusal.NothingNew());
    byte[] underOld = f.encrypt(0, new TenantMutation.CreateTenant("coke"));
    byte[] second = start(false, Crypto.random(32));
    f.accept(start(false));
    f.refuse(second, new Refusal.NothingNew());
    f.refuse(start(false, Crypto.random(32)), new Refusal.NothingNew());
    f.refuse(underOld, new Refusal.StaleEpoch());
    f.refuse(rewrap(9).orElseThrow(), new Refusal.NotReady());
    f.refuse(f.store.rootRotation().proposeClose(StoreFixture.ALICE, true, "close"), new Refusal.NotReady());
    f.accept(distributed(f));
    f.refuse(f.store.controlProposals().recordShardsDistributed(StoreFixture.ALICE, 1), new Refusal.StaleEpoch());
    f.refuse(distributed(f), new Refusal.AlreadyInitialized());
    f.refuse(f.store.rootRotation().proposeClose(StoreFixture.ALICE, true, "close"), new Refusal.NotReady());
    byte[] first = rewrap(1).orElseThrow();
    f.accept(first);
    f.refuse(first, new Refusal.NothingNew());
    f.accept(rewrap(9).orElseThrow());
    f.refuse(f.store.rootRotation().proposeClose(StoreFixture.ALICE, false, "close"), new Refusal.NotReady());
    f.accept(f.store.rootRotation().proposeClose(StoreFixture.ALICE, true, "close"));
    f.refuse(f.store.rootRotation().proposeClose(StoreFixture.ALICE, true, "close"), new Refusal.NothingNew());
  }

  @Test
  void retriedStartAndFinishOfLatestRotationAreRecognized() {
    assertThat(earlier("start", false)).isEqualTo(PriorRequest.NONE);
    rotate(NEXT);
    assertThat(earlier("start", false)).isEqualTo(PriorRequest.SAME_REQUEST);
    assertThat(earlier("start", true)).as("different parameters").isEqualTo(PriorRequest.DIFFERENT_REQUEST);
    assertThat(earlier("close", false)).isEqualTo(PriorRequest.SAME_REQUEST);
    assertThat(earlier("another", false)).isEqualTo(PriorRequest.NONE);
    assertThat(f.store.rootRotation()
        .priorRequest(new Caller("spiffe://spike.ist/spike/pilot/role/superuser/2", "superuser", ""), "start", false))
        .as("request IDs are scoped to the caller")
        .isEqualTo(PriorRequest.NONE);
    f.accept(start(true, Crypto.random(32)));
    assertThat(earlier("close", false)).as("a request of the previous rotation").isEqualTo(PriorRequest.NONE);
    assertThat(earlier("start", true)).isEqualTo(PriorRequest.SAME_REQUEST);
  }

  private PriorRequest earlier(String requestId, boolean dropsRecovery) {
    return f.store.rootRotation().priorRequest(StoreFixture.ALICE, requestId, dropsRecovery);
  }

  @Test
  void rotationFinishesWithoutNewRecoveryShardsIfWaivedAtStart() {
    f.accept(start(true));
    f.accept(distributed(f));
    f.accept(rewrap(9).orElseThrow());
    f.accept(f.store.rootRotation().proposeClose(StoreFixture.ALICE, false, "close"));
    assertThat(cluster().rotation()).isNull();
  }

  /** If a proposer omitted a key or did not rewrap it, the old row must not be removed. */
  @Test
  void rewrapThatOmitsKeysIsRejected() throws Exception {
    f.accept(start(false));
    f.accept(distributed(f));
    List<WrappedKey> row = new ArrayList<>();
    f.store.log().scanWrappedKeys((sequence, stored) -> {
      row.addAll(WrappedKeyRows.read(f.store.log(), sequence, stored));
      return false;
    });
    byte[] id = cluster().clusterId();
    try (RootKey old = new RootKey(SecretBytes.copyOf(f.rootKey()), id, 1);
        RootKey next = new RootKey(SecretBytes.copyOf(NEXT), id, 2);
        SecretBytes tenant = old.unwrap(row.get(0));
        TenantKeys keys = new TenantKeys(0, id, 1, tenant, old.unwrap(row.get(2)))) {
      List<WrappedKey> rewrapped = new ArrayList<>();
      for (WrappedKey key : row.subList(0, 5)) {
        try (SecretBytes opened = old.unwrap(key)) {
          rewrapped.add(next.wrap(key.type(), key.tenant(), key.keyEpoch(), opened));
        }
      }
      for (List<WrappedKey> wrong : List.of(List.<WrappedKey>of(), rewrapped.subList(0, 4), row.subList(0, 5),
          rewrapped.reversed(),
          List.of(rewrapped.get(0), rewrapped.get(1), rewrapped.get(2), rewrapped.get(3), rewrapped.get(3)))) {
        f.refuse(rewrap(next, keys, List.of(1L), wrong), new Refusal.Malformed());
      }
      f.refuse(rewrap(next, keys, List.of(2L), List.of()), new Refusal.NothingNew());
      f.refuse(rewrap(next, keys, List.of(), List.of()), new Refusal.Malformed());
      f.accept(rewrap(next, keys, List.of(1L), rewrapped));
    }
  }

  private static byte[] rewrap(RootKey root, TenantKeys system, List<Long> entries, List<WrappedKey> keys) {
    return new ControlProposalBuilder(root, system, StoreFixture.ALICE,
        new ClusterEvent.KeysRewrapped(root.epoch(), entries))
        .keys(keys).encrypt();
  }

  @Test
  void sealPreventsStartingRotationButRunningOneResumesAfterUnseal() {
    byte[] before = start(false);
    f.accept(f.store.controlProposals().seal(StoreFixture.ALICE));
    f.refuse(before, new Refusal.ClusterSealed());
    unsealCluster(f.rootKey());
    f.accept(start(false));
    f.accept(distributed(f));
    f.accept(f.store.controlProposals().seal(StoreFixture.ALICE));
    unsealCluster(NEXT);
    f.accept(rewrap(9).orElseThrow());
    f.accept(f.store.rootRotation().proposeClose(StoreFixture.ALICE, true, "close"));
    assertThat(f.value(0, "a", 0)).isEqualTo("{\"v\":0}");
  }

  private void unsealCluster(byte[] rootKey) {
    try (SecretBytes key = SecretBytes.copyOf(rootKey)) {
      f.accept(f.store.controlProposals().unseal(key, StoreFixture.ALICE, KeySource.KEEPERS, ""));
      assertThat(f.store.sealManager().unseal(key.duplicate())).isTrue();
    }
  }

  private void rotate(byte[] next) {
    rotate(f, next, 2);
  }

  /** Rotates the root key of another test's store, rewrapping {@code rows} rows per step. */
  static void rotateRoot(StoreFixture f, int rows) {
    rotate(f, NEXT, rows);
  }

  static void startRoot(StoreFixture f) {
    f.accept(start(f, false, NEXT));
  }

  /** Unseals a store after {@link #rotateRoot}. */
  static void unsealWithNextKey(EventStore store) {
    assertThat(store.sealManager().unseal(SecretBytes.copyOf(NEXT))).isTrue();
  }

  private static void rotate(StoreFixture f, byte[] next, int rows) {
    f.accept(start(f, false, next));
    f.accept(distributed(f));
    for (Optional<byte[]> step; (step = f.store.rootRotation().proposeRewrap(StoreFixture.ALICE, rows)).isPresent();) {
      f.accept(step.get());
    }
    f.accept(f.store.controlProposals().recordRecoveryShardsIssued(StoreFixture.ALICE));
    f.accept(f.store.rootRotation().proposeClose(StoreFixture.ALICE, false, "close"));
  }

  private static byte[] distributed(StoreFixture f) {
    return f.store.controlProposals().recordShardsDistributed(StoreFixture.ALICE, epoch(f));
  }

  private static int epoch(StoreFixture f) {
    return f.store.state().requireCluster().rootEpoch();
  }

  private byte[] start(boolean dropsRecovery) {
    return start(dropsRecovery, NEXT);
  }

  private byte[] start(boolean dropsRecovery, byte[] next) {
    return start(f, dropsRecovery, next);
  }

  static byte[] start(StoreFixture f, boolean dropsRecovery, byte[] next) {
    return start(f, dropsRecovery ? RotationMode.WITHOUT_RECOVERY_SHARDS : RotationMode.ROUTINE, next);
  }

  private static byte[] start(StoreFixture f, RotationMode mode, byte[] next) {
    try (SecretBytes key = SecretBytes.copyOf(next); SecretBytes coefficients = Crypto.randomKey()) {
      return f.store.rootRotation().proposeStart(epoch(f) + 1, key, 2,
          List.of(Crypto.random(32), Crypto.random(32), Crypto.random(32)), coefficients, StoreFixture.ALICE,
          mode, "start");
    }
  }

  private Optional<byte[]> rewrap(int rows) {
    return f.store.rootRotation().proposeRewrap(StoreFixture.ALICE, rows);
  }

  private Cluster cluster() {
    return f.store.state().requireCluster();
  }

  private void catchUp() throws IOException {
    for (; replicated < f.raftLog.size(); replicated++) {
      replica.replica().apply(f.raftLog.get(replicated).at(), f.raftLog.get(replicated).batch());
    }
  }

  /** Checks whether the key unseals an up-to-date, sealed replica. The live store must keep serving either way. */
  private void assertUnseals(byte[] key, boolean expected) throws IOException {
    catchUp();
    replica.sealManager().seal();
    assertThat(replica.sealManager().unseal(SecretBytes.copyOf(key))).isEqualTo(expected);
    for (EventStore store : expected ? List.of(f.store, replica) : List.of(f.store)) {
      int tenant = store.tenants().number("pepsi").orElseThrow();
      assertThat(store.secrets().find(tenant, "b").flatMap(s -> s.live(0)).flatMap(SecretValueAccess.of(store)::value))
          .hasValue("{\"v\":1}".getBytes(UTF_8));
      assertThat(CipherKeyAccess.of(store).keys(tenant).decrypt(encrypted, 0)).hasValue(TEXT);
      assertThat(CipherKeyAccess.of(store).keys(tenant).hasImported(IMPORTED_KEY)).isTrue();
      store.controlProposals().checkpoint(StoreFixture.ALICE);
      for (RootEpoch epoch : cluster().validRootEpochs()) {
        RootKeyAccess.of(store).coefficients(epoch.number()).close();
      }
    }
    // Writes continue at every step, on the live store and on the replica that was unsealed later.
    f.put(pepsi, "b", "{\"v\":1}");
    catchUp();
    OptionalInt seen = expected ? OptionalInt.of(replica.tenants().number("pepsi").orElseThrow()) : OptionalInt.empty();
    seen.ifPresent(tenant -> assertThat(replica.secrets().find(tenant, "b").orElseThrow().current())
        .isEqualTo(f.store.secrets().find(tenant, "b").orElseThrow().current()));
  }
}
