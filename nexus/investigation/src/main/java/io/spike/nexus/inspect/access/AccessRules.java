package io.spike.nexus.inspect.access;

import io.spike.nexus.access.Authorizer;
import io.spike.nexus.call.Call;
import io.spike.nexus.issuer.KnownCallers;
import io.spike.nexus.log.ReadView;
import io.spike.nexus.secret.SecretBindingLookup;
import io.spike.nexus.subject.VisibleIssuers;
import io.spike.store.EventStore;
import io.spike.store.index.IndexReader;

/** What reports need to decide requests and to know their callers. Thread-safe. */
public record AccessRules(EventStore store, Authorizer authorizer, KnownCallers callers, SecretBindingLookup bindings) {

  public AccessEvaluator evaluator(Call call, ReadView view) {
    return new AccessEvaluator(store, authorizer, bindings, view, call.mode().asOf());
  }

  /** For a view of the present. */
  public AccessEvaluator evaluator(ReadView view) {
    return new AccessEvaluator(store, authorizer, bindings, view, null);
  }

  public VisibleIssuers issuers(Call call, ReadView view) {
    return new VisibleIssuers(callers, call.principal(), view.position().sequence());
  }

  public KnownIdentities identities(Call call, ReadView view, IndexReader indexReader) {
    return new KnownIdentities(store, authorizer, callers.credentialsAt(view.position().sequence()), indexReader, call);
  }

  RoleGrantFinder roles(Call call, ReadView view) {
    return new RoleGrantFinder(callers.credentialsAt(view.position().sequence()), call.principal());
  }
}
