package io.spike.nexus.inspect.access;

import io.spike.api.DerivedKey;
import io.spike.api.DerivedKeyGrantsResponse;
import io.spike.api.RevocationImpactResponse.StalledKey;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.ReadView;
import io.spike.nexus.secret.MetadataReader;
import io.spike.nexus.secret.SecretState;
import io.spike.nexus.tenant.Tenants;
import io.spike.store.metadata.StoredDerivedKey;
import io.spike.store.metadata.StoredRotation;
import io.spike.store.tenant.TenantPath;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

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

  /** The derived keys of a rule that a controller would not write now. */
  public List<StalledKey> findStalled(Call call, ReadView view, String path, SecretState secret) {
    AccessEvaluator access = rules.evaluator(call, view);
    List<StalledKey> stalled = new ArrayList<>();
    for (StoredDerivedKey stored : secret.metadata().rotation().map(StoredRotation::derivedKeys).orElse(List.of())) {
      DerivedKey key = stored.key();
      if (!stored.isActive() || key.path().isEmpty()
          || (isOwner(secret, path, key) && isAuthorAllowed(access, stored, path))) {
        continue;
      }
      String destination = key.fullPath(path);
      String obstacle = "";
      if (!call.permissions().allows(Operation.SECRET_GET, path, view.state()) || !Stream.of(path, destination)
          .allMatch(each -> call.permissions().allows(Operation.SECRET_METADATA_UPDATE, each, view.state()))) {
        obstacle = "it needs a new author, and you lack the permissions to derive it";
      } else if (secret.related().secret(key.path()).currentVersionNumber() == 0) {
        obstacle = "its secret has no current version";
      } else if (!isOwner(secret, path, key)) {
        obstacle = "this rule no longer manages it";
      } else if (isGrantedToAuthor(access.countingOnDemand(), stored, AccessRequest.read(destination))) {
        // A takeover would deliver the new password to the author.
        obstacle = "its author may no longer derive it, but can still read it";
      }
      stalled.add(new StalledKey(key, destination, obstacle));
    }
    return stalled;
  }

  /** Concurrent requests or an import can give a key to two rules. */
  private static boolean isOwner(SecretState secret, String path, DerivedKey key) {
    return path.equals(secret.related().secret(key.path()).managedKeys(key.fullPath(path)).get(key.key()));
  }

  private boolean isAuthorAllowed(AccessEvaluator access, StoredDerivedKey stored, String path) {
    return isGrantedToAuthor(access, stored, AccessRequest.read(path))
        && isGrantedToAuthor(access, stored,
            AccessRequest.of(Operation.SECRET_METADATA_UPDATE, stored.key().fullPath(path)));
  }

  private boolean isGrantedToAuthor(AccessEvaluator access, StoredDerivedKey stored, AccessRequest request) {
    return KnownIdentities.parseId(stored.author())
        .map(id -> rules.callers().ofRecord(id, stored.login(), rules.store().state().sequence()))
        .filter(author -> author.canAuthenticate()
            && access.decide(author.principal(), request).isGranted())
        .isPresent();
  }
}
