package io.spike.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.cluster.Cluster;
import io.spike.store.crypto.Payload;
import io.spike.store.crypto.RootKey;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.WrappedKey;
import io.spike.store.entry.Header;
import io.spike.store.entry.KeySource;
import io.spike.store.entry.PayloadType;
import io.spike.store.log.EventLogReplay;
import io.spike.store.log.LogState;
import io.spike.store.policy.PatternForm;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicyCommand;
import io.spike.store.policy.PolicyText;
import io.spike.store.proposal.ControlProposalBuilder;
import io.spike.store.proposal.Refusal;
import io.spike.store.proposal.Mutation;
import io.spike.store.secret.SecretCommand;
import io.spike.store.tenant.TenantKeyDecider;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantMutation;
import io.spike.store.testing.StoreFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tenant key rotation step by step: reads are unaffected, and nothing remains under the old key. */
class TenantKeyRotationTest {

  private static final int SYSTEM = 0;

  @TempDir
  Path directory;
  private StoreFixture f;
  private int pepsi;
  private int coke;

  @BeforeEach
  void open() {
    f = StoreFixture.initialized(directory.resolve("live"));
    pepsi = f.createTenant("pepsi");
    coke = f.createTenant("coke");
    for (int i = 0; i < 20; i++) {
      f.put(i % 2 == 0 ? pepsi : coke, "secret" + i % 6, "{\"v\":" + i + "}");
    }
  }

  @AfterEach
  void close() {
    f.close();
  }

  @Test
  void reencryptionKeepsValuesAndLeavesNoOldCiphertext() throws IOException {
    Map<String, String> before = allValues();
    rotate(pepsi, "pepsi");
    assertThat(tenant(pepsi).keyEpoch()).isEqualTo(2);
    assertThat(tenant(pepsi).isReencrypting()).isTrue();
    f.put(pepsi, "later", "{\"v\":\"new\"}");
    int steps = 0;
    for (Optional<byte[]> next; (next = reencrypt(pepsi, 200)).isPresent(); steps++) {
      assertThat(allValues()).containsAllEntriesOf(before);
      f.accept(next.get());
      if (steps == 2) {
        f.store.sealManager().seal();
        f.unseal(f.store);
      }
    }
    assertThat(steps).isGreaterThan(5);
    assertThat(allValues()).containsAllEntriesOf(before).containsEntry("pepsi/later", "{\"v\":\"new\"}");
    assertThat(epochs(pepsi)).containsOnly(2);
    assertThat(epochs(coke)).as("another tenant").containsOnly(1);
    assertThat(tenant(pepsi).isReencrypting()).isFalse();
    assertThat(f.store.state().requireCluster().lastRemovalSequence())
        .as("the old ciphertext is marked for erasure")
        .isEqualTo(tenant(pepsi).lastSequence());
    f.store.sealManager().seal();
    f.unseal(f.store);
    assertThat(allValues()).containsAllEntriesOf(before);
    assertThat(f.store.secrets().paths("tenants/pepsi/", f.store.state())).contains("tenants/pepsi/later");
  }

  @Test
  void pointInTimeReadsFindTenantAfterRotation() {
    long before = f.store.state().sequence();
    rotateAndReencrypt(pepsi, "pepsi");
    assertThat(f.store.history().asOf(before).tenant("pepsi")).contains(pepsi);
    assertThat(f.store.history().asOf(before).secret(pepsi, "secret0")).isPresent();
    assertThat(f.store.history().asOf(tenant(pepsi).firstSequence()).tenant("pepsi")).contains(pepsi);
    assertThat(f.store.history().asOf(tenant(pepsi).firstSequence() - 1).tenant("pepsi")).isEmpty();
  }

  @Test
  void reencryptionDoesNotChangePermissions() {
    LogState view = f.store.state();
    rotateAndReencrypt(pepsi, "pepsi");
    assertThat(f.store.policies().isUnchangedSince(view)).isTrue();
    f.accept(f.encrypt(SYSTEM, Mutation.of("p", new PolicyCommand.WritePolicy(OptionalLong.empty()), text())));
    assertThat(f.store.policies().isUnchangedSince(view)).isFalse();
  }

  @Test
  void reencryptionDoesNotChangeContentHashes() {
    Map<Long, List<String>> before = commitments();
    rotateAndReencrypt(pepsi, "pepsi");
    assertThat(commitments()).containsAllEntriesOf(before);
  }

