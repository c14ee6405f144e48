package io.spike.nexus.upgrade;

import io.spike.nexus.issuer.CopiedDefaultRoles;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.log.UpgradeEntry;
import io.spike.nexus.policy.ScopedPolicyFilter;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunCondition;
import io.spike.raft.RaftNode;
import io.spike.store.EventStore;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.PolicyCommand;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Mutation;
import io.spike.store.tenant.Tenant;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the access that earlier releases stored although nobody intended it, once the upgrade is finalized. A sealed
 * tenant is repaired when it is unsealed. Each repair is an ordinary entry, so a new leader only has to look again.
 */
public final class UpgradeRepairs {

  private static final Logger LOG = LoggerFactory.getLogger(UpgradeRepairs.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(5);
  /** Loading all tenants at once would compete with the requests that a new leader has to serve. */
  private static final int TENANTS_PER_RUN = 200;

  private final EventStore store;
  private final LogWriter writer;
  private final CopiedDefaultRoles defaultRoles;
  private final Caller caller;
  /** Only the task's thread uses it. */
  private final Set<Integer> visited = new HashSet<>();

  /** @param self this node's SPIFFE ID */
  public UpgradeRepairs(EventStore store, LogWriter writer, String self) {
    this.store = store;
    this.writer = writer;
    this.defaultRoles = new CopiedDefaultRoles(store, writer);
    this.caller = new Caller(self, "the upgrade removes unintended access", "");
  }

  public PeriodicTask task(RaftNode raft) {
    return PeriodicTask.of("upgrade-repairs", INTERVAL, this::run).onlyWhen(RunCondition.writableLeader(store, raft));
  }

  private Duration run() throws Exception {
    if (store.state().requireCluster().featureLevel() < FeatureLevel.UPGRADE_REPAIRS) {
      return INTERVAL;
    }
    List<Tenant> pending = UpgradeEntry.startsAtOrAbove(store, FeatureLevel.UPGRADE_REPAIRS)
        ? List.of()
        : store.state().tenants().values().stream()
            .filter(tenant -> tenant.state() != Tenant.State.ERASED && !visited.contains(tenant.number())).toList();
    if (pending.isEmpty()) {
      return PeriodicTask.FOREVER;
    }
    repairAll(pending.stream().filter(tenant -> store.keys().isTenantLoaded(tenant.number())).limit(TENANTS_PER_RUN)
        .toList());
    return INTERVAL;
  }

  /** A tenant whose repair fails must not keep the others waiting. */
  private void repairAll(List<Tenant> tenants) throws Exception {
    Exception failure = null;
    for (Tenant tenant : tenants) {
      try {
        repair(tenant);
      } catch (InterruptedException e) {
        throw e;
      } catch (Exception e) {
        failure = e;
      }
    }
    if (failure != null) {
      throw failure;
    }
  }

  private void repair(Tenant tenant) throws Exception {
    int number = tenant.number();
    if (!store.issuers().definitionSequences(number).isEmpty()) {
      defaultRoles.replace(number, UpgradeEntry.sequenceOf(store, FeatureLevel.UPGRADE_REPAIRS), caller,
          UpgradeRepairs::deadline);
    }
    if (store.policies().count(tenant) > 0) {
      for (ActivePolicy policy : store.policies().activePolicies(number).all()) {
        if (UpgradeRules.writerScope(store, policy).filter(scope -> ScopedPolicyFilter.escapes(scope, policy.text()))
            .isPresent()) {
          delete(number, policy);
        }
      }
    }
    // A tenant that was sealed meanwhile appeared to have no policies.
    if (store.keys().isTenantLoaded(number)) {
      visited.add(number);
    }
  }

  private void delete(int tenant, ActivePolicy policy) throws Exception {
    writer.write(UUID.randomUUID().toString(),
        List.of(Mutation.of(policy.name(), new PolicyCommand.DeletePolicy(OptionalLong.of(policy.version())))),
        deadline(), _ -> new LogWriter.Authorized(tenant, caller, /* onlyRevokes= */ true));
    LOG.info("deleted the policy of entry {}, which reached outside its author's scope", policy.sequence());
  }

  private static Instant deadline() {
    return Instant.now().plus(COMMIT_TIMEOUT);
  }
}
