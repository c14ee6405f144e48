package io.spike.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.store.cluster.FeatureLevel;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.RootKey;
import io.spike.store.crypto.SealedException;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.ShareCommitments;
import io.spike.store.crypto.TenantHeldKey;
import io.spike.store.crypto.WrappedKey;
import io.spike.store.log.EventLogReplay;
import io.spike.store.log.LogState;
import io.spike.store.policy.PatternForm;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicyCommand;
import io.spike.store.policy.PolicyText;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Refusal;
import io.spike.store.scope.ScopeEvent;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantCommand;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantMutation;
import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantSettings;
import io.spike.store.testing.StoreFixture;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A tenant with its own key holders: the root key alone cannot decrypt its data, and other tenants are unaffected. */
class TenantHeldKeyTest {

  private static final int SYSTEM = 0;

  @TempDir
  Path directory;
  private StoreFixture f;
  private int held;
  private int other;
  private final byte[] key = Crypto.random(32);

  @BeforeEach
  void open() {
    f = StoreFixture.initialized(directory.resolve("live"));
    while (f.store.state().requireCluster().featureLevel() < 3) {
      f.accept(f.store.controlProposals().raiseFeatureLevel(StoreFixture.ALICE));
    }
    held = f.createTenant("held");
    other = f.createTenant("other");
    f.put(held, "db", "{\"v\":1}");
    f.put(other, "db", "{\"v\":2}");
  }

  @AfterEach
  void close() {
    f.close();
  }

  private Tenant tenant() {
    return Objects.requireNonNull(f.store.state().tenants().get(held));
  }

  private Mutation hold(byte[] holdersKey) {
    try (SecretBytes secret = SecretBytes.copyOf(holdersKey)) {
      return TenantHeldKeyManager.of(f.store).switchToTenantHeldKey(held, "held",
          ShareCommitments.of(f.store.state().requireCluster().clusterId(),
              TenantHeldKey.EPOCH, 1, List.of(secret)),
          secret);
    }
  }

  private boolean provideKey(byte[] holdersKey) {
    try (SecretBytes secret = SecretBytes.copyOf(holdersKey)) {
      return TenantHeldKeyManager.of(f.store).supplyKey(held, secret);
    }
  }

  private void restart() {
    f.store.sealManager().seal();
    f.unseal(f.store);
  }

  private List<WrappedKey> tenantKeys() {
    List<WrappedKey> keys = new ArrayList<>();
    f.store.log().scanWrappedKeys((sequence, stored) -> {
      WrappedKeyRows.read(f.store.log(), sequence, stored).stream().filter(each -> each.tenant() == held)
          .forEach(keys::add);
      return true;
    });
    return keys;
  }

  @Test
  void tenantMustSupplyItsKeyAfterRestart() {
    f.accept(f.encrypt(SYSTEM, hold(key)));
    assertThat(f.value(held, "db", 0)).as("reads continue").isEqualTo("{\"v\":1}");
    restart();

    assertThatThrownBy(() -> f.store.secrets().find(held, "db")).isInstanceOf(SealedException.class);
    assertThat(f.store.secrets().paths("tenants/", f.store.state())).containsExactly("tenants/other/db");
    assertThat(f.value(other, "db", 0)).isEqualTo("{\"v\":2}");
    assertThat(f.store.sealManager().skippedEntries()).isZero();
    assertThat(TenantHeldKeyManager.of(f.store).tenantsMissingKeys()).extracting(Tenant::number).containsExactly(held);
    assertThat(provideKey(Crypto.random(32))).isFalse();
    assertThat(provideKey(f.rootKey())).isFalse();

    assertThat(provideKey(key)).isTrue();
    assertThat(f.value(held, "db", 0)).isEqualTo("{\"v\":1}");
    assertThat(f.store.secrets().paths("tenants/", f.store.state())).hasSize(2);
    assertThat(TenantHeldKeyManager.of(f.store).tenantsMissingKeys()).isEmpty();
  }

