package io.spike.nexus.log;

import io.spike.api.Reason;
import io.spike.nexus.call.Failure;
import io.spike.store.EventStore;
import io.spike.store.entry.Subject;
import io.spike.store.log.LogState;
import io.spike.store.metadata.RecordKind;
import io.spike.store.proposal.Mutation;
import io.spike.store.tenant.Tenant;
import java.util.List;

/** Refuses to encrypt new secrets with a key that is known to be compromised. A refusal moves that key's replacement forward. */
public final class CompromisedKeyGuard {

  private CompromisedKeyGuard() {}

  static void checkWrite(EventStore store, LogState view, int number, List<Mutation> mutations) throws Failure {
    Tenant tenant = view.tenants().get(number);
    if (tenant != null && store.compromisedKeys().includesTenantKey(tenant)
        && mutations.stream().anyMatch(CompromisedKeyGuard::mayStoreSecret)) {
      throw notReplacedYet(store, number);
    }
  }

  /** Issuers can have a client secret. */
  private static boolean mayStoreSecret(Mutation mutation) {
    Subject subject = mutation.command().kind().subject();
    return mutation.content().length > 0 && (subject == Subject.SECRET || subject == Subject.ISSUER
        || (subject == Subject.NOTE && RecordKind.TRANSIT_KEY.keyOf(mutation.path()).isPresent()));
  }

  public static void checkEncryption(EventStore store, int number) throws Failure {
    Tenant tenant = store.state().tenants().get(number);
    if (tenant != null && store.compromisedKeys().includesCipherKey(tenant)) {
      throw notReplacedYet(store, number);
    }
  }

  private static Failure notReplacedYet(EventStore store, int number) {
    store.compromisedKeys().addAwaited(number);
    return Failure.notReady(Reason.LAGGING, "the tenant's keys are being replaced after a compromise; retry");
  }
}
