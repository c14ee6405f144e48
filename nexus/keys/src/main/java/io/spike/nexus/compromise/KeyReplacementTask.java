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
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Replaces compromised tenant and cipher keys. The leader derives its work from the log, so any leader can continue.
 * Every node first replaces the keys that its own requests are waiting for.
 */
public final class KeyReplacementTask {

  private static final Duration INTERVAL = Duration.ofMillis(250);

  private final EventStore store;
  private final TenantRotations rotations;
  private final RunCondition isLeader;
  /** The token key version for which no compromised key is left. */
  private int completedVersion;

  private KeyReplacementTask(EventStore store, TenantRotations rotations, RunCondition isLeader) {
    this.store = store;
    this.isLeader = isLeader;
    this.rotations = rotations;
  }

  public static RunningTask start(EventStore store, RaftNode raft, TenantRotations rotations) {
    KeyReplacementTask task = new KeyReplacementTask(store, rotations, RunCondition.leader(store, raft));
    return PeriodicTask.every("key-replacement", INTERVAL, task::run).onlyWhen(RunCondition.unsealed(store)).start();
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
    Deque<Integer> pending = new ArrayDeque<>();
    if (isLeader.isMet()) {
      tenants.forEach(tenant -> pending.add(tenant.number()));
    }
    Deque<Integer> awaited = new ArrayDeque<>(store.compromisedKeys().takeAwaited());
    Set<Integer> attempted = new HashSet<>();
    Exception failure = null;
    while (!awaited.isEmpty() || !pending.isEmpty()) {
      int number = (awaited.isEmpty() ? pending : awaited).remove();
      try {
        // Once in a run, so that a tenant that cannot proceed does not hold up the others.
        if (attempted.add(number)) {
          replaceKeys(number);
        }
      } catch (InterruptedException | UnavailableException e) {
        throw e;
      } catch (Exception e) {
        // One tenant must not keep the others from writing.
        failure = e;
      }
      awaited.addAll(store.compromisedKeys().takeAwaited());
    }
    if (failure != null) {
      throw failure;
    }
  }

  private void replaceKeys(int number) throws Exception {
    if (!store.keys().isTenantLoaded(number)) {
      return;
    }
    String name = store.tenants().name(number).orElseThrow();
    Tenant tenant = currentState(number);
    if (store.compromisedKeys().includesCipherKey(tenant)) {
      rotations.replaceCipherKey(tenant, name);
    }
    // Another node may have replaced it meanwhile.
    tenant = currentState(number);
    if (store.compromisedKeys().includesTenantKey(tenant) && !tenant.isReencrypting()) {
      rotations.replaceTenantKey(name);
    }
  }

  private Tenant currentState(int number) {
    return Objects.requireNonNull(store.state().tenants().get(number));
  }
}
