package io.spike.nexus.access;

import io.spike.identity.Role;
import io.spike.identity.Roles;
import io.spike.identity.SpiffeId;
import io.spike.store.log.LogState;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.PatternForm;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicyText;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Callers, and an authorizer whose policies allow everything, so that each denial comes from another rule. */
final class AccessFixture {

  static final String WORKLOAD = "/tenant/acme/web";
  static final String SUPERUSER = Role.SUPERUSER.path();
  static final String PILOT = "/spike/pilot/scope/tenants/acme";
  static final String SECRET = "tenants/acme/db";
  static final ActivePolicy POLICY = new ActivePolicy("all", 1, 1, 1, 1,
      new PolicyText(".*", ".*", List.of(Permission.SUPER), PatternForm.FULL));
  static final Authorizer AUTHORIZER = new Authorizer(Roles.from(Map.of()), (_, _, _) -> Optional.of(POLICY),
      name -> name.equals("acme") ? Optional.of(1) : Optional.empty());
  /** A state in which acme is suspended. */
  static final LogState SUSPENDED = new LogState(LogState.EMPTY.raftPosition(), 1, 1, new byte[32], null,
      Map.of(1, new Tenant(1, 1, 1, 1, 1, 1, 1, 0, 0,
          new Tenant.Lifecycle(TenantSettings.of(TenantSetting.SUSPENDED, 1), 0, 0, 0, 0, Tenant.HeldKeyShares.NONE))),
      0, 0);

  private AccessFixture() {}

  static SpiffeId id(String path) {
    return new SpiffeId("spike.ist", path);
  }

  static Principal certificate(String idPath) {
    return AUTHORIZER.principal(id(idPath));
  }

  /** @param issuerTenant the tenant to which the token is restricted; empty for a system issuer */
  static Principal token(String idPath, String issuerTenant, String... groups) {
    return AUTHORIZER.principal(new Credential(id(idPath), Credential.Method.TOKEN, issuerTenant,
        new Credential.Login("sso", 1, "alice"), Optional::empty, () -> List.of(groups)));
  }
}
