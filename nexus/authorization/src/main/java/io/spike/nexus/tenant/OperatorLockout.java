package io.spike.nexus.tenant;

import io.spike.identity.Role;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.store.EventStore;
import io.spike.store.log.LogState;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.restore.LocalWriter;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantSettings;
import java.util.HashMap;
import java.util.Map;

/**
 * Prevents cluster operators (superusers) from keeping access to a tenant that has locked them out, or is "closed" to
 * them. A tenant's own policies still apply there, and an operator can write those through a template or an import. The
 * tenant's administrator is called its pilot.
 */
public final class OperatorLockout {

  /** Why an operator cannot write a policy of a closed tenant. Break-glass access does not help: the policy would outlast it. */
  public static final String POLICY_WRITE_DENIED = "an operator cannot add policies to a tenant that is closed to operators;"
      + " the tenant's pilot can, with 'spike policy apply'";

  /** Likewise for issuers, through which an operator could log in as one of the tenant's identities. */
  public static final String ISSUER_WRITE_DENIED = "an operator cannot change issuers of a tenant that is closed to operators;"
      + " the tenant's pilot can, or can run 'spike tenant open' first";

  private static final String SUPERUSER_RULE = "role " + Role.SUPERUSER.path();

  private OperatorLockout() {}

  /** Whether the tenant is closed to operators, with or without a grant. */
  public static boolean isClosedToOperators(LogState view, int tenant) {
    Tenant record = view.tenants().get(tenant);
    return record != null && record.settings().isEnabled(TenantSetting.CLOSED_TO_OPERATOR);
  }

  /** Whether an operator or a restore, not the tenant, wrote this version of one of a tenant's policies. */
  public static boolean isWrittenByOperator(EventStore store, ActivePolicy policy) {
    return store.history().descriptor(policy.sequence())
        .filter(written -> written.policy().equals(SUPERUSER_RULE) || written.actor().equals(LocalWriter.ACTOR))
        .isPresent();
  }

  /** The changes to write; throws if an operator would open the tenant, or close it with an operator's policies inside. */
  static TenantSettings checkSettingChanges(Call call, EventStore store, LogState view, int tenant,
      TenantSettings changes)
      throws Exception {
    if (call.principal().scope().isPresent() || !changes.values().containsKey(TenantSetting.CLOSED_TO_OPERATOR)) {
      return changes;
    }
    if (changes.isEnabled(TenantSetting.CLOSED_TO_OPERATOR)) {
      if (!isClosedToOperators(view, tenant)) {
        requireNoOperatorPolicies(store, view, tenant);
        if (!store.issuers().definitionSequences(tenant).isEmpty()) {
          throw Failure.badRequest("the tenant has issuers, through which an operator could still log in; the tenant's"
              + " pilot must review them with 'spike auth issuer list' and run 'spike tenant close'");
        }
      }
      return changes;
    }
    if (isClosedToOperators(view, tenant)) {
      OperatorGrants.requireTenantPilot(call);
    }
    // It is open already. Written anyway, the setting would undo a close that commits just before this change.
    Map<TenantSetting, Long> others = new HashMap<>(changes.values());
    others.remove(TenantSetting.CLOSED_TO_OPERATOR);
    return new TenantSettings(others);
  }

  private static void requireNoOperatorPolicies(EventStore store, LogState view, int tenant) throws Exception {
    Tenant record = view.tenants().get(tenant);
    if (record != null) {
      // The policies of a sealed tenant cannot be inspected.
      TenantClosedException.requireKeys(record.state());
    }
    long operatorPolicies = store.policies().activePolicies(tenant).all().stream()
        .filter(policy -> isWrittenByOperator(store, policy))
        .count();
    if (operatorPolicies > 0) {
      throw Failure.badRequest("the tenant has policies that an operator wrote (" + operatorPolicies
          + "), and they would still grant access; the tenant's pilot must review them with 'spike policy list'"
          + " and run 'spike tenant close'");
    }
  }
}