  @Test
  void systemTenantRotationReencryptsPoliciesAndClusterEvents() throws IOException {
    f.accept(f.encrypt(SYSTEM, Mutation.of("p", new PolicyCommand.WritePolicy(OptionalLong.empty()), text())));
    byte[] old = f.store.controlProposals().recordRecoveryShardsIssued(StoreFixture.ALICE);
    rotate(SYSTEM, "");
    f.refuse(old, new Refusal.StaleEpoch());
    for (Optional<byte[]> next; (next = reencrypt(SYSTEM, 300)).isPresent();) {
      f.accept(next.get());
    }
    assertThat(epochs(SYSTEM)).containsOnly(2);
    f.accept(f.store.controlProposals().recordRecoveryShardsIssued(StoreFixture.ALICE));
    f.accept(f.store.controlProposals().checkpoint(StoreFixture.ALICE));
    f.createTenant("later");
    f.accept(f.store.controlProposals().seal(StoreFixture.ALICE));
    try (SecretBytes key = SecretBytes.copyOf(f.rootKey())) {
      f.accept(f.store.controlProposals().unseal(key, StoreFixture.ALICE, KeySource.KEEPERS, ""));
    }
    f.unseal(f.store);
    assertThat(f.store.policies().activePolicies(SYSTEM).all()).hasSize(1);
    assertThat(f.store.tenants().number("pepsi")).hasValue(pepsi);
    assertThat(f.store.history().descriptor(1)).isPresent();
  }

  @Test
  void concurrentRootKeyRotationLosesNoTenantKey() {
    rotate(pepsi, "pepsi");
    f.accept(reencrypt(pepsi, 200).orElseThrow());
    RootKeyRotationTest.rotateRoot(f, 1);
    for (int i = 0; i < 2; i++) {
      assertThat(allValues()).containsKey("pepsi/secret0");
      f.store.sealManager().seal();
      RootKeyRotationTest.unsealWithNextKey(f.store);
    }
    for (Optional<byte[]> next; (next = reencrypt(pepsi, 1000)).isPresent();) {
      f.accept(next.get());
    }
    assertThat(epochs(pepsi)).containsOnly(2);
  }

  @Test
  void retiringOldKeysRemovesOnlyUnusedOnes() {
    Map<String, String> before = allValues();
    rotate(pepsi, "pepsi");
    assertThat(f.store.tenantRotation().tenantsWithUnusedKeys()).as("while payloads still use it").isEmpty();
    for (Optional<byte[]> next; (next = reencrypt(pepsi, 500)).isPresent();) {
      f.accept(next.get());
    }
    rotateAndReencrypt(SYSTEM, "");
    rotateAndReencrypt(pepsi, "pepsi");
    assertThat(tenantKeys()).containsExactlyInAnyOrder("0/1", "0/2", pepsi + "/1", pepsi + "/2", pepsi + "/3",
        coke + "/1");
    retireAll();
    assertThat(tenantKeys()).containsExactlyInAnyOrder("0/2", pepsi + "/3", coke + "/1");
    assertThat(f.store.state().requireCluster().lastRemovalSequence()).as("its rows are marked for erasure")
        .isEqualTo(f.store.state().sequence());
    for (int i = 0; i < 2; i++) {
      assertThat(allValues()).containsAllEntriesOf(before);
      assertThat(f.store.policies().activePolicies(SYSTEM).all()).isEmpty();
      f.accept(f.store.controlProposals().recordRecoveryShardsIssued(StoreFixture.ALICE));
      f.put(pepsi, "later", "{\"v\":\"new\"}");
      f.store.sealManager().seal();
      f.unseal(f.store);
    }
    RootKeyRotationTest.rotateRoot(f, 1);
    f.store.sealManager().seal();
    RootKeyRotationTest.unsealWithNextKey(f.store);
    assertThat(allValues()).containsAllEntriesOf(before);
  }

