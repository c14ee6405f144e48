package io.spike.nexus.upgrade;

import io.spike.api.Issuer;
import io.spike.api.UpgradeCheckResponse;
import io.spike.api.UpgradeFinding;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.cluster.DiskReserve;
import io.spike.nexus.cluster.DiskSpace;
import io.spike.nexus.cluster.NodeStatus;
import io.spike.nexus.issuer.Issuers;
import io.spike.nexus.log.LogReader;
import io.spike.raft.RaftNode;
import io.spike.raft.model.PeerReport;
import io.spike.store.EventStore;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.crypto.SealedException;
import io.spike.store.index.AuditIndex;
import io.spike.store.log.LogState;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.tenant.Tenant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Searches the nodes and every tenant for the conditions in the changelog's upgrade notes. Thread-safe. */
public final class UpgradeChecks {

  /** A page ends with the tenant that reaches one of these. */
  private static final int PAGE_TENANTS = 100;
  private static final int PAGE_POLICIES = 2000;

  private final EventStore store;
  private final LogReader reader;
  private final RaftNode raft;
  private final Issuers issuers;
  private final TokenCreatorSearch tokenCreators;

  public UpgradeChecks(EventStore store, LogReader reader, RaftNode raft, Issuers issuers, AuditIndex index) {
    this.store = store;
    this.reader = reader;
    this.raft = raft;
    this.issuers = issuers;
    this.tokenCreators = new TokenCreatorSearch(index);
  }

  /** @param firstTenant the number of the page's first tenant; the page of the system tenant also covers the nodes */
  public Result<UpgradeCheckResponse> check(Call call, int firstTenant) throws Exception {
    List<PeerReport> peers = firstTenant == 0 ? Upgrades.queryPeers(raft) : List.of();
    return reader.read(call, view -> {
      List<UpgradeFinding> findings = new ArrayList<>();
      peers.forEach(peer -> checkNode(peer).ifPresent(findings::add));
      TokenCreationCheck creation = new TokenCreationCheck(store, tokenCreators, issuers, findings::add);
      int tenant = firstTenant;
      int last = view.state().largestTenant();
      for (int policies = 0; tenant <= last && tenant - firstTenant < PAGE_TENANTS
          && policies < PAGE_POLICIES; tenant++) {
        policies += checkTenant(view.state(), tenant, creation, findings);
      }
      return new UpgradeCheckResponse(findings, tenant <= last ? tenant : 0, FeatureLevel.NEWEST);
    });
  }

  /** Counts the findings that hold the level at the floor, in this node's state. Needs the keys. */
  int countUnsafeSettings() {
    List<UpgradeFinding> findings = new ArrayList<>();
    LogState view = store.state();
    checkSettings(view, 0, "", new TokenCreationCheck(store, tokenCreators, issuers, findings::add), findings);
    new DeletedNewestVersions(store, view, 0, "", findings::add).check();
    requireUnsealed();
    return (int) findings.stream().filter(UpgradeFinding::holds).count();
  }

  /** Counts the findings that need confirmation below the floor, in every tenant that is not sealed. Needs the keys. */
  int countWidenedAccess() {
    List<UpgradeFinding> findings = new ArrayList<>();
    LogState view = store.state();
    view.tenants().keySet().forEach(tenant -> checkWidenedAccess(view, tenant, findings));
    requireUnsealed();
    return findings.size();
  }

  private void checkWidenedAccess(LogState view, int tenant, List<UpgradeFinding> findings) {
    if (view.requireCluster().featureLevel() < WidenedAccess.UNTIL_LEVEL && store.keys().isTenantLoaded(tenant)) {
      WidenedAccess check = new WidenedAccess(store.tenants().name(tenant).orElse(""), findings::add);
      store.policies().activePolicies(tenant).all().forEach(check::checkPolicy);
      issuers.definitions(tenant).forEach(check::checkIssuer);
    }
  }

  /** A node that was sealed during a count appeared to have no settings. */
  private void requireUnsealed() {
    if (!store.keys().isTenantLoaded(0)) {
      throw new SealedException("this node was sealed while it checked the settings for the upgrade");
    }
  }

  private static Optional<UpgradeFinding> checkNode(PeerReport peer) {
    if (!peer.reachable()) {
      return Optional.of(UpgradeFinding.withoutHold(UpgradeFinding.NOT_CHECKED, "", peer.id(),
          "the node is unreachable; start it, or remove it from the cluster"));
    }
    return NodeStatus.decode(peer.status()).diskSpace().hasReached(DiskSpace.Level.LOW)
        ? Optional.of(UpgradeFinding.withoutHold("disk-reserve", "", peer.id(),
            "the node is so near its disk reserve that writes may be refused; " + DiskReserve.ADVICE))
        : Optional.empty();
  }

  /** Returns its work, counted in policies. */
  private int checkTenant(LogState view, int tenant, TokenCreationCheck creation, List<UpgradeFinding> findings) {
    Tenant record = view.tenants().get(tenant);
    if (record == null || record.state() == Tenant.State.ERASED) {
      return 0;
    }
    String name = store.tenants().name(tenant).orElse("");
    checkWidenedAccess(view, tenant, findings);
    int policies = store.keys().isTenantLoaded(tenant) ? checkSettings(view, tenant, name, creation, findings) : 0;
    // Again, because a tenant that was sealed meanwhile appeared to have no policies.
    if (!store.keys().isTenantLoaded(tenant)) {
      findings.add(UpgradeFinding.withoutHold(UpgradeFinding.NOT_CHECKED, name, "",
          "the tenant is sealed, so its policies and issuers cannot be read; "
              + (view.requireCluster().featureLevel() < WidenedAccess.UNTIL_LEVEL
                  ? "when you unseal it after the upgrade, review its policies with 'execute' or 'super', and the roles of its issuers"
                  : "unseal it and check again")));
      return 0;
    }
    // A secret costs far less to check than a policy.
    return policies + new DeletedNewestVersions(store, view, tenant, name, findings::add).check() / 50;
  }

  /** Checks a tenant's policies and issuers, and returns the number of policies. */
  private int checkSettings(LogState view, int tenant, String name, TokenCreationCheck creation,
      List<UpgradeFinding> findings) {
    Collection<ActivePolicy> policies = store.policies().activePolicies(tenant).all();
    new ImportedPolicyChecks(store, name, findings::add).check(policies);
    new PolicyPatternChecks(name, findings::add).check(policies);
    UpgradeRules rules = new UpgradeRules(name, view.requireCluster().featureLevel(), findings::add);
    for (ActivePolicy policy : policies) {
      rules.checkPolicy(policy, UpgradeRules.writerScope(store, policy));
    }
    for (Issuer issuer : issuers.definitions(tenant)) {
      rules.checkIssuer(issuer, issuers.warnings(issuer));
      creation.check(tenant, issuer);
      rules.checkBlocks(issuer, issuers.sourcesOfPendingBlocks(issuer));
    }
    return policies.size();
  }
}
