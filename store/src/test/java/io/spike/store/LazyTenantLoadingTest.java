package io.spike.store;

import static io.spike.store.testing.StoreFixture.ALICE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.store.cluster.FeatureLevel;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.SealedException;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.ShareCommitments;
import io.spike.store.crypto.TenantHeldKey;
import io.spike.store.entry.PayloadType;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.PatternForm;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicyCommand;
import io.spike.store.policy.PolicyText;
import io.spike.store.proposal.Mutation;
import io.spike.store.rocks.Change;
import io.spike.store.rocks.Database;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.RowKeys;
import io.spike.store.scope.ScopeEvent;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantMutation;
import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantSettings;
import io.spike.store.testing.StoreFixture;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares a node that restarts, and so loads tenants on first use, with one that has applied every entry unsealed and
 * never loads any.
 */
class LazyTenantLoadingTest {

  private static final int SYSTEM = 0;
  private static final int STEPS = 500;
  private static final String CALLER = "spiffe://spike.ist/app";
  private static final List<String> PATHS = List.of("a/x", "a/y", "a/b/x", "b/x", "c");

  @TempDir
  Path directory;
  private StoreFixture running;
  private EventStore lazy;
  private int replicated;
  private byte[] rootKey = {};
  private final byte[] heldKey = Crypto.random(32);
  private final Map<Integer, byte[]> ciphertexts = new HashMap<>();

  @BeforeEach
  void open() throws IOException {
    running = StoreFixture.initialized(directory.resolve("running"));
    lazy = EventStore.open(directory.resolve("lazy"));
    rootKey = running.rootKey();
    while (running.store.state().requireCluster().featureLevel() < FeatureLevel.NEWEST) {
      running.accept(running.store.controlProposals().raiseFeatureLevel(ALICE));
    }
    for (int i = 0; i < 10; i++) {
      int tenant = createTenant();
      running.put(tenant, "c", "{}");
      running.accept(running.encrypt(tenant, policy("steady", "c")));
    }
    replicate();
    restart();
  }

  @AfterEach
  void close() {
    lazy.close();
    running.close();
  }