  @Test
  void readsThrowSealedExceptionUntilTenantSuppliesItsKey() {
    String caller = "spiffe://spike.ist/app";
    String path = "tenants/held/db";
    f.accept(f.encrypt(held, Mutation.of("read", new PolicyCommand.WritePolicy(OptionalLong.empty()),
        new PolicyText("^" + caller + "$", "^.*$", List.of(Permission.READ), PatternForm.INNER).encode())));
    long written = f.store.state().sequence();
    f.accept(f.encrypt(SYSTEM, hold(key)));
    restart();

    List<ThrowingCallable> reads = List.of(
        () -> f.store.policies().findAllowingPolicy(caller, path, Permission.READ),
        () -> f.store.policies().activePolicies(held),
        () -> f.store.policies().explain(caller, path, Permission.READ),
        () -> f.store.policies().lastRevocation(caller, path, Permission.READ, written),
        () -> f.store.policies().allowsAnyPathUnder(caller, "tenants/held", Permission.READ),
        () -> f.store.policies().allowsAnyPathUnder(caller, "", Permission.READ),
        () -> f.store.secrets().paths("tenants/held/", f.store.state()),
        () -> f.store.secrets().firstPath(path, path, f.store.state()),
        () -> f.store.secrets().hasMatchingPath("tenants/held/d", _ -> true),
        () -> f.store.history().asOf(written).policies(held),
        () -> f.store.history().asOf(written).paths("tenants/held/"),
        () -> f.store.history().asOf(written).explain(caller, path, Permission.READ, () -> 0));
    assertThat(reads).allSatisfy(read -> assertThatThrownBy(read).isInstanceOf(SealedException.class));
    assertThat(f.store.keys().isTenantLoaded(held)).isFalse();
    assertThat(f.store.keys().isTenantLoaded(other)).isTrue();
    assertThat(f.store.policies().findAllowingPolicy(caller, "tenants/other/db", Permission.READ)).isEmpty();
    assertThat(f.store.policies().allowsAnyPathUnder(caller, "tenants/other", Permission.READ)).isFalse();
    assertThat(f.store.policies().allowsAnyPathUnder(caller, "db", Permission.READ)).isFalse();
    assertThat(f.store.secrets().paths("tenants/other/", f.store.state())).hasSize(1);
    f.accept(f.encrypt(other, Mutation.of("read", new PolicyCommand.WritePolicy(OptionalLong.empty()),
        new PolicyText("^" + caller + "$", "^.*$", List.of(Permission.READ), PatternForm.INNER).encode())));
    assertThat(f.store.policies().allowsAnyPathUnder(caller, "", Permission.READ)).as("by another tenant's policy")
        .isTrue();

    f.accept(f.encrypt(SYSTEM, sealed(1)));
    assertThat(f.store.policies().findAllowingPolicy(caller, path, Permission.READ))
        .as("the log records that the tenant is sealed").isEmpty();
    assertThat(f.store.history().asOf(written).policies(held)).isEmpty();
    assertThat(f.store.secrets().paths("tenants/held/", f.store.state())).isEmpty();
    assertThat(f.store.sealManager().skippedEntries()).isZero();

    assertThat(provideKey(key)).isTrue();
    f.accept(f.encrypt(SYSTEM, sealed(0)));
    assertThat(f.store.policies().findAllowingPolicy(caller, path, Permission.READ)).isPresent();
    assertThat(f.store.secrets().paths("tenants/held/", f.store.state())).containsExactly(path);
  }

