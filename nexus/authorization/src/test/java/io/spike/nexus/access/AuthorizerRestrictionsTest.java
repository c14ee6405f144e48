package io.spike.nexus.access;

import static io.spike.nexus.access.AccessFixture.AUTHORIZER;
import static io.spike.nexus.access.AccessFixture.PILOT;
import static io.spike.nexus.access.AccessFixture.POLICY;
import static io.spike.nexus.access.AccessFixture.SECRET;
import static io.spike.nexus.access.AccessFixture.SUPERUSER;
import static io.spike.nexus.access.AccessFixture.SUSPENDED;
import static io.spike.nexus.access.AccessFixture.WORKLOAD;
import static io.spike.nexus.access.AccessFixture.certificate;
import static io.spike.nexus.access.AccessFixture.token;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.SecretAttributes;
import io.spike.api.SecretType;
import io.spike.identity.Role;
import io.spike.nexus.access.AuthorizationDecision.Allowed;
import io.spike.nexus.access.AuthorizationDecision.Denied;
import io.spike.store.policy.Permission;
import io.spike.store.policy.ReservedPaths;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules that depend on the caller's token or on the tenant's state. */
class AuthorizerRestrictionsTest {

  private final Authorizer acmeClosed = AUTHORIZER.withTenants(new Authorizer.TenantLookup() {
    @Override
    public Optional<Integer> findNumber(String name) {
      return Optional.empty();
    }

    @Override
    public boolean isClosedToOperators(String path) {
      return path.startsWith("tenants/acme/");
    }
  });

  @ParameterizedTest
  @CsvSource(textBlock = """
      /tenant/acme/web,                 SECRET_GET,     tenants/acme/db,          true
      /tenant/acme/web,                 SECRET_GET,     tenants/acme-2/db,        false
      /tenant/acme/web,                 SECRET_GET,     db,                       false
      /tenant/acme/web,                 POLICY_PUT,     tenants/acme/db,          false
      /tenant/acme/web,                 CIPHER_DECRYPT, spike/system/cipher/exec, true
      /tenant/other/web,                CIPHER_DECRYPT, spike/system/cipher/exec, false
      /tenant/other/web,                TOKEN_CHANGE,   '',                       true
      /tenant/other/web,                WATCH,          '',                       true
      /spike/pilot/role/superuser,      SECRET_GET,     tenants/other/db,         false
      /spike/pilot/scope/tenants/acme,  WATCH,          '',                       true
      /spike/pilot/scope/tenants/acme,  POLICY_PUT,     spike/system/acl,         true
      /spike/pilot/scope/tenants/other, WATCH,          '',                       false
      /spike/pilot/scope/tenants/other, SECRET_GET,     tenants/other/db,         false
      """)
  void tokenIsConfinedToItsTenant(String idPath, Operation operation, String resource, boolean allowed) {
    Access access = new Access(token(idPath, "acme"), operation, resource);
    if (allowed) {
      assertThat(AUTHORIZER.authorize(access)).isInstanceOf(Allowed.class);
    } else {
      assertThat(List.of(AUTHORIZER.authorize(access), AUTHORIZER.authorizeWith(Permission.SUPER, access)))
          .containsOnly(new Denied(Authorizer.OTHER_TENANT_REASON, true));
    }
  }

  @Test
  void permissionToListAllCoversOnlyNamesInOwnTenant() {
    Authorizer listing = AUTHORIZER
        .withPolicies((_, path, _) -> Optional.of(POLICY).filter(_ -> path.equals(ReservedPaths.SECRETS)));
    assertThat(isAllowed(listing, token(WORKLOAD, "acme"), Operation.SECRET_LIST, SECRET)).isTrue();
    assertThat(isAllowed(listing, token(WORKLOAD, "acme"), Operation.SECRET_GET, SECRET)).isFalse();
    assertThat(isAllowed(listing, token(WORKLOAD, "acme"), Operation.SECRET_LIST, "tenants/other/db")).isFalse();
    assertThat(isAllowed(listing, token(PILOT + "/team", "acme"), Operation.SECRET_LIST, SECRET)).isFalse();
  }

  @Test
  void recoveryRoleNeedsCertificate() {
    assertThat(AUTHORIZER.authorize(new Access(token(Role.RECOVER.path(), ""), Operation.OPERATOR_RECOVER, "")))
        .isEqualTo(new Denied("role " + Role.RECOVER.path() + " needs a client certificate", true));
    assertThat(isAllowed(AUTHORIZER, token(SUPERUSER, ""), Operation.TENANT_CREATE, "")).isTrue();
  }

  @Test
  void roleDenialsArePermanent() {
    assertThat(AUTHORIZER.authorize(new Access(certificate(Role.AUDITOR.path()), Operation.SECRET_GET, SECRET)))
        .isInstanceOfSatisfying(Denied.class, denied -> assertThat(denied.isPermanent()).isTrue());
  }

  @Test
  void folderPilotCannotAdministerTenant() {
    assertThat(isAllowed(AUTHORIZER, certificate(PILOT + "/team"), Operation.ISSUER_PUT, "")).isFalse();
  }

