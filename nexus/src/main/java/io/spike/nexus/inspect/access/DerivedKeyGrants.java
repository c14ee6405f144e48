package io.spike.nexus.inspect.access;

import io.spike.api.DerivedKey;
import io.spike.api.DerivedKeyGrantsResponse;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.secret.MetadataReader;
import io.spike.nexus.secret.SecretState;
import io.spike.nexus.tenant.Tenants;
import io.spike.store.metadata.StoredDerivedKey;
import io.spike.store.tenant.TenantPath;

/**
 * Decides which derived keys in other secrets a controller may write now. A rule would otherwise keep delivering new
 * passwords to an author who has lost access. Thread-safe.
 */
public record DerivedKeyGrants(LogReader reader, AccessRules rules, MetadataReader metadata) {
  public Result<DerivedKeyGrantsResponse> find(Call call, String path) throws Exception {
    return reader.read(call, view -> {
      if (!call.permissions().allows(Operation.SECRET_METADATA, path, view.state())) {
        throw call.permissions().explainedDenial("this also needs the permission to read the secret's metadata");
      }
      TenantPath at = TenantPath.parse(path);
      SecretState secret = metadata.latest()
          .secretWithoutVersions(view.tenantNumber(at.tenant()).orElseThrow(Tenants::notFound), at.path());
      AccessEvaluator access = rules.evaluator(call, view);
      return new DerivedKeyGrantsResponse(secret.metadata().rotation().stream()
          .flatMap(rule -> rule.derivedKeys().stream())
          .filter(stored -> stored.isActive() && !stored.key().path().isEmpty() && isOwner(secret, path, stored.key())
              && isAuthorAllowed(access, stored, path))
          .map(stored -> new DerivedKeyGrantsResponse.DerivedKeyGrant(stored.key(), stored.version())).toList(), null);
    });
  }

  /** Concurrent requests or an import can give a key to two rules. */
  private static boolean isOwner(SecretState secret, String path, DerivedKey key) {
    return path.equals(secret.related().secret(key.path()).managedKeys(key.fullPath(path)).get(key.key()));
  }

  private boolean isAuthorAllowed(AccessEvaluator access, StoredDerivedKey stored, String path) {
    return KnownIdentities.parseId(stored.author())
        .map(id -> rules.callers().ofRecord(id, stored.login(), rules.store().state().sequence()))
        .filter(author -> author.canAuthenticate()
            && access.decide(author.principal(), AccessRequest.read(path)).isGranted()
            && access.decide(author.principal(),
                AccessRequest.of(Operation.SECRET_METADATA_UPDATE, stored.key().fullPath(path))).isGranted())
        .isPresent();
  }
}