  /** A write encrypted before the scopes are loaded would name none of them, and so bypass their limits. */
  @Test
  void writeRacingWithTenantUnsealCannotBypassFolderQuota() {
    while (f.store.state().requireCluster().featureLevel() < FeatureLevel.NEWEST) {
      f.accept(f.store.controlProposals().raiseFeatureLevel(StoreFixture.ALICE));
    }
    for (int scope = 1; scope <= 200; scope++) {
      f.accept(f.encrypt(held, Mutation.of("part-" + scope, new ScopeEvent.ScopeLimited(ScopeEvent.ScopeLimited.AT_PATH,
          TenantSettings.of(TenantSetting.MAX_SECRETS, 1)))));
    }
    f.put(held, "part-200/first", "{}");
    f.accept(f.encrypt(SYSTEM, hold(key)));
    restart();
    assertThatThrownBy(() -> f.store.scopes().list(held)).isInstanceOf(SealedException.class);

    CompletableFuture<byte[]> write = CompletableFuture.supplyAsync(this::encryptOnceUnsealed);
    assertThat(provideKey(key)).isTrue();
    f.refuse(write.join(), new Refusal.LimitReached(200, TenantSetting.MAX_SECRETS.code(), 1, 1));
  }

  private byte[] encryptOnceUnsealed() {
    while (true) {
      try {
        return f.encrypt(held, StoreFixture.write("part-200/second", "{}"));
      } catch (SealedException _) {
        Thread.onSpinWait();
      }
    }
  }

  /** Applying the first request's entry wipes the key with which a second request is unwrapping. */
  @Test
  void switchCanBeBuiltWhileAnotherIsApplied() {
    for (int round = 0; round < 100; round++) {
      f.accept(f.encrypt(SYSTEM, hold(key)));
      assertThat(provideKey(key)).isTrue();
      TenantHeldKeyManager manager = TenantHeldKeyManager.of(f.store);
      byte[] first = f.encrypt(SYSTEM, manager.switchToRootKey(held, "held"));
      CompletableFuture<Void> second = CompletableFuture.runAsync(() -> {
        while (tenant().hasTenantHeldKey()) {
          manager.switchToRootKey(held, "held");
        }
      });

      f.accept(first);

      assertThat(second).succeedsWithin(Duration.ofMinutes(1));
    }
  }

  @Test
  void tenantHeldKeyStillWrapsAllTenantKeysAfterRotations() throws Exception {
    f.accept(f.encrypt(SYSTEM, hold(key)));
    byte[] plain = f.encrypt(SYSTEM, new TenantMutation.CreateTenant("later"));
    assertThatThrownBy(() -> f.encrypt(SYSTEM, new TenantMutation.RotateCipherKey(held, "held", 2)))
        .as("before this node has the key").isInstanceOf(SealedException.class);
    assertThat(provideKey(key)).isTrue();
    f.accept(plain);
    f.accept(f.encrypt(SYSTEM, new TenantMutation.RotateCipherKey(held, "held", 2)));
    f.accept(f.encrypt(SYSTEM, new TenantMutation.RotateTenantKey(held, "held", 2)));
    f.accept(f.encrypt(SYSTEM, new TenantMutation.ImportCipherKey(held, "held", Crypto.random(32))));
    f.put(held, "db", "{\"v\":3}");

    assertThat(tenantKeys()).hasSize(6).allMatch(WrappedKey::needsTenantHeldKey);
    try (RootKey root = new RootKey(SecretBytes.copyOf(f.rootKey()), f.store.state().requireCluster().clusterId(), 1)) {
      for (WrappedKey wrapped : tenantKeys()) {
        try (SecretBytes once = root.unwrap(wrapped)) {
          assertThat(once.length()).as("nonce, ciphertext and tag").isEqualTo(60);
        }
      }
    }
    RootKeyRotationTest.rotateRoot(f, 9);
    assertThat(tenantKeys()).hasSize(6).allMatch(WrappedKey::needsTenantHeldKey);
    f.store.sealManager().seal();
    RootKeyRotationTest.unsealWithNextKey(f.store);
    assertThat(provideKey(key)).isTrue();
    assertThat(f.value(held, "db", 0)).isEqualTo("{\"v\":3}");
    assertThat(f.value(held, "db", 1)).isEqualTo("{\"v\":1}");
  }

