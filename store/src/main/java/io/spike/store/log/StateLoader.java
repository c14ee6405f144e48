package io.spike.store.log;

import io.spike.store.cluster.Cluster;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.Subject;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.RowKeys;
import io.spike.store.tenant.Tenant;
import java.util.HashMap;
import java.util.Map;

/** Completes a stored {@link LogState} with the cluster, tenants and key count, which are kept in rows of their own. */
final class StateLoader {

  private StateLoader() {}

  static LogState load(GuardedDatabase rows, LogState storedState) {
    byte[] clusterHead = rows.get(Family.HEADS, RowKeys.head(0, Subject.CLUSTER, BlindedName.NONE));
    Map<Integer, Tenant> tenants = new HashMap<>();
    byte[] prefix = RowKeys.headPrefix(0, Subject.TENANT);
    rows.scan(Family.HEADS, prefix, prefix, (_, value) -> {
      Tenant tenant = Tenant.decode(value);
      tenants.put(tenant.number(), tenant);
      return true;
    });
    return new LogState(storedState.raftPosition(), storedState.sequence(), storedState.logTime(), storedState.root(),
        clusterHead == null ? null : Cluster.decode(clusterHead), tenants, countKeyRows(rows),
        tenants.values().stream().mapToLong(Tenant::authorizationSequence).max().orElse(0));
  }

  private static long countKeyRows(GuardedDatabase rows) {
    long[] count = new long[1];
    rows.scan(Family.KEYS, new byte[0], new byte[0], (_, _) -> {
      count[0]++;
      return true;
    });
    return count[0];
  }
}
