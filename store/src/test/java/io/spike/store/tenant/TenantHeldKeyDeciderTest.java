package io.spike.store.tenant;

import io.spike.store.crypto.WrappedKey;
import io.spike.store.proposal.Command;
import io.spike.store.proposal.Refusal;
import io.spike.store.tenant.TenantEvent.TenantKeysMoved;
import io.spike.store.testing.InMemoryLogView;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TenantHeldKeyDeciderTest {

  // The length of a wrapped key shows what wraps it.
  private static final int UNDER_ROOT_KEY = 60;
  private static final int UNDER_HELD_KEY = 88;

  private final InMemoryLogView log = new InMemoryLogView();

  @BeforeEach
  void givenTenantUnderRootKey() {
    log.head = Tenant.created(1, 1, 1, 1, 1, 1).encode();
    log.keysByEntry.put(1L, List.of(key(1, UNDER_ROOT_KEY), key(2, UNDER_ROOT_KEY)));
    log.keysByEntry.put(2L, List.of(key(2, UNDER_ROOT_KEY)));
  }

  @Test
  void switchRewrapsExactlyOwnKeys() {
    log.proposedKeys = List.of(key(1, UNDER_ROOT_KEY), key(2, UNDER_ROOT_KEY));
    log.assertRefuses(holdKey(1, 1L), new Refusal.Malformed());
    log.proposedKeys = List.of(key(1, UNDER_HELD_KEY), key(2, UNDER_HELD_KEY));
    log.assertRefuses(holdKey(1, 1L), new Refusal.Malformed());
    log.proposedKeys = List.of(key(1, UNDER_HELD_KEY), key(2, UNDER_ROOT_KEY));
    log.assertAccepts(holdKey(1, 1L));
  }

  @Test
  void repeatedOrUnrelatedRowIsRejected() {
    log.assertRefuses(holdKey(1, 1L, 1L), new Refusal.NothingNew());
    log.assertRefuses(holdKey(1, 2L), new Refusal.NothingNew());
  }

  @Test
  void keyThatIsNotHeldCannotBeReturned() {
    log.assertRefuses(new TenantCommand.MoveKeys(new TenantKeysMoved(1, 0, new byte[32], List.of(), List.of(1L)), 1),
        new Refusal.NothingNew());
  }

  @Test
  void systemTenantCannotHoldKey() {
    log.head = Tenant.created(0, 1, 1, 1, 1, 1).encode();
    log.assertRefuses(holdKey(0, 1L), new Refusal.Malformed());
  }

  @Test
  void switchWaitsForUnsealAndRootKeyRotation() {
    givenHeldKey(TenantSettings.of(TenantSetting.SEALED, 1));
    log.assertRefuses(holdKey(1, 1L), new Refusal.TenantSealed());
    log.startRootRotation();
    log.assertRefuses(holdKey(1, 1L), new Refusal.NotReady());
  }

  @Test
  void newKeyMustBeWrappedByHeldKey() {
    givenHeldKey(TenantSettings.NONE);
    log.proposedKeys = List.of(key(1, UNDER_ROOT_KEY));
    log.assertRefuses(new TenantCommand.RotateTenantKey(1), new Refusal.StaleEpoch());
    log.proposedKeys = List.of(key(1, UNDER_HELD_KEY));
    log.assertAccepts(new TenantCommand.RotateTenantKey(1));
  }

  private void givenHeldKey(TenantSettings settings) {
    log.head = new Tenant(1, 1, 1, 1, 1, 1, 1, 0, 0,
        new Tenant.Lifecycle(settings, 0, 0, 0, 0, new Tenant.HeldKeyShares(1, 1, 1))).encode();
  }

  private static Command holdKey(int tenant, Long... entries) {
    return new TenantCommand.MoveKeys(
        new TenantKeysMoved(tenant, 1, new byte[32], List.of(new byte[32]), List.of(entries)), 1);
  }

  private static WrappedKey key(int tenant, int length) {
    return new WrappedKey(WrappedKey.Type.TENANT, tenant, 2, 1, new byte[length]);
  }
}
