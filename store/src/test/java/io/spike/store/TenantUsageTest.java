package io.spike.store;

import static io.spike.store.testing.StoreFixture.ALICE;
import static io.spike.store.testing.StoreFixture.write;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.cluster.FeatureLevel;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.Usage;
import io.spike.store.log.EventLogReplay;
import io.spike.store.metadata.MetadataCommand;
import io.spike.store.policy.PatternForm;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicyCommand;
import io.spike.store.policy.PolicyText;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Refusal;
import io.spike.store.secret.Secret;
import io.spike.store.secret.SecretCommand;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantSettings;
import io.spike.store.testing.StoreFixture;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tenant usage is exact regardless of when counting began, and limits and suspension are enforced at apply time. */
class TenantUsageTest {

  private static final int PATHS = 5;

  @TempDir
  private Path directory;
  private StoreFixture store;
  private int acme;
  private int other;

  @BeforeEach
  void createTenants() {
    store = StoreFixture.initialized(directory.resolve("store"));
    acme = store.createTenant("acme");
    other = store.createTenant("other");
  }

  @AfterEach
  void close() {
    store.close();
  }

  private void raiseFeatureLevel() {
    while (store.store.state().requireCluster().featureLevel() < FeatureLevel.NEWEST) {
      store.accept(store.store.controlProposals().raiseFeatureLevel(ALICE));
    }
  }

  private void set(TenantSetting setting, long value) {
    store
        .accept(
            store.encrypt(0,
                Mutation.of("acme", new TenantEvent.TenantChanged(acme, TenantSettings.of(setting, value)))));
  }

  private Usage use(int tenant) {
    return store.store.log().usage(tenant);
  }

  /** Recomputes the usage from the secrets' heads, without the stored counters. */
  private Usage recount(int tenant) {
    Usage all = new Usage(0, 0, 0, store.store.policies().activePolicies(tenant).all().size());
    for (int path = 0; path < PATHS; path++) {
      Secret secret = store.store.secrets().find(tenant, "p" + path).orElse(null);
      if (secret != null) {
        List<Secret.Version> retained = secret.versions().stream().filter(Secret.Version::hasValue).toList();
        long bytes = retained.stream().mapToLong(version -> store.store.log().requireEntry(version.sequence()).header()
            .payload(PayloadType.VALUE).orElseThrow().size()).sum();
        all = all.plus(new Usage(retained.isEmpty() ? 0 : 1, retained.size(), bytes, 0));
      }
    }
    return all;
  }

  private void applyRandomMutation(Random random) {
    int tenant = List.of(0, acme, other).get(random.nextInt(3));
    String path = "p" + random.nextInt(PATHS);
    Mutation mutation = switch (random.nextInt(7)) {
      case 0 -> Mutation.of(path, new SecretCommand.DestroyVersions(List.of((long) random.nextInt(4))));
      case 1 -> Mutation.of(path, new SecretCommand.DeleteVersions(List.of((long) random.nextInt(4))));
      case 2 -> Mutation.of(path, new SecretCommand.UndeleteVersions(List.of((long) random.nextInt(4))));
      case 3 -> policy(path);
      case 4 -> Mutation.of(path, new PolicyCommand.DeletePolicy(OptionalLong.empty()));
      default -> Mutation.of(path, new SecretCommand.WriteSecret(OptionalLong.empty(), 3),
          ("{\"a\":\"" + "x".repeat(random.nextInt(3000)) + "\"}").getBytes(UTF_8));
    };
    store.apply(store.encrypt(tenant, mutation));
  }

  private static Mutation policy(String name) {
    return Mutation.of(name, new PolicyCommand.WritePolicy(OptionalLong.empty()),
        new PolicyText("^spiffe://a$", "^p$", List.of(Permission.READ), PatternForm.INNER).encode());
  }