  @Test
  void retiringCurrentStillUsedOrMisidentifiedKeyIsRejected() {
    refuseRetirement(1, row(pepsi, 1), new Refusal.Malformed());
    rotate(pepsi, "pepsi");
    refuseRetirement(1, row(pepsi, 1), new Refusal.NotReady());
    for (Optional<byte[]> next; (next = reencrypt(pepsi, 500)).isPresent();) {
      f.accept(next.get());
    }
    refuseRetirement(2, row(pepsi, 2), new Refusal.Malformed());
    refuseRetirement(1, row(pepsi, 2), new Refusal.NothingNew());
    refuseRetirement(1, 2, new Refusal.NothingNew());
    byte[] valid = f.store.tenantRotation().proposeRetirement(pepsi, StoreFixture.ALICE).orElseThrow();
    // The entry omits the name key and cipher key that share the row.
    refuseRetirement(1, row(pepsi, 1), new Refusal.Malformed());
    RootKeyRotationTest.startRoot(f);
    f.refuse(valid, new Refusal.NotReady());
    assertThat(f.store.tenantRotation().tenantsWithUnusedKeys()).isEmpty();
  }

  /** Proposes a retirement that carries no keys, and expects this rejection. */
  private void refuseRetirement(int epoch, long entry, Refusal reason) {
    Cluster cluster = f.store.state().requireCluster();
    try (SecretBytes root = SecretBytes.copyOf(f.rootKey());
        SecretBytes opened = key(WrappedKey.Type.TENANT);
        TenantKeys system = new TenantKeys(SYSTEM, cluster.clusterId(), 1, opened, key(WrappedKey.Type.NAME));
        RootKey current = new RootKey(root.duplicate(), cluster.clusterId(), 1)) {
      f.refuse(new ControlProposalBuilder(current, system, StoreFixture.ALICE,
          new TenantEvent.TenantKeyRetired(pepsi, epoch, entry)).target("pepsi").encrypt(), reason);
    }
  }

  private SecretBytes key(WrappedKey.Type type) {
    Cluster cluster = f.store.state().requireCluster();
    try (RootKey root = new RootKey(SecretBytes.copyOf(f.rootKey()), cluster.clusterId(), 1)) {
      return root.unwrap(wrapped().values().stream().flatMap(List::stream)
          .filter(key -> key.type() == type && key.tenant() == SYSTEM).findFirst().orElseThrow());
    } catch (DecryptionException e) {
      throw new AssertionError(e);
    }
  }

  private void retireAll() {
    for (List<Tenant> left; !(left = f.store.tenantRotation().tenantsWithUnusedKeys()).isEmpty();) {
      f.accept(f.store.tenantRotation().proposeRetirement(left.getFirst().number(), StoreFixture.ALICE).orElseThrow());
    }
  }

  private SortedMap<Long, List<WrappedKey>> wrapped() {
    SortedMap<Long, List<WrappedKey>> rows = new TreeMap<>();
    f.store.log().scanWrappedKeys((sequence, stored) -> {
      rows.put(sequence, WrappedKeyRows.read(f.store.log(), sequence, stored));
      return true;
    });
    return rows;
  }

  /** The stored tenant keys, as {@code tenant/epoch}. */
  private List<String> tenantKeys() {
    return wrapped().values().stream().flatMap(List::stream).filter(key -> key.type() == WrappedKey.Type.TENANT)
        .map(key -> key.tenant() + "/" + key.keyEpoch()).toList();
  }

  private long row(int tenant, int epoch) {
    return wrapped().entrySet().stream()
        .filter(row -> row.getValue().stream().anyMatch(key -> TenantKeyDecider.isKey(key, tenant, epoch)))
        .findFirst().orElseThrow().getKey();
  }

  @Test
  void logReplayDuringRotationReproducesLiveState() throws IOException {
    rotateAndReencrypt(pepsi, "pepsi");
    retireAll();
    f.accept(f.encrypt(pepsi, Mutation.of("secret0", new SecretCommand.DestroyVersions(List.of()))));
    rotate(coke, "coke");
    f.accept(reencrypt(coke, 100).orElseThrow());
    LogState state = f.store.state();
    assertThat(EventLogReplay.replay(f.store.log(), state.sequence(), directory.resolve("scratch")).digest())
        .isEqualTo(state.digest());
    try (EventStore again = EventStore.open(directory.resolve("again"))) {
      for (StoreFixture.Applied applied : f.raftLog) {
        again.replica().apply(applied.at(), applied.batch());
      }
      assertThat(again.state().digest()).isEqualTo(state.digest());
    }
  }

