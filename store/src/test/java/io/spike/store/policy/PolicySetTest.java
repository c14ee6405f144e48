package io.spike.store.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class PolicySetTest {

  private static final String ALICE = "spiffe://spike.ist/alice";

  private static ActivePolicy policy(String name, String caller, String path, PatternForm form,
      Permission... permissions) {
    return new ActivePolicy(name, 1, 1, 1, 1, new PolicyText(caller, path, List.of(permissions), form));
  }

  private static PolicySet one(String caller, String path, Permission... permissions) {
    return PolicySet.of("", List.of(policy("p", caller, path, PatternForm.FULL, permissions)));
  }

  @ParameterizedTest
  @EnumSource(Permission.class)
  void policyGrantsListedPermissionsAndSuperPermissionImpliesAll(Permission requested) {
    for (Permission named : Permission.values()) {
      assertThat(
          one("^spiffe://spike\\.ist/alice$", "^a$", named).findAllowingPolicy(ALICE, "a", requested).isPresent())
          .isEqualTo(
              named == requested || named == Permission.SUPER
                  || (named == Permission.WRITE
                      && List.of(Permission.PUT, Permission.DELETE, Permission.UNDELETE).contains(requested))
                  || (named == Permission.READ && List.of(Permission.METADATA, Permission.GET).contains(requested)));
    }
    assertThat(PolicySet.of("", List.of()).findAllowingPolicy(ALICE, "a", requested)).isEmpty();
  }

  @Test
  void unanchoredPatternsMatchSubstrings() {
    assertThat(one("spike", "db", Permission.READ).findAllowingPolicy(ALICE, "prod/db/creds", Permission.READ))
        .isPresent();
    assertThat(one("spike", "^db", Permission.READ).findAllowingPolicy(ALICE, "prod/db/creds", Permission.READ))
        .isEmpty();
    assertThat(one("alice$", "db", Permission.READ).findAllowingPolicy(ALICE + "2", "db", Permission.READ)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(delimiter = ' ', value = {"^app/db$ app/db true", "^app/db$ app true", "^app/db$ app/d false",
      "^app/db$ app/db/x false", "^app/.*$ app/db true", "^app$ app true", "^app/(db|web)/.*$ app/db true",
      "^app/(db|web)/.*$ app/other false", "^app/[^/]*/public$ app/db true", "^app/[^/]*/public$ app/db/creds false",
      "/public$ app/db/creds true", "creds app/db/creds/old true", "^(a|b)/x$ a true", "^(a|b)/x$ c false",
      "^app/\\bdb app/other true", "^[a-z]+/ü$ ü false", "^[a-zü]+/x$ ü/ true"})
  void prefixCheckPassesIfPolicyAllowsAnyPathUnderPrefix(String path, String prefix, boolean reached) {
    PolicySet policies = one("alice$", path, Permission.READ);
    assertThat(policies.allowsAnyPathUnder(ALICE, prefix, Permission.READ)).isEqualTo(reached);
    assertThat(policies.allowsAnyPathUnder(ALICE, "", Permission.READ)).isTrue();
    assertThat(policies.allowsAnyPathUnder(ALICE, prefix, Permission.WRITE)).isFalse();
    assertThat(policies.allowsAnyPathUnder("spiffe://spike.ist/bob", prefix, Permission.READ)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"'',true", "tenants,true", "tenants/acme,true", "tenants/acme/,true", "tenants/acme/db,true",
      "tenants/acme/web,false", "tenants/acme-old,false", "db,false"})
  void prefixCheckOfTenantPolicyIsConfinedToItsTenant(String prefix, boolean reached) {
    for (PatternForm form : PatternForm.values()) {
      PolicySet policies = PolicySet.of("acme", List.of(policy("p", ALICE,
          form == PatternForm.FULL ? "^tenants/acme/db/x$" : "^db/x$", form, Permission.READ)));
      assertThat(policies.allowsAnyPathUnder(ALICE, prefix, Permission.READ)).as(form.name()).isEqualTo(reached);
    }
  }

  @ParameterizedTest
  @CsvSource({"^spike/system/acl$,true", "spike/system/acl,true", "^spike/system/.*$,true", ".*,true", "^.*$,true",
      "acl,false", "system,false", "spike,false", "^spike,false", "acl$,false"})
  void reservedPathIsGrantedOnlyIfPatternMatchesWholePath(String path, boolean reached) {
    assertThat(one("^spiffe://spike\\.ist/alice$", path, Permission.READ)
        .findAllowingPolicy(ALICE, ReservedPaths.ACL, Permission.READ).isPresent()).isEqualTo(reached);
    assertThat(one("^spiffe://spike\\.ist/alice$", path, Permission.WRITE)
        .findAllowingPolicy(ALICE, ReservedPaths.ACL, Permission.WRITE).isPresent())
        .isEqualTo(reached && path.contains(ReservedPaths.ACL));
    assertThat(one("^spiffe://spike\\.ist/alice$", path, Permission.WRITE)
        .findAllowingPolicy(ALICE, ReservedPaths.ACL + "/x", Permission.WRITE).isPresent())
        .as("other paths still match by substring").isEqualTo(!path.endsWith("acl$"));
    assertThat(ReservedPaths.validationError("^spiffe://spike\\.ist/alice$", path) == null).isEqualTo(reached);
  }

  @ParameterizedTest
  @CsvSource({"^spiffe://spike\\.ist/alice$,true", "^spiffe://spike\\.ist/.*$,true", ".*,true", "^.*$,true",
      "spiffe://spike\\.ist/alice,false", "alice,false"})
  void reservedPathIsGrantedOnlyIfPatternMatchesWholeSpiffeId(String caller, boolean reached) {
    assertThat(one(caller, "^spike/system/acl$", Permission.WRITE)
        .findAllowingPolicy(ALICE, ReservedPaths.ACL, Permission.WRITE).isPresent()).isEqualTo(reached);
    assertThat(ReservedPaths.validationError(caller, "^spike/system/acl$") == null).isEqualTo(reached);
    assertThat(ReservedPaths.validationError(caller, "^db$")).isNull();
  }

  @Test
  void tenantPolicyMatchesOnlyItsTenantPaths() {
    PolicySet pepsi = PolicySet.of("pepsi", List.of(policy("inner", "^.*$", "^db/", PatternForm.INNER, Permission.READ),
        policy("full", "^.*$", "^tenants/pepsi/api$", PatternForm.FULL, Permission.READ)));
    assertThat(pepsi.findAllowingPolicy(ALICE, "tenants/pepsi/db/creds", Permission.READ)).isPresent();
    assertThat(pepsi.findAllowingPolicy(ALICE, "tenants/pepsi/api", Permission.READ)).isPresent();
    assertThat(pepsi.findAllowingPolicy(ALICE, "tenants/pepsi-archive/db/creds", Permission.READ)).isEmpty();
    assertThat(pepsi.findAllowingPolicy(ALICE, "tenants/coke/db/creds", Permission.READ)).isEmpty();
    assertThat(pepsi.findAllowingPolicy(ALICE, "db/creds", Permission.READ)).isEmpty();
    assertThat(pepsi.findAllowingPolicy(ALICE, "tenants/pepsi/x/db/creds", Permission.READ)).isEmpty();
  }

  /** A pattern that can only mean full paths is treated as such. If it names another tenant, it matches nothing. */
  @Test
  void pathPatternIsClassifiedAsAbsoluteOrTenantRelative() {
    assertThat(PatternForm.of("", "^db")).isEqualTo(PatternForm.FULL);
    assertThat(PatternForm.of("pepsi", "^tenants/pepsi/db")).isEqualTo(PatternForm.FULL);
    assertThat(PatternForm.of("pepsi", "tenants/pepsi/db")).isEqualTo(PatternForm.FULL);
    assertThat(PatternForm.of("pepsi", "^tenants/pepsi-archive/db")).isEqualTo(PatternForm.FULL);
    assertThat(PatternForm.of("pepsi", "^tenants/(coke|pepsi)/db")).isEqualTo(PatternForm.FULL);
    assertThat(PatternForm.of("pepsi", "tenants/coke/db")).isEqualTo(PatternForm.INNER);
    assertThat(PatternForm.of("pepsi", "db")).isEqualTo(PatternForm.INNER);
  }

  @Test
  void indexedPolicyLookupAgreesWithLinearScan() {
    Random random = new Random(3);
    String[] callers = {"^spiffe://spike\\.ist/app-%d$", "^spiffe://spike\\.ist/app-%d", "app-%d", ".*",
        "^spiffe://.*/app-%d$"};
    String[] paths = {"^db-%d/.*$", "^db-%d$", "db-%d", "^(db|api)-%d/", "^db-%d/[a-z]+$", ".*"};
    int allowed = 0;
    for (int round = 0; round < 60; round++) {
      List<ActivePolicy> policies = new ArrayList<>();
      String tenant = random.nextBoolean() ? "" : "pepsi";
      String root = tenant.isEmpty() ? "" : "tenants/pepsi/";
      for (int n = random.nextInt(40); n >= 0; n--) {
        policies.add(policy("p" + n, callers[random.nextInt(callers.length)].formatted(random.nextInt(6)),
            paths[random.nextInt(random.nextInt(5) == 0 ? 6 : 5)].formatted(random.nextInt(6)),
            tenant.isEmpty() ? PatternForm.FULL : PatternForm.INNER,
            Permission.values()[random.nextInt(Permission.values().length)]));
      }
      PolicySet set = PolicySet.of(tenant, policies);
      for (int n = 0; n < 200; n++) {
        String caller = "spiffe://spike.ist/app-" + random.nextInt(7);
        String inner = "db-" + random.nextInt(7) + (random.nextBoolean() ? "/x" : "");
        Permission requested = Permission.values()[random.nextInt(Permission.values().length)];
        List<ActivePolicy> expected = policies.stream()
            .filter(p -> p.permits(requested) && p.matches(caller, root + inner, inner, requested)).toList();
        assertThat(set.findAllowingPolicy(caller, root + inner, requested).isPresent()).isEqualTo(!expected.isEmpty());
        set.findAllowingPolicy(caller, root + inner, requested)
            .ifPresent(found -> assertThat(expected).contains(found));
        assertThat(set.findAllowingPolicy(caller, root + inner, requested))
            .isEqualTo(set.findAllowingPolicy(caller, root + inner, requested));
        allowed += expected.isEmpty() ? 0 : 1;
      }
    }
    assertThat(allowed).isBetween(1_000, 11_000);
  }

  @Test
  void decisionCacheIsInvalidatedByPolicyChange() {
    ActivePolicies policies = new ActivePolicies();
    policies.set(0, one("alice", "^a$", Permission.READ));
    for (int i = 0; i < 2; i++) {
      assertThat(policies.findAllowingPolicy(ALICE, "a", 0, Permission.READ, () -> 0)).isPresent();
      assertThat(policies.findAllowingPolicy(ALICE, "b", 0, Permission.READ, () -> 0)).isEmpty();
    }
    policies.set(0, policies.of(0, "").without("p"));
    assertThat(policies.findAllowingPolicy(ALICE, "a", 0, Permission.READ, () -> 0)).isEmpty();
    policies.set(0, policies.of(0, "").with(policy("q", "alice", "^b$", PatternForm.FULL, Permission.READ)));
    assertThat(policies.findAllowingPolicy(ALICE, "b", 0, Permission.READ, () -> 0)).isPresent();
    assertThat(policies.findAllowingPolicy(ALICE, "b" + "b".repeat(500), 0, Permission.READ, () -> 0))
        .as("longer than any valid path")
        .isEmpty();
  }

  @Test
  void systemPoliciesSpanTenantsButTenantPoliciesDoNot() {
    ActivePolicies policies = new ActivePolicies();
    policies.set(0, one("alice", "^tenants/[a-z]+/db$", Permission.READ));
    policies.set(7, PolicySet.of("pepsi", List.of(policy("own", "bob", "^db$", PatternForm.INNER, Permission.READ))));
    assertThat(policies.findAllowingPolicy(ALICE, "tenants/pepsi/db", 7, Permission.READ, () -> 0)).isPresent();
    assertThat(policies.findAllowingPolicy(ALICE, "tenants/coke/db", 8, Permission.READ, () -> 0)).isPresent();
    assertThat(policies.findAllowingPolicy("spiffe://spike.ist/bob", "tenants/pepsi/db", 7, Permission.READ, () -> 0))
        .isPresent();
    assertThat(policies.findAllowingPolicy("spiffe://spike.ist/bob", "tenants/coke/db", 8, Permission.READ, () -> 0))
        .isEmpty();
    assertThat(policies.findAllowingPolicy("spiffe://spike.ist/bob", "db", 0, Permission.READ, () -> 0)).isEmpty();
  }
}
