package io.spike.nexus.secret;

import io.spike.api.DerivedKey;
import io.spike.api.RotationRule;
import io.spike.api.SecretType;
import io.spike.api.SetRotationRequest;
import io.spike.api.secret.PendingPaths;
import io.spike.nexus.access.DeniedException;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.metadata.StoredDerivedKey;
import io.spike.store.metadata.StoredRotation;
import io.spike.store.tenant.TenantPath;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Authorizes and applies what one request changes in a rule's derived keys.
 *
 * @param rule as requested
 * @param secret the rule's own
 */
record DerivedKeyChange(RotationRecords records, Call call, SetRotationRequest request, RotationRule rule,
    SecretState secret) {
  /** For a rule's keys, removed ones included, and for the rules that have written to one secret. */
  private static final int MAX_STORED = 64;

  /** The controller may read and write more than the caller, who must not gain that through a rule. */
  void authorize(List<DerivedKey> keys) throws DeniedException, Failure {
    for (DerivedKey key : keys) {
      String path = key.fullPath(request.path());
      if (!key.path().isEmpty() && (SecretPaths.validationError(path) != null || path.equals(request.path())
          || !TenantPath.parse(path).path().equals(key.path()) || key.path().startsWith(PendingPaths.FOLDER))) {
        throw Failure
            .badRequest("the path of a derived key must be empty, or that of another secret of the same tenant");
      }
      if (!records.allows(call, Operation.SECRET_GET, request.path())
          || !records.allows(call, Operation.SECRET_METADATA_UPDATE, path)) {
        throw call.permissions()
            .explainedDenial("a derived key needs the permissions to read " + request.path() + " and to write " + path);
      }
    }
  }

  /** Two rules for one key would overwrite each other without end. */
  void requireFreeDestinations() throws Failure {
    for (String key : rule.credentialKeys()) {
      requireFree(secret, request.path(), key);
    }
    for (DerivedKey key : rule.derivedKeys()) {
      String path = key.fullPath(request.path());
      SecretState destination = records.latest(path);
      if (destination.currentVersionNumber() == 0) {
        throw Failure.badRequest(path + " has no current version; write it before you derive a key in it");
      }
      if (destination.attributes().type() == SecretType.WORKLOAD) {
        throw Failure.badRequest("the rotation controller cannot read " + path
            + ", which is bound to one workload; restrict it with a policy instead");
      }
      requireFree(destination, path, key.key());
    }
  }

  private void requireFree(SecretState destination, String path, String key) throws Failure {
    if (!destination.managedKeys(path).getOrDefault(key, request.path()).equals(request.path())) {
      throw Failure.badRequest(
          "another rotation rule manages the key " + key + " of " + path + "; remove it from that rule first");
    }
  }

  /** Precedes the rule's change, so that reports and warnings find every derived key from its secret. */
  void markDestinations() throws Exception {
    TenantPath source = TenantPath.parse(request.path());
    for (String path : rule.derivedPaths()) {
      records.updateOther(call, new TenantPath(source.tenant(), path), old -> {
        MetadataFields next = old
            .withDerivedFrom(Stream.concat(old.derivedFrom().stream(), Stream.of(source.path())).toList());
        if (next.derivedFrom().size() > MAX_STORED) {
          throw Failure.badRequest(MAX_STORED + " rules have already derived keys in " + path + "; use another secret");
        }
        return next;
      });
    }
  }

  List<StoredDerivedKey> applyTo(StoredRotation old) throws Failure {
    for (DerivedKey key : request.removedDerivedKeys()) {
      if (old.derivedKeys().stream().map(StoredDerivedKey::key).noneMatch(key::hasDestinationOf)
          || rule.derivedKeys().stream().anyMatch(key::hasDestinationOf)) {
        throw Failure.badRequest(
            "a derived key to remove must be in the stored rule, and not in the request's; see 'spike secret rotation get'");
      }
    }
    List<StoredDerivedKey> next = new ArrayList<>();
    for (StoredDerivedKey stored : old.derivedKeys()) {
      if (rule.derivedKeys().stream().anyMatch(stored.key()::hasDestinationOf)) {
        continue;
      }
      if (stored.isActive()) {
        next.add(request.removedDerivedKeys().stream().anyMatch(stored.key()::hasDestinationOf)
            ? stored.removed(secret.time())
            : stored);
      } else if (new LiveCredentials(old, secret).mayBeKnownAt(stored.removedAt())) {
        next.add(stored);
      }
    }
    rule.derivedKeys().forEach(key -> next.add(new StoredDerivedKey(key, call.principal().toString(),
        call.principal().login(), secret.currentVersionNumber(), 0)));
    if (next.size() > MAX_STORED) {
      throw Failure.badRequest(
          "too many removed derived keys still have a working credential; run 'spike secret rotate --revoke' first");
    }
    return next;
  }
}