  @Test
  void tenantHeldKeyCanBeReplacedAndRemoved() {
    f.accept(f.encrypt(SYSTEM, hold(key)));
    provideKey(key);
    byte[] next = Crypto.random(32);
    f.accept(f.encrypt(SYSTEM, hold(next)));
    restart();
    assertThat(provideKey(key)).isFalse();
    assertThat(provideKey(next)).isTrue();

    f.accept(f.encrypt(SYSTEM, TenantHeldKeyManager.of(f.store).switchToRootKey(held, "held")));
    assertThat(tenant().hasTenantHeldKey()).isFalse();
    assertThat(provideKey(next)).isFalse();
    restart();
    assertThat(f.value(held, "db", 0)).isEqualTo("{\"v\":1}");
    assertThat(f.store.state().requireCluster().lastRemovalSequence()).as("the old rows are marked for erasure")
        .isEqualTo(tenant().lastSequence());
  }

  @Test
  void sealedTenantNeedsBothItsKeyAndCommittedUnseal() {
    f.accept(f.encrypt(SYSTEM, hold(key)));
    provideKey(key);
    f.accept(f.encrypt(SYSTEM, sealed(1)));
    f.refuse(f.encrypt(SYSTEM, new TenantMutation.MoveKeys("held", new TenantCommand.MoveKeys(
        new TenantEvent.TenantKeysMoved(held, 0, new byte[0], List.of(),
            List.of(tenant().lifecycle().heldKeyShares().switchSequence())),
        tenant().lastSequence()), List.of())), new Refusal.TenantSealed());
    f.accept(f.encrypt(SYSTEM, sealed(0)));
    assertThatThrownBy(() -> f.store.secrets().find(held, "db")).as("the holders' key is required")
        .isInstanceOf(SealedException.class);
    f.accept(f.encrypt(SYSTEM, sealed(1)));

    assertThat(provideKey(key)).isTrue();
    assertThatThrownBy(() -> f.store.secrets().find(held, "db")).isInstanceOf(SealedException.class);
    f.accept(f.encrypt(SYSTEM, sealed(0)));
    assertThat(f.value(held, "db", 0)).isEqualTo("{\"v\":1}");
  }

  private Mutation sealed(long value) {
    return Mutation.of("held", new TenantEvent.TenantChanged(held, TenantSettings.of(TenantSetting.SEALED, value)));
  }

  @Test
  void switchToTenantHeldKeyConflictsWithConcurrentKeyChanges() {
    byte[] late = f.encrypt(SYSTEM, hold(key));
    byte[] plain = f.encrypt(SYSTEM, new TenantMutation.RotateCipherKey(held, "held", 2));
    f.accept(f.encrypt(SYSTEM, new TenantMutation.ImportCipherKey(held, "held", Crypto.random(32))));
    f.refuse(late, new Refusal.NothingNew());
    f.accept(f.encrypt(SYSTEM, hold(key)));
    f.refuse(plain, new Refusal.StaleEpoch());
    provideKey(key);
    byte[] during = f.encrypt(SYSTEM, hold(key));
    RootKeyRotationTest.startRoot(f);
    f.refuse(during, new Refusal.StaleEpoch());
  }

  @Test
  void eventLogReplaysToSameState() throws Exception {
    f.accept(f.encrypt(SYSTEM, hold(key)));
    provideKey(key);
    f.accept(f.encrypt(SYSTEM, new TenantMutation.RotateTenantKey(held, "held", 2)));
    f.accept(f.encrypt(SYSTEM, TenantHeldKeyManager.of(f.store).switchToRootKey(held, "held")));
    LogState state = f.store.state();
    assertThat(EventLogReplay.replay(f.store.log(), state.sequence(), directory.resolve("scratch")).digest())
        .isEqualTo(state.digest());
  }
}