  @Test
  void policyCanGrantToGroup() {
    Authorizer byGroup = AUTHORIZER
        .withPolicies((caller, _, _) -> Optional.of(POLICY).filter(_ -> caller.equals("group:sso:dba")));
    assertThat(isAllowed(byGroup, token(WORKLOAD, "", "group:sso:dba"), Operation.SECRET_GET, SECRET)).isTrue();
    assertThat(isAllowed(byGroup, token(WORKLOAD, "", "group:sso:web"), Operation.SECRET_GET, SECRET)).isFalse();
    assertThat(byGroup.policies().findAllowingPolicy("group:sso:dba", SECRET, Permission.GET)).contains(POLICY);
  }

  @ParameterizedTest
  @CsvSource({"SECRET_GET, false", "TENANT_EXPORT, false", "SECRET_METADATA, true", "TENANT_GET, true"})
  void closedTenantHidesValuesFromSuperuser(Operation operation, boolean allowed) {
    assertThat(isAllowed(acmeClosed, certificate(SUPERUSER), operation, SECRET)).isEqualTo(allowed);
    assertThat(Stream.of(SECRET, "db").filter(acmeClosed::isClosedToOperators)).containsExactly(SECRET);
  }

  @ParameterizedTest
  @CsvSource({"SECRET_GET, tenants/acme/db", "CIPHER_DECRYPT, spike/system/cipher/exec"})
  void closedTenantRejectsSystemIssuers(Operation operation, String resource) {
    assertThat(acmeClosed.authorize(new Access(token(WORKLOAD, ""), operation, resource)))
        .isInstanceOfSatisfying(Denied.class, denied -> assertThat(denied.rule()).matches(DenialReason::isDueToToken));
    assertThat(isAllowed(acmeClosed, token(WORKLOAD, "acme"), operation, resource)).isTrue();
    assertThat(isAllowed(acmeClosed, certificate(WORKLOAD), operation, resource)).isTrue();
  }

  @ParameterizedTest
  @CsvSource(textBlock = """
      /web,             SECRET_GET,     tenants/acme/db,          false
      /web,             SECRET_LIST,    tenants/acme/db,          false
      /tenant/acme/web, SECRET_LIST,    spike/system/secret,      false
      /tenant/acme/web, CIPHER_DECRYPT, spike/system/cipher/exec, false
      /tenant/acme/web, POLICY_DELETE,  spike/system/acl,         true
      /tenant/acme/web, SECRET_GET,     db,                       true
      """)
  void suspendedTenantServesOnlyRevocations(String idPath, Operation operation, String resource, boolean served) {
    assertThat(AUTHORIZER.authorize(new Access(certificate(idPath), operation, resource), SUSPENDED))
        .isInstanceOf(served ? Allowed.class : AuthorizationDecision.TenantNotServing.class);
  }

  @ParameterizedTest
  @CsvSource(textBlock = """
      the token was revoked,             true,  false
      only a superuser may do this,      false, true
      policy only a superuser version 1, false, false
      no policy allows read,             false, false
      """)
  void recordedDenialsAreClassified(String rule, boolean dueToToken, boolean dueToRole) {
    assertThat(DenialReason.isDueToToken(rule)).isEqualTo(dueToToken);
    assertThat(DenialReason.isDueToRole(rule)).isEqualTo(dueToRole);
  }

  @Test
  void restrictedTokenHasSuperPermissionOnlyByPolicy() {
    Access access = new Access(token(WORKLOAD, "acme"), Operation.SECRET_GET, SECRET);
    Authorizer readOnly = AUTHORIZER
        .withPolicies((_, _, permission) -> Optional.of(POLICY).filter(_ -> permission == Permission.GET));
    assertThat(AUTHORIZER.authorizeWith(Permission.SUPER, access)).isInstanceOf(Allowed.class);
    assertThat(readOnly.authorizeWith(Permission.SUPER, access)).isInstanceOf(Denied.class);
  }

  @Test
  void workloadBindingOnlyNarrowsDecision() {
    SecretAttributes bound = new SecretAttributes(SecretType.WORKLOAD, certificate(WORKLOAD).toString(), Map.of(),
        Map.of(), null, null);
    Allowed allowed = new Allowed("policy all version 1");
    Denied denied = new Denied("no policy allows read", false);
    assertThat(WorkloadBinding.narrow(allowed, certificate(WORKLOAD), bound)).isEqualTo(allowed);
    assertThat(WorkloadBinding.narrow(denied, certificate(WORKLOAD), bound)).isEqualTo(denied);
    assertThat(WorkloadBinding.narrow(allowed, certificate("/other"), bound))
        .isEqualTo(new Denied(WorkloadBinding.DENIAL_REASON, true));
  }

  private static boolean isAllowed(Authorizer authorizer, Principal caller, Operation operation, String resource) {
    return authorizer.authorize(new Access(caller, operation, resource)) instanceof Allowed;
  }

  @Test
  void storedDenialCodesAreUnchanged() {
    assertThat(Stream.of(DenialReason.values()).map(DenialReason::code)).containsAll("""
        the token is confined to another tenant
        the tenant is closed to operators, and so to system issuers
        the token is not valid
        the token has expired
        the token was revoked
        the token was revoked with all tokens of its identity
        the token's tenant is sealed
        the token's issuer or role was removed or changed
        the token's login has lost the group that its role binds
        the token's login was blocked
        the role grants a built-in role, so only a superuser can create its secret IDs
        only a superuser may name the tenant of a policy that it changes
        only a superuser or the tenant's pilot may list a tenant's policies
        only a superuser or the tenant's pilot may mark a key as not secret
        only a superuser or the tenant's pilot may force this change
        """.lines().toList());
  }
}
