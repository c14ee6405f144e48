package io.spike.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.store.crypto.SealedException;
import io.spike.store.proposal.Mutation;
import io.spike.store.secret.Secret;
import io.spike.store.secret.SecretCommand;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.testing.StoreFixture;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What happens to a secret that a read has left in memory. */
class CachedSecretsTest {

  private static final int VALUE_BYTES = 10_000;

  private StoreFixture fixture;
  private int tenant;
  private Secret.Version version;

  @BeforeEach
  void readSecret(@TempDir Path directory) {
    fixture = StoreFixture.initialized(directory);
    while (fixture.store.state().requireCluster().featureLevel() < 3) {
      fixture.accept(fixture.store.controlProposals().raiseFeatureLevel(StoreFixture.ALICE));
    }
    tenant = fixture.createTenant("acme");
    fixture.put(tenant, "db", "{\"v\":\"" + "x".repeat(VALUE_BYTES) + "\"}");
    version = fixture.store.secrets().find(tenant, "db").orElseThrow().live(1).orElseThrow();
    assertThat(SecretValueAccess.of(fixture.store).value(version)).isPresent();
    assertThat(fixture.store.log().cachedBytes()).isGreaterThan(VALUE_BYTES);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void newVersionIsReadAtOnce() {
    fixture.put(tenant, "db", "{}");
    assertThat(fixture.value(tenant, "db", 2)).isEqualTo("{}");
  }

  @Test
  void destroyWipesIt() {
    fixture.accept(fixture.encrypt(tenant, Mutation.of("db", new SecretCommand.DestroyVersions(List.of(1L)))));
    assertThat(fixture.store.log().cachedBytes()).isLessThan(VALUE_BYTES);
    assertThat(SecretValueAccess.of(fixture.store).value(version)).isEmpty();
  }

  @Test
  void sealWipesIt() {
    fixture.store.sealManager().seal();
    assertThat(fixture.store.log().cachedBytes()).isZero();
    assertThatThrownBy(() -> SecretValueAccess.of(fixture.store).value(version)).isInstanceOf(SealedException.class);
  }

  @Test
  void tenantErasureWipesIt() {
    fixture.accept(fixture.encrypt(0, Mutation.of("acme", new TenantEvent.TenantErased(tenant))));
    assertThat(fixture.store.log().cachedBytes()).isLessThan(VALUE_BYTES);
  }
}
