package io.spike.nexus.move;

import io.spike.nexus.policy.PolicyDraft;
import io.spike.nexus.tenant.OperatorLockout;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.move.Inventory;
import io.spike.store.move.MovedPolicy;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.PolicyCommand;
import io.spike.store.policy.PolicyHistory;
import io.spike.store.policy.PolicySet;
import io.spike.store.policy.PolicyText;
import io.spike.store.proposal.Mutation;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/** Imports the policies of one chunk. */
record PolicyImport(ChunkImport run) {

  void importAll() throws Exception {
    for (String name : run.missingInSource(Inventory.Section.POLICIES,
        tenant -> PolicySet.withoutStarts(run.store.policies().activePolicies(tenant).all()).stream()
            .map(ActivePolicy::name),
        run.chunk.policies().stream().map(MovedPolicy::name))) {
      PolicyHistory.Change last = lastChange(name).orElseThrow();
      if (run.provenanceAt(last.sequence()) == Provenance.IMPORTED) {
        run.change("policy " + name, "delete it",
            () -> run.write(Mutation.of(name, new PolicyCommand.DeletePolicy(OptionalLong.of(last.version())))));
      } else {
        run.report("policy " + name, ChunkImport.ONLY_HERE);
      }
      active(name).ifPresent(_ -> run.addUnrevoked("policy " + name));
    }
    for (MovedPolicy exported : run.chunk.policies()) {
      MovedPolicy policy = respell(exported);
      Predicate<ActivePolicy> mayGrantMore = local -> !local.text().isRestrictionOf(policy.text())
          && !local.text().isRestrictionOf(exported.text());
      if (!run.isPreparing() || active(policy.name()).filter(mayGrantMore).isPresent()) {
        importPolicy(policy, exported.text());
      }
      active(policy.name()).filter(mayGrantMore).ifPresent(_ -> run.addUnrevoked("policy " + policy.name()));
    }
  }

  /** A policy that has no explicit spelling moves as it is, because its holders must not lose access. */
  private MovedPolicy respell(MovedPolicy exported) {
    String tenant = run.chunk.source().tenant();
    PolicyDraft draft = PolicyDraft.of(exported.name(), exported.text());
    return draft.validationError() != null || draft.toActivePolicy(tenant).mistakes(tenant).isEmpty()
        ? exported
        : draft.respell(tenant, FeatureLevel.NEWEST)
            .map(explicit -> new MovedPolicy(exported.name(), explicit.toPolicyText(tenant))).orElse(exported);
  }

  private Optional<ActivePolicy> active(String name) {
    return run.tenant.flatMap(tenant -> run.store.policies().activePolicies(tenant).policy(name));
  }

  private Optional<PolicyHistory.Change> lastChange(String name) {
    return run.tenant.flatMap(tenant -> run.store.policies().history(tenant, name, 0, 1))
        .map(history -> history.changes().getFirst());
  }

  private void importPolicy(MovedPolicy policy, PolicyText exported) throws Exception {
    String what = "policy " + policy.name();
    Optional<PolicyHistory.Change> last = lastChange(policy.name());
    long version = last.filter(change -> !change.deleted()).map(PolicyHistory.Change::version).orElse(0L);
    if (active(policy.name()).filter(local -> local.text().equals(policy.text()) || local.text().equals(exported))
        .isPresent()) {
      run.policies.existing++;
      return;
    }
    if (run.provenanceAt(last.map(PolicyHistory.Change::sequence).orElse(0L)) == Provenance.LOCAL) {
      run.report(what, version == 0 ? ChunkImport.DELETED_HERE : ChunkImport.CHANGED_HERE);
      return;
    }
    PolicyDraft draft = PolicyDraft.of(policy.name(), policy.text());
    String error = run.tenant.filter(tenant -> OperatorLockout.isClosedToOperators(run.store.state(), tenant))
        .isPresent()
            ? OperatorLockout.POLICY_WRITE_DENIED
            : draft.validationError();
    if (error != null) {
      run.report(what, error);
      return;
    }
    String tenantName = run.chunk.source().tenant();
    PolicyText text = draft.toPolicyText(tenantName);
    run.awaitFeatureLevel(text.minFeatureLevel());
    if (!policy.text().equals(exported)) {
      run.warn(what + " has patterns that match more than they appear to; it is spelled out with the same effect, as "
          + text.describe());
    } else if (!draft.toActivePolicy(tenantName).mistakes(tenantName).isEmpty()) {
      run.warn(what + " has patterns that do not match what they appear to, and cannot be spelled out; it is"
          + " imported as it is, and the tenant gets no new policy or grant until its pilot corrects it; see"
          + " 'spike policy lint'");
    }
    ChunkImport.Write write = () -> run
        .write(Mutation.of(policy.name(), new PolicyCommand.WritePolicy(OptionalLong.of(version)), text.encode()));
    if (version != 0) {
      run.change(what, "make it grant " + text.describe(), write);
    } else if (run.add(what, write)) {
      run.policies.imported++;
    }
  }
}
