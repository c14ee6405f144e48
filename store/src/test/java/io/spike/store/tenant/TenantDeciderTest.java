package io.spike.store.tenant;

import io.spike.store.cluster.FeatureLevel;
import io.spike.store.crypto.WrappedKey;
import io.spike.store.proposal.Refusal;
import io.spike.store.tenant.TenantEvent.CipherKeyImported;
import io.spike.store.tenant.TenantEvent.TenantChanged;
import io.spike.store.tenant.TenantEvent.TenantCreated;
import io.spike.store.testing.InMemoryLogView;
import java.util.List;
import org.junit.jupiter.api.Test;

class TenantDeciderTest {

  private final InMemoryLogView log = new InMemoryLogView();

  @Test
  void systemTenantCannotBeSuspended() {
    TenantSettings suspended = TenantSettings.of(TenantSetting.SUSPENDED, 1);
    log.head = Tenant.created(0, 1, 1, 1, 1, 1).encode();
    log.assertRefuses(new TenantChanged(0, suspended), new Refusal.Malformed());
    log.head = Tenant.created(1, 1, 1, 1, 1, 1).encode();
    log.assertAccepts(new TenantChanged(1, suspended));
  }

  @Test
  void creationNeedsSystemTenantAndCurrentRootKey() {
    log.proposedKeys = TenantDecider.FIRST_KEYS.stream()
        .map(type -> new WrappedKey(type, 2, type == WrappedKey.Type.NAME ? 0 : 1, 1, new byte[60])).toList();
    log.assertAccepts(new TenantCreated(2));
    log.proposerRootEpoch = 2;
    log.assertRefuses(new TenantCreated(2), new Refusal.StaleEpoch());
    log.tenant = 1;
    log.assertRefuses(new TenantCreated(2), new Refusal.Malformed());
  }

  @Test
  void largestNumberIsTakenAtEveryLevel() {
    log.setFeatureLevel(FeatureLevel.FIRST);
    log.assertRefuses(new TenantCreated(1), new Refusal.TenantNumberTaken());
  }

  @Test
  void importedKeyIsCheckedOnceValidationIsStrict() {
    log.head = Tenant.created(1, 1, 1, 1, 1, 1).encode();
    log.proposedKeys = List.of(new WrappedKey(WrappedKey.Type.IMPORTED_CIPHER, 2, 0, 1, new byte[60]));
    log.setFeatureLevel(FeatureLevel.STRICT_VALIDATION - 1);
    log.assertAccepts(new CipherKeyImported(1));
    log.setFeatureLevel(FeatureLevel.STRICT_VALIDATION);
    log.assertRefuses(new CipherKeyImported(1), new Refusal.Malformed());
    log.proposedKeys = List.of(new WrappedKey(WrappedKey.Type.IMPORTED_CIPHER, 1, 0, 1, new byte[60]));
    log.assertAccepts(new CipherKeyImported(1));
  }
}
