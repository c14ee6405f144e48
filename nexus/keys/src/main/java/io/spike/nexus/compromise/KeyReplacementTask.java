package io.spike.nexus.compromise;

import io.spike.nexus.seal.TenantRotations;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunCondition;
import io.spike.nexus.task.RunningTask;
import io.spike.raft.RaftNode;
import io.spike.raft.model.UnavailableException;
import io.spike.store.CompromisedKeys;
import io.spike.store.EventStore;
import io.spike.store.tenant.Tenant;
import java.time.Duration;
import java.util.List;

/** The leader's task that replaces compromised tenant and cipher keys. It derives its work from the log, so any leader can continue. */
public final class KeyReplacementTask {

  private static final Duration INTERVAL = Duration.ofMillis(250);

  private final EventStore store;
  private final TenantRotations rotations;
  /** The token key version for which no compromised key is left. */
  private int completedVersion;

  private KeyReplacementTask(EventStore store, TenantRotations rotations) {
    this.store = store;
    this.rotations = rotations;
  }

  public static RunningTask start(EventStore store, RaftNode raft, TenantRotations rotations) {
    return PeriodicTask.every("key-replacement", INTERVAL, new KeyReplacementTask(store, rotations)::run)
        .onlyWhen(RunCondition.unsealedLeader(store, raft)).start();
  }

  private void run() throws Exception {
    int version = store.compromisedKeys().latestRecovery().map(CompromisedKeys.Recovery::rootEpoch).orElse(0);
    if (version == completedVersion || store.state().requireCluster().isFrozen()) {
      return;
    }
    List<Tenant> tenants = store.compromisedKeys().tenants();
    if (tenants.isEmpty()) {
      completedVersion = version;
    }
    Exception failure = null;
    for (Tenant tenant : tenants) {
      try {
        replaceKeys(tenant);
      } catch (InterruptedException | UnavailableException e) {
        throw e;
      } catch (Exception e) {
        // One tenant must not keep the others from writing.
        failure = e;
      }
    }
    if (failure != null) {
      throw failure;
    }
  }

  private void replaceKeys(Tenant tenant) throws Exception {
    if (!store.keys().isTenantLoaded(tenant.number())) {
      return;
    }
    String name = store.tenants().name(tenant.number()).orElseThrow();
    if (store.compromisedKeys().includesCipherKey(tenant)) {
      rotations.replaceCipherKey(tenant, name);
    }
    if (store.compromisedKeys().includesTenantKey(tenant) && !tenant.isReencrypting()) {
      rotations.replaceTenantKey(name);
    }
  }
}