  @Test
  void writesWithOldKeyAndOutdatedReencryptionBatchesAreRejected() {
    byte[] old = f.encrypt(pepsi, StoreFixture.write("a", "{}"));
    byte[] twice = f.encrypt(SYSTEM, new TenantMutation.RotateTenantKey(pepsi, "pepsi", 2));
    rotate(pepsi, "pepsi");
    f.refuse(old, new Refusal.StaleEpoch());
    f.refuse(twice, new Refusal.NothingNew());
    f.refuse(f.encrypt(SYSTEM, new TenantMutation.RotateTenantKey(pepsi, "pepsi", 3)), new Refusal.NothingNew());
    byte[] step = reencrypt(pepsi, 1_000_000).orElseThrow();
    f.accept(f.encrypt(pepsi, Mutation.of("secret0", new SecretCommand.DestroyVersions(List.of()))));
    f.refuse(step, new Refusal.NothingNew());
    byte[] first = reencrypt(pepsi, 100).orElseThrow();
    f.accept(first);
    f.refuse(first, new Refusal.NothingNew());
    f.accept(reencrypt(pepsi, 1_000_000).orElseThrow());
    assertThat(reencrypt(pepsi, 100)).isEmpty();
    assertThat(TenantKeyDecider.MAX_ENTRIES).isGreaterThan(100);
    f.accept(f.encrypt(SYSTEM, new TenantMutation.RotateTenantKey(pepsi, "pepsi", 3)));
    f.refuse(f.encrypt(SYSTEM, new TenantMutation.RotateTenantKey(99, "coke", 2)), new Refusal.TenantUnknown());
  }

  private void rotate(int number, String name) {
    f.accept(f.encrypt(SYSTEM, new TenantMutation.RotateTenantKey(number, name, tenant(number).keyEpoch() + 1)));
  }

  private void rotateAndReencrypt(int number, String name) {
    rotate(number, name);
    for (Optional<byte[]> next; (next = reencrypt(number, 500)).isPresent();) {
      f.accept(next.get());
    }
  }

  private Optional<byte[]> reencrypt(int number, int bytes) {
    return f.store.tenantRotation().proposeReencrypt(number, StoreFixture.ALICE, bytes);
  }

  private Tenant tenant(int number) {
    return Optional.ofNullable(f.store.state().tenants().get(number)).orElseThrow();
  }

  /** The current and first value of each secret, by tenant and path. */
  private Map<String, String> allValues() {
    Map<String, String> all = new TreeMap<>();
    for (int i = 0; i < 6; i++) {
      all.put("pepsi/secret" + i, f.value(pepsi, "secret" + i, 0));
      all.put("coke/secret" + i, f.value(coke, "secret" + i, 0));
      all.put("pepsi/secret" + i + "/1", f.value(pepsi, "secret" + i, 1));
    }
    all.put("pepsi/later", f.value(pepsi, "later", 0));
    all.values().removeIf(String::isEmpty);
    return all;
  }

  /** The key epochs of a tenant's encrypted payloads. */
  private List<Integer> epochs(int number) {
    List<Integer> epochs = new ArrayList<>();
    for (long sequence = 1; sequence <= f.store.state().sequence(); sequence++) {
      if (f.store.log().requireEntry(sequence).header().tenant() == number) {
        for (PayloadType part : List.of(PayloadType.DESCRIPTOR, PayloadType.VALUE)) {
          f.store.log().payload(sequence, part).ifPresent(stored -> epochs.add(Payload.epoch(stored)));
        }
      }
    }
    return epochs;
  }

  private Map<Long, List<String>> commitments() {
    Map<Long, List<String>> all = new TreeMap<>();
    for (long sequence = 1; sequence <= f.store.state().sequence(); sequence++) {
      Header header = f.store.log().requireEntry(sequence).header();
      List<String> fields = new ArrayList<>();
      header.payloads().forEach(part -> fields.add(part.type() + HexFormat.of().formatHex(part.commitment())));
      f.store.history().descriptor(sequence).ifPresent(opened -> fields.add(opened.actor() + opened.path()));
      all.put(sequence, fields);
    }
    return all;
  }

  private static byte[] text() {
    return new PolicyText("^spiffe://spike\\.ist/alice$", "^db$", List.of(Permission.READ), PatternForm.FULL).encode();
  }
}