  @Test
  void usageIsExactWhenAccountingIsEnabledOnExistingData() throws Exception {
    Random random = new Random(42);
    for (int i = 0; i < 150; i++) {
      applyRandomMutation(random);
    }
    assertThat(use(acme)).as("nothing is counted below the required feature level").isEqualTo(Usage.NONE);
    raiseFeatureLevel();
    for (int i = 0; i < 150; i++) {
      for (int tenant : List.of(0, acme, other)) {
        assertThat(use(tenant)).isEqualTo(recount(tenant));
      }
      applyRandomMutation(random);
    }
    assertThat(use(acme).secrets()).isPositive();
    // A replay reads no payloads: the counts follow from the entries alone.
    long end = store.store.state().sequence();
    assertThat(EventLogReplay.replay(store.store.log(), end, directory.resolve("replay")).root())
        .isEqualTo(store.store.state().root());
  }

  @Test
  void quotaRejectionReportsLimitAndUsage() {
    raiseFeatureLevel();
    store.put(acme, "a", "{}");
    store.put(other, "a", "{}");
    set(TenantSetting.MAX_SECRETS, 2);
    store.put(acme, "b", "{}");
    store.refuse(store.encrypt(acme, write("c", "{}")), new Refusal.LimitReached(0, 16, 2, 2));
    store.put(acme, "b", "{}");
    set(TenantSetting.MAX_VERSIONS, 2);
    store.refuse(store.encrypt(acme, write("b", "{}")), new Refusal.LimitReached(0, 17, 2, 3));
    store.accept(store.encrypt(acme, Mutation.of("b", new SecretCommand.DestroyVersions(List.of(1L, 2L)))));
    assertThat(use(acme)).isEqualTo(new Usage(1, 1, 64, 0));
    store.put(acme, "c", "{}");

    set(TenantSetting.MAX_VERSIONS, 0);
    set(TenantSetting.MAX_BYTES, 200);
    store.refuse(store.encrypt(acme, write("c", "{\"a\":\"" + "x".repeat(100) + "\"}")),
        new Refusal.LimitReached(0, 18, 200, 128));
    set(TenantSetting.MAX_BYTES, 0);
    set(TenantSetting.MAX_VALUE_BYTES, 1500);
    store.put(acme, "c", "{\"a\":\"" + "x".repeat(1492) + "\"}");
    store.refuse(store.encrypt(acme, write("c", "{\"a\":\"" + "x".repeat(1600) + "\"}")),
        new Refusal.LimitReached(0, 20, 1500, 1664));
    set(TenantSetting.MAX_POLICIES, 1);
    store.accept(store.encrypt(acme, policy("one")));
    store.accept(store.encrypt(acme, policy("one")));
    store.refuse(store.encrypt(acme, policy("two")), new Refusal.LimitReached(0, 19, 1, 1));
    store.put(other, "c", "{}");
    store.put(0, "c", "{}");
  }

  @Test
  void suspensionRejectsInFlightWrite() {
    raiseFeatureLevel();
    store.put(acme, "a", "{}");
    byte[] inFlight = store.encrypt(acme, write("a", "{}"));
    set(TenantSetting.SUSPENDED, 1);
    store.refuse(inFlight, new Refusal.StaleAuthorization());
    store.refuse(store.encrypt(acme, write("a", "{}")), new Refusal.TenantSuspended());
    assertThat(Objects.requireNonNull(store.store.state().tenants().get(acme)).state())
        .isEqualTo(Tenant.State.SUSPENDED);
    store.put(other, "a", "{}");
    set(TenantSetting.SUSPENDED, 0);
    assertThat(store.put(acme, "a", "{}")).isEqualTo(2);
  }

  @Test
  void suspendedTenantAcceptsRevocationFromLevelSix() {
    while (store.store.state().requireCluster().featureLevel() < FeatureLevel.REVOCATIONS - 1) {
      store.accept(store.store.controlProposals().raiseFeatureLevel(ALICE));
    }
    Mutation record = Mutation.of("secret-ids/a", new MetadataCommand.WriteMetadata(0), new byte[0]);
    byte[] inFlight = store.encrypt(acme, record);
    set(TenantSetting.SUSPENDED, 1);
    store.refuse(store.encrypt(acme, record), new Refusal.TenantSuspended());
    raiseFeatureLevel();
    store.refuse(inFlight, new Refusal.StaleAuthorization());
    store.refuse(store.encrypt(acme, "mixed", record, write("a", "{}")), new Refusal.TenantSuspended());
    store.accept(store.encrypt(acme, record));
  }
}