  @Test
  void onlyUsedTenantsAreLoaded() {
    assertThat(lazy.tenantRotation().tenantsWithUnusedKeys()).isEmpty();
    assertThat(lazy.scopes().uncountedScopes()).isEmpty();
    assertThat(lazy.secrets().paths("a/", lazy.state())).isEmpty();
    assertThat(lazy.tenants().number("unknown")).isEmpty();
    assertThat(lazy.sealManager().deferredTenantCount()).isEqualTo(10);

    assertThat(allowingPolicy(lazy, 3, "c")).isPresent();
    assertThat(lazy.sealManager().deferredTenantCount()).isEqualTo(9);
    assertThat(lazy.secrets().paths("tenants/t1", lazy.state())).containsExactly("tenants/t1/c", "tenants/t10/c");
    assertThat(lazy.sealManager().deferredTenantCount()).isEqualTo(7);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  @Tag("slow")
  void restartedNodeMatchesRunningNode(long seed) throws Exception {
    Random random = new Random(seed);
    for (int step = 0; step < STEPS; step++) {
      int tenant = randomTenant(random);
      try {
        change(tenant, random);
      } catch (SealedException e) {
        assertThat(tenant(tenant).isSealedOrErased()).as(e.getMessage()).isTrue();
      }
      supplyHeldKeys(running.store);
      if (random.nextInt(100) == 0) {
        installSnapshot(step);
      }
      replicate();
      if (random.nextInt(20) == 0) {
        restart();
      }
      supplyHeldKeys(lazy);
      if (random.nextBoolean()) {
        List<Function<EventStore, Object>> reads = random.nextInt(10) == 0
            ? readsAcrossTenants()
            : reads(randomTenant(random));
        assertSameResult(reads.get(random.nextInt(reads.size())), "step " + step);
      }
    }
    assertSameState();
  }

  /** The loads race with entries that add a secret and replace a policy, and each reader knows what must be there. */
  @Test
  @Tag("slow")
  void loadsMissNoConcurrentEntry() {
    for (int round = 0; round < 10; round++) {
      for (int i = 0; i < 40; i++) {
        int tenant = 1 + i % 10;
        String path = "r" + round + "-" + i;
        running.apply(running.encrypt(tenant, StoreFixture.write(path, "{}")),
            running.encrypt(tenant, policy("newest", path)));
      }
      restart();
      CompletableFuture<?> applying = CompletableFuture.runAsync(this::replicate);
      for (int tenant = 1; tenant <= 10; tenant++) {
        var view = lazy.state();
        String prefix = "tenants/t" + tenant + "/";
        assertThat(allowingPolicy(lazy, tenant, "c")).isPresent();
        assertThat(lazy.secrets().paths(prefix, view)).isEqualTo(running.store.secrets().paths(prefix, view));
      }
      applying.join();
      assertSameState();
    }
  }

  @Test
  void missingRowFailsOnlyItsTenant() throws IOException {
    long policy = lazy.policies().activePolicies(2).all().getFirst().sequence();
    damage(Family.PAYLOADS, RowKeys.payload(policy, PayloadType.VALUE), _ -> new byte[0]);

    for (int attempt = 0; attempt < 2; attempt++) {
      assertThatThrownBy(() -> allowingPolicy(lazy, 2, "c")).isInstanceOf(SealedException.class)
          .hasMessageContaining("cannot load tenant 2");
    }
    assertThat(allowingPolicy(lazy, 3, "c")).isPresent();
  }

  @Test
  void missingNameIsNotAnUnknownTenant() throws IOException {
    damage(Family.PAYLOADS, RowKeys.payload(tenant(2).firstSequence(), PayloadType.DESCRIPTOR), _ -> new byte[0]);

    assertThatThrownBy(() -> lazy.tenants().number("t2")).isInstanceOf(SealedException.class);
    assertThatThrownBy(() -> lazy.secrets().paths("", lazy.state())).isInstanceOf(SealedException.class);
    assertThat(lazy.tenants().number("t3")).contains(3);
  }

  @Test
  void damagedKeysAreReportedAndDenyNothing() throws IOException {
    damage(Family.KEYS, RowKeys.payload(tenant(2).firstSequence(), PayloadType.KEYS), stored -> {
      stored[stored.length / 2] ^= 1;
      return stored;
    });

    assertThatThrownBy(() -> allowingPolicy(lazy, 2, "c")).isInstanceOf(SealedException.class);
    assertThatThrownBy(() -> lazy.secrets().find(2, "c")).isInstanceOf(SealedException.class);
    assertThat(lazy.sealManager().skippedEntries()).isPositive();
  }

  @Test
  void sealedNodeLoadsNothing() {
    var state = lazy.sealManager().requireUnsealed();
    lazy.sealManager().seal();

    assertThatThrownBy(() -> state.keys().of(2)).isInstanceOf(SealedException.class);
    assertThatThrownBy(() -> state.tenants().number("t2")).isInstanceOf(SealedException.class);
    assertThatThrownBy(() -> state.policies().of(2)).isInstanceOf(SealedException.class);
  }

  /** Changes a row of the stopped node, or deletes it if the result is empty. */
  private void damage(Family family, byte[] key, UnaryOperator<byte[]> change) throws IOException {
    lazy.close();
    try (Database database = Database.open(directory.resolve("lazy"))) {
      byte[] changed = change.apply(Objects.requireNonNull(database.get(family, key)));
      database.write(List.of(changed.length == 0 ? Change.delete(family, key) : Change.put(family, key, changed)));
    }
    lazy = EventStore.open(directory.resolve("lazy"));
    restart();
  }

  private void change(int tenant, Random random) {
    String name = "t" + tenant;
    String path = PATHS.get(random.nextInt(PATHS.size()));
    EventStore store = running.store;
    switch (random.nextInt(24)) {
      case 0 -> createTenant();
      case 1, 2, 3 -> apply(tenant, StoreFixture.write(path, "{\"v\":" + random.nextInt() + "}"));
      case 4, 5 -> apply(tenant, policy("p" + random.nextInt(3), path));
      case 6 ->
        apply(tenant, Mutation.of("p" + random.nextInt(3), new PolicyCommand.DeletePolicy(OptionalLong.empty())));
      case 7 -> apply(tenant, Mutation.of(List.of("a", "a/b", "b").get(random.nextInt(3)), new ScopeEvent.ScopeLimited(
          ScopeEvent.ScopeLimited.AT_PATH, TenantSettings.of(TenantSetting.MAX_SECRETS, 100))));
      case 8 -> store.scopes().uncountedScopes().stream().filter(scope -> scope.tenant() % 2 == tenant % 2)
          .forEach(scope -> apply(scope.tenant(), store.scopes().countExistingUsage(scope).orElseThrow()));
      case 9 -> running.apply(setSealed(tenant, 1));
      case 10, 11, 12 -> running.apply(setSealed(tenant, 0));
      case 13 -> running.apply(running.encrypt(tenant, StoreFixture.write(path, "{}")), setSealed(tenant, 1),
          setSealed(tenant, 0));
      case 14 -> {
        int rotated = random.nextInt(4) == 0 ? SYSTEM : tenant;
        apply(SYSTEM, new TenantMutation.RotateTenantKey(rotated, rotated == SYSTEM ? "" : name,
            tenant(rotated).keyEpoch() + 1));
      }
      case 15 -> store.tenantRotation().reencryptingTenants().forEach(
          each -> store.tenantRotation().proposeReencrypt(each.number(), ALICE, 1 << 20).ifPresent(running::apply));
      case 16 -> store.tenantRotation().tenantsWithUnusedKeys()
          .forEach(each -> store.tenantRotation().proposeRetirement(each.number(), ALICE).ifPresent(running::apply));
      case 17 -> {
        apply(SYSTEM, new TenantMutation.RotateCipherKey(tenant, name, tenant(tenant).cipherEpoch() + 1));
        ciphertexts.put(tenant, CipherKeyAccess.of(store).keys(tenant).encrypt(name.getBytes(UTF_8)));
      }
      case 18 -> apply(SYSTEM, switchKeyWrapping(tenant));
      case 19 -> {
        if (random.nextInt(4) == 0) {
          apply(SYSTEM, Mutation.of(name, new TenantEvent.TenantErased(tenant)));
        }
        store.tenantErasure().uncertifiedTenants()
            .forEach(each -> store.tenantErasure().proposeNextRemoval(each, ALICE).ifPresent(running::apply));
      }
      default -> advanceRootRotation(random);
    }
  }

  private Mutation switchKeyWrapping(int tenant) {
    if (tenant(tenant).isSealedOrErased()) {
      throw new SealedException("its keys cannot be rewrapped");
    }
    if (tenant(tenant).hasTenantHeldKey()) {
      return TenantHeldKeyManager.of(running.store).switchToRootKey(tenant, "t" + tenant);
    }
    try (SecretBytes key = SecretBytes.copyOf(heldKey)) {
      return TenantHeldKeyManager.of(running.store).switchToTenantHeldKey(tenant, "t" + tenant, ShareCommitments
          .of(running.store.state().requireCluster().clusterId(), TenantHeldKey.EPOCH, 1, List.of(key)), key);
    }
  }

  private void advanceRootRotation(Random random) {
    EventStore store = running.store;
    if (store.state().requireCluster().rotation() != null) {
      running.accept(store.rootRotation().proposeRewrap(ALICE, 1 + random.nextInt(12))
          .orElseGet(() -> store.rootRotation().proposeClose(ALICE, true, "close")));
    } else if (random.nextInt(12) == 0) {
      rootKey = Crypto.random(32);
      running.accept(RootKeyRotationTest.start(running, true, rootKey));
      running.accept(
          store.controlProposals().recordShardsDistributed(ALICE, store.state().requireCluster().rootEpoch()));
    }
  }

  private List<Function<EventStore, Object>> reads(int tenant) {
    String name = "t" + tenant;
    return List.of(
        store -> store.tenants().number(name),
        store -> store.tenants().name(tenant),
        store -> store.keys().isTenantLoaded(tenant),
        store -> PATHS.stream().map(path -> allowingPolicy(store, tenant, path)).toList(),
        store -> store.policies().activePolicies(tenant).all().stream().map(LazyTenantLoadingTest::describe).toList(),
        store -> store.secrets().paths("tenants/" + name + "/", store.state()),
        store -> store.secrets().paths("tenants/" + name, store.state()),
        store -> PATHS.stream().map(path -> store.secrets().find(tenant, path).flatMap(secret -> secret.live(0))
            .flatMap(SecretValueAccess.of(store)::value).map(value -> new String(value, UTF_8))).toList(),
        store -> store.scopes().list(tenant),
        store -> Optional.ofNullable(ciphertexts.get(tenant))
            .flatMap(encrypted -> CipherKeyAccess.of(store).keys(tenant).decrypt(encrypted, 0))
            .map(text -> new String(text, UTF_8)));
  }

  private static List<Function<EventStore, Object>> readsAcrossTenants() {
    return List.of(
        store -> store.secrets().paths("", store.state()),
        store -> store.secrets().firstPath("ten", "tenants/t3", store.state()),
        store -> store.policies().allowsAnyPathUnder(CALLER, "", Permission.LIST),
        store -> store.scopes().uncountedScopes(),
        store -> store.tenantRotation().tenantsWithUnusedKeys().stream().map(Tenant::number).toList());
  }

  private void assertSameState() {
    for (int tenant = 1; tenant <= lazy.state().largestTenant(); tenant++) {
      for (Function<EventStore, Object> read : reads(tenant)) {
        assertSameResult(read, "tenant " + tenant);
      }
    }
    readsAcrossTenants().forEach(read -> assertSameResult(read, "all tenants"));
  }

  private void assertSameResult(Function<EventStore, Object> read, String description) {
    assertThat(result(read, lazy)).as(description).isEqualTo(result(read, running.store));
    assertThat(lazy.sealManager().skippedEntries()).as(description).isZero();
  }

  private static Object result(Function<EventStore, Object> read, EventStore store) {
    try {
      return read.apply(store);
    } catch (SealedException _) {
      return "unavailable";
    }
  }

  private static Optional<String> allowingPolicy(EventStore store, int tenant, String path) {
    return store.policies().findAllowingPolicy(CALLER, "tenants/t" + tenant + "/" + path, Permission.READ)
        .map(LazyTenantLoadingTest::describe);
  }

  private static String describe(ActivePolicy policy) {
    return policy.name() + " " + policy.sequence() + " " + policy.created() + " " + policy.text().pathPattern();
  }

  private static Mutation policy(String name, String path) {
    return Mutation.of(name, new PolicyCommand.WritePolicy(OptionalLong.empty()),
        new PolicyText("^" + CALLER + "$", "^" + path + "$", List.of(Permission.READ), PatternForm.INNER).encode());
  }

  private int createTenant() {
    return running.createTenant("t" + (running.store.state().largestTenant() + 1));
  }

  private int randomTenant(Random random) {
    return 1 + random.nextInt(running.store.state().largestTenant());
  }

  private Tenant tenant(int number) {
    return Objects.requireNonNull(running.store.state().tenants().get(number));
  }

  private byte[] setSealed(int tenant, long value) {
    return running.encrypt(SYSTEM,
        Mutation.of("t" + tenant,
            new TenantEvent.TenantChanged(tenant, TenantSettings.of(TenantSetting.SEALED, value))));
  }

  /** The log may reject it, as it does for a sealed tenant. */
  private void apply(int tenant, Mutation mutation) {
    running.apply(running.encrypt(tenant, mutation));
  }

  private void supplyHeldKeys(EventStore store) {
    for (Tenant tenant : TenantHeldKeyManager.of(store).tenantsMissingKeys()) {
      try (SecretBytes key = SecretBytes.copyOf(heldKey)) {
        assertThat(TenantHeldKeyManager.of(store).supplyKey(tenant.number(), key)).isTrue();
      }
    }
  }

  private void replicate() {
    for (; replicated < running.raftLog.size(); replicated++) {
      try {
        lazy.replica().apply(running.raftLog.get(replicated).at(), running.raftLog.get(replicated).batch());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private void restart() {
    lazy.sealManager().seal();
    assertThat(lazy.sealManager().unseal(SecretBytes.copyOf(rootKey))).isTrue();
  }

  private void installSnapshot(int step) throws IOException {
    Path snapshot = directory.resolve("snapshot-" + step);
    running.store.replica().copyTo(snapshot);
    lazy.replica().replaceWith(snapshot);
    replicated = running.raftLog.size();
    // Returns once this or the store's own thread has rebuilt the state.
    assertThat(lazy.sealManager().unseal(SecretBytes.copyOf(rootKey))).isTrue();
  }
}
