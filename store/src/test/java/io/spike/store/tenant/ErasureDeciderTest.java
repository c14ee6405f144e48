package io.spike.store.tenant;

import io.spike.store.crypto.WrappedKey;
import io.spike.store.metadata.MetadataEvent;
import io.spike.store.proposal.Refusal;
import io.spike.store.tenant.TenantEvent.TenantErased;
import io.spike.store.tenant.TenantEvent.TenantErasureCertified;
import io.spike.store.tenant.TenantEvent.TenantKeysErased;
import io.spike.store.tenant.TenantEvent.TenantPayloadsErased;
import io.spike.store.testing.InMemoryLogView;
import java.util.List;
import org.junit.jupiter.api.Test;

class ErasureDeciderTest {

  private static final long ERASED_AT = 2100;
  private static final WrappedKey OWN_KEY = new WrappedKey(WrappedKey.Type.TENANT, 1, 1, 1, new byte[60]);
  private static final WrappedKey OTHER_KEY = new WrappedKey(WrappedKey.Type.TENANT, 2, 1, 1, new byte[60]);

  private final InMemoryLogView log = new InMemoryLogView();

  @Test
  void systemTenantCannotBeErased() {
    log.head = Tenant.created(0, 1, 1, 1, 1, 1).encode();
    log.assertRefuses(new TenantErased(0), new Refusal.Malformed());
  }

  @Test
  void activeTenantKeepsKeysAndData() {
    log.head = Tenant.created(1, 1, 1, 1, 1, 1).encode();
    log.keysByEntry.put(1L, List.of(OWN_KEY));
    log.assertRefuses(new TenantKeysErased(1, 1), new Refusal.Malformed());
    log.assertRefuses(new TenantPayloadsErased(1, 1), new Refusal.Malformed());
  }

  @Test
  void erasedTenantCannotStandInForAnother() {
    givenErased(0, 0);
    log.keysByEntry.put(1L, List.of(OTHER_KEY));
    log.assertRefuses(new TenantKeysErased(2, 1), new Refusal.TenantUnknown());
  }

  @Test
  void keyRemovalKeepsExactlyOtherTenantsKeys() {
    givenErased(0, 0);
    log.keysByEntry.put(1L, List.of(OWN_KEY, OTHER_KEY));
    log.assertRefuses(new TenantKeysErased(1, 1), new Refusal.Malformed());
    log.proposedKeys = List.of(OWN_KEY, OTHER_KEY);
    log.assertRefuses(new TenantKeysErased(1, 1), new Refusal.Malformed());
    log.proposedKeys = List.of(OTHER_KEY);
    log.assertAccepts(new TenantKeysErased(1, 1));
    log.keysByEntry.put(2L, List.of(OTHER_KEY));
    log.assertRefuses(new TenantKeysErased(1, 2), new Refusal.NothingNew());
  }

  @Test
  void keyRemovalWaitsForRootKeyRotation() {
    givenErased(0, 0);
    log.startRootRotation();
    log.assertRefuses(new TenantKeysErased(1, 1), new Refusal.NotReady());
  }

  @Test
  void dataIsErasedInBoundedSteps() {
    log.append((int) ERASED_AT, new MetadataEvent.MetadataWritten());
    givenErased(10, 0);
    log.assertRefuses(new TenantPayloadsErased(1, 10), new Refusal.NothingNew());
    log.assertAccepts(new TenantPayloadsErased(1, 10 + ErasureDecider.MAX_ENTRIES));
    log.assertRefuses(new TenantPayloadsErased(1, 11 + ErasureDecider.MAX_ENTRIES), new Refusal.Malformed());
    givenErased(ERASED_AT - 1, 0);
    log.assertAccepts(new TenantPayloadsErased(1, ERASED_AT));
    log.assertRefuses(new TenantPayloadsErased(1, ERASED_AT + 1), new Refusal.Malformed());
  }

  @Test
  void dataErasureWaitsForRemovalOfCompactedData() {
    log.append(1, new MetadataEvent.MetadataWritten());
    givenErased(0, 0);
    log.assertAccepts(new TenantPayloadsErased(1, 1));
    log.enableCompaction();
    log.assertRefuses(new TenantPayloadsErased(1, 1), new Refusal.Malformed());
  }

  @Test
  void erasureIsCertifiedOnceAndOnlyWhenComplete() {
    TenantErasureCertified certificate = new TenantErasureCertified(1, ERASED_AT);
    givenErased(ERASED_AT - 1, 0);
    log.assertRefuses(certificate, new Refusal.Malformed());
    givenErased(ERASED_AT, 0);
    log.assertAccepts(certificate);
    givenErased(ERASED_AT, ERASED_AT + 1);
    log.assertRefuses(certificate, new Refusal.NothingNew());
  }

  private void givenErased(long clearedUpTo, long certificateSequence) {
    log.head = new Tenant(1, 1, 1, 1, 1, 1, 1, 0, 0,
        new Tenant.Lifecycle(TenantSettings.NONE, 0, ERASED_AT, clearedUpTo,
            certificateSequence, Tenant.HeldKeyShares.NONE))
        .encode();
  }
}
