package io.spike.store;

import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.Subject;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.projection.TenantScopes;
import io.spike.store.proposal.EncryptionContext;
import io.spike.store.secret.VersionEntries;
import java.util.List;

/**
 * Supplies what a command needs from the current log before it is encrypted, such as the next tenant number or the
 * scopes (folders with quotas) that contain a path.
 *
 * @param keys keys of the target tenant
 * @param scopes at least as new as {@code authorizedState}; if a scope is newer, the log rejects what was authorized
 *     before it
 * @param authorizedState the log state that the commands were authorized against
 * @param nextTenant the number for a tenant that the commands create
 */
record LiveEncryptionContext(LogStore log, TenantKeys keys, TenantScopes scopes, LogState authorizedState,
    int nextTenant)
    implements
      EncryptionContext {

  @Override
  public int scope(String folder) {
    return scopes.number(keys.tenant(), folder);
  }

  @Override
  public List<Integer> scopesOf(String path) {
    return scopes.of(keys.tenant(), path);
  }

  @Override
  public int featureLevel() {
    Cluster cluster = authorizedState.cluster();
    return cluster == null ? FeatureLevel.FIRST : cluster.featureLevel();
  }

  @Override
  public List<Long> valueSequencesOf(String path, List<Long> versions) {
    return log.secret(keys.tenant(), keys.blindPath(Subject.SECRET, path))
        .map(head -> VersionEntries.of(head, versions, log::requireEntry).values().stream()
            .filter(entry -> log.hasPayload(entry, PayloadType.VALUE)).toList())
        .orElse(List.of());
  }
}
