package io.spike.nexus.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.identity.Role;
import io.spike.identity.Roles;
import io.spike.identity.SpiffeId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The roles, tenant and scope that a SPIFFE ID implies. */
class PrincipalTest {

  private static final String SCOPES = "/spike/pilot/scope/tenants";

  private static Principal principal(String path) {
    return Principal.of(Roles.from(Map.of()), SpiffeId.parse("spiffe://spike.ist" + path));
  }

  @ParameterizedTest
  @CsvSource(textBlock = """
      /spike/pilot/role/superuser,                  true,  true
      /spike/pilot/role/auditor,                    true,  true
      /spike/pilot/scope/tenants/acme,              true,  false
      /spike/pilot/scope/tenants/acme/role/auditor, true,  false
      /spike/pilot/scope/tenants/acme/team-a,       false, false
      /spike/pilot/scope/tenants/other,             false, false
      /tenant/acme/web,                             false, false
      """)
  void auditRequiresRoleOrScopeOfWholeTenant(String path, boolean mayAuditAcme, boolean mayAuditSystem) {
    assertThat(principal(path).mayAudit("acme")).isEqualTo(mayAuditAcme);
    assertThat(principal(path).mayAudit("")).isEqualTo(mayAuditSystem);
  }

  /** Only the first tenant name counts, as a whole segment at the start of the path, in any trust domain. */
  @ParameterizedTest
  @CsvSource({"/tenant/pepsi/workload/app,pepsi", "/tenant/pepsi,pepsi", "/tenant/pepsi/spike/workload/role/lite,pepsi",
      "/tenant/pepsi/tenant/coke/app,pepsi", "/spike/pilot/scope/tenants/pepsi,pepsi",
      "/spike/pilot/scope/tenants/pepsi/role/auditor,pepsi", "/tenants/pepsi/app,''", "/tenant,''",
      "/ns/tenant/sa/pepsi,''", "/workload/tenant/pepsi/app,''", "/spike/pilot/role/superuser,''",
      "/tenant/UPPER/app,UPPER"})
  void tenantIsParsedFromSpiffeIdPathPrefix(String path, String tenant) {
    assertThat(Principal.of(Roles.from(Map.of()), SpiffeId.parse("spiffe://example.org" + path)).tenant())
        .isEqualTo(tenant);
    assertThat(principal(path).tenant()).isEqualTo(tenant);
  }

