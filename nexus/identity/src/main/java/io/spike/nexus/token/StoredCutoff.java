package io.spike.nexus.token;

import io.spike.identity.SpiffeId;
import io.spike.nexus.access.Credential;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.log.Clocks;
import io.spike.store.EventStore;
import io.spike.store.metadata.RecordKind;
import io.spike.store.metadata.StoredRecord;
import io.spike.store.metadata.TokenCutoff;
import io.spike.store.tenant.Tenant;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An identity's cutoff in this node's state, and the tenant that stores it. */
record StoredCutoff(int tenant, StoredRecord<TokenCutoff> record) {

  private static final int SYSTEM = 0;

  /** The one that applies to a token with these claims. */
  static StoredCutoff read(EventStore store, SpiffeId id, String tenant, Credential.@Nullable Login login)
      throws TenantClosedException {
    return login == null
        ? read(store, id)
        : read(store, new IssuerScopedName(tenant, login.issuer(), login.subject()));
  }

  static StoredCutoff read(EventStore store, SpiffeId id) {
    return new StoredCutoff(SYSTEM, store.metadata().read(SYSTEM, RecordKind.ID_CUTOFF, id.toString()));
  }

  static StoredCutoff read(EventStore store, IssuerScopedName login) throws TenantClosedException {
    return read(store, RecordKind.LOGIN_CUTOFF, login);
  }

  static StoredCutoff read(EventStore store, RecordKind<TokenCutoff> kind, IssuerScopedName login)
      throws TenantClosedException {
    Tenant tenant = store.tenants().number(login.tenant()).map(store.state().tenants()::get)
        .orElseThrow(() -> new TenantClosedException(Tenant.State.ERASED));
    TenantClosedException.requireKeys(tenant.state());
    return new StoredCutoff(tenant.number(), store.metadata().read(tenant.number(), kind,
        TokenCutoff.loginKey(login.issuer(), login.name())));
  }

  TokenCutoff value() {
    return record.value().orElse(TokenCutoff.NONE);
  }

  Optional<Instant> time() {
    return record.value().map(cutoff -> Clocks.instant(cutoff.time()));
  }
}