  @ParameterizedTest
  @CsvSource({"/acme, tenants/acme, false", "/acme/team-a, tenants/acme/team-a, false",
      "/acme/role/auditor, tenants/acme, true",
      "/acme/role/auditor/pod-1, tenants/acme, true", "/acme-archive, tenants/acme-archive, false",
      "/acme/team-a/api, tenants/acme/team-a/api, false", "/acme/team-a/role/auditor, tenants/acme/team-a, true",
      "/acme/roles, tenants/acme/roles, false"})
  void tenantAdminIdHasPathScopeButNoGlobalRole(String below, String path, boolean auditor) {
    Principal pilot = principal(SCOPES + below);
    assertThat(pilot.scope()).contains(new Scope(path, auditor));
    assertThat(Role.values()).noneMatch(pilot::has);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/spike/pilot/scope", "/spike/pilot/scope/tenants2/acme", "/x/spike/pilot/scope/tenants/acme",
      "/spike/pilot/role/superuser"})
  void idThatOnlyResemblesTenantAdminIdHasNoScope(String path) {
    assertThat(principal(path).scope()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "/acme/role", "/acme/role/superuser", "/acme/role/auditor2",
      "/acme/team-a/role", "/acme/team-a/role/superuser", "/acme/team-a/role/auditors"})
  void adminIdWithoutTenantOrWithUnknownRoleGetsEmptyScope(String below) {
    Principal pilot = principal(SCOPES + below);
    assertThat(pilot.scope()).contains(new Scope("", true));
    assertThat(pilot.tenant()).isEmpty();
  }

  @Test
  void adminScopesAndRolesApplyOnlyUnderConfiguredTrustRoot() {
    Roles roots = Roles.from(Map.of("SPIKE_TRUST_ROOT_PILOT", "example.org/site/a,other.org"));
    for (String root : List.of("example.org/site/a", "other.org")) {
      assertThat(Principal.of(roots, SpiffeId.parse("spiffe://" + root + SCOPES + "/acme")).scope())
          .contains(new Scope("tenants/acme", false));
      assertThat(Principal.of(roots, SpiffeId.parse("spiffe://" + root + Role.SUPERUSER.path())).has(Role.SUPERUSER))
          .isTrue();
    }
    assertThat(Principal.of(roots, SpiffeId.parse("spiffe://spike.ist" + SCOPES + "/acme")).scope()).isEmpty();
    assertThat(Principal.of(roots, SpiffeId.parse("spiffe://spike.ist" + Role.SUPERUSER.path())).has(Role.SUPERUSER))
        .isFalse();
  }

  @ParameterizedTest
  @CsvSource({"tenants/acme, tenants/acme/db, true", "tenants/acme, tenants/acme-archive/db, false",
      "tenants/acme, tenants/acme, false", "tenants/acme, tenants/acme/, false", "tenants/acme, tenants/Acme/db, false",
      "tenants/acme, db, false", "tenants/ACME, tenants/ACME/db, false", "'', tenants/acme/db, false", "'', /db, false",
      "tenants/acme/team-a, tenants/acme/team-a/db, true", "tenants/acme/team-a, tenants/acme/team-ab/db, false",
      "tenants/acme/team-a, tenants/acme/db, false", "tenants/acme/team-a, tenants/acme/team-a, false",
      "tenants/acme/team-a, tenants/acme/team-a/, true", "tenants/acme/team-a, tenants/acme/Team-a/db, false",
      "tenants/acme/team-a, tenants/acme/x/../team-a/db, false", "tenants/acme, tenants/acme%2fdb, false"})
  void scopeCoversDescendantsByWholeSegments(String scope, String secret, boolean covered) {
    assertThat(new Scope(scope, false).covers(secret)).isEqualTo(covered);
  }

  @Test
  void scopePathSplitsIntoTenantAndFolderPrefix() {
    assertThat(new Scope("tenants/acme/team-a", false).tenant()).isEqualTo("acme");
    assertThat(new Scope("tenants/acme/team-a", false).prefixInTenant()).isEqualTo("team-a/");
    assertThat(new Scope("tenants/acme", false).prefixInTenant()).isEmpty();
    assertThat(new Scope("tenants/acme", true)).hasToString("scope tenants/acme/role/auditor");
  }

  @ParameterizedTest
  @CsvSource(textBlock = """
      /web,                                         false, true
      /spike/pilot/role/superuser,                  true,  false
      /spike/pilot/role/auditor,                    false, false
      /spike/workload/role/lite,                    false, false
      /spike/pilot/scope/tenants/acme,              true,  false
      /spike/pilot/scope/tenants/acme/team-a,       false, false
      /spike/pilot/scope/tenants/acme/role/auditor, false, false
      """)
  void roleOrScopeDeterminesKindOfCaller(String path, boolean administrator, boolean authorizedByPolicies) {
    Principal caller = principal(path);
    assertThat(caller.isAdministrator()).isEqualTo(administrator);
    assertThat(caller.isAuthorizedByPolicies()).isEqualTo(authorizedByPolicies);
    assertThat(Role.values()).allMatch(role -> caller.roles().contains(role) == role.path().equals(path));
  }

  @Test
  void segmentsAfterPilotRoleNamePersonInsteadOfFolder() {
    assertThat(principal(SCOPES + "/acme/role/pilot/alice").scope()).contains(new Scope("tenants/acme", false));
    assertThat(Scope.isNamedPilot(SCOPES + "/acme/role/pilot/alice")).isTrue();
    assertThat(Scope.isNamedPilot(SCOPES + "/acme/alice")).isFalse();
  }

  @Test
  void scopeIsRecoveredFromAuditRule() {
    Scope scope = new Scope("tenants/acme/team-a", true);
    assertThat(Scope.ofAuditRule(scope.toString())).contains(scope);
    assertThat(Scope.ofAuditRule("policy p version 1")).isEmpty();
  }
}
