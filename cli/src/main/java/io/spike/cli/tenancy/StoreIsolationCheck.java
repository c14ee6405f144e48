package io.spike.cli.tenancy;

import io.spike.api.LintAnswer.Finding;
import io.spike.api.TenantDetails;
import io.spike.api.TenantGrantsAnswer.Grant;
import io.spike.api.secret.TenantLimit;
import io.spike.client.SpikeClient;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * The tenant isolation checks that {@code spike tenancy check} runs on the secret store. IDs are stable. Levels follow
 * the Kubernetes multi-tenancy benchmarks: 1 for any shared cluster, 2 if tenants distrust each other, 3 if they
 * distrust the operator. A system policy is one that belongs to no tenant. In a closed tenant, operators can read
 * values only with temporary break-glass access.
 */
enum StoreIsolationCheck {
  /** No system policy covers more than one tenant. */
  POLICY_CROSSES_TENANTS("policy-crosses-tenants", "isolation", 1,
      "start pathPattern with ^tenants/<name>/, or delete the policy") {
    @Override
    List<String> findViolations(StoreState store) {
      return store.findings("crosses-tenants");
    }
  },
  /** No system or tenant policy matches more identities or paths than it appears to. */
  POLICY_LOOSE_PATTERN("policy-loose-pattern", "isolation", 1,
      "start patterns with ^, end them with $ or .*, and escape dots as \\.") {
    @Override
    List<String> findViolations(StoreState store) {
      return Stream.concat(store.findings("unanchored").stream(), store.findings("unescaped-dot").stream()).distinct()
          .toList();
    }
  },
  /** Identities of another tenant, or of none, cannot read or change a tenant's secrets. Evaluated by the cluster. */
  FOREIGN_IDENTITY_ALLOWED("foreign-identity-allowed", "isolation", 1,
      "find the policy with 'spike why SUBJECT PATH', and restrict its spiffeidPattern to the tenant") {
    @Override
    List<String> findViolations(StoreState store) {
      return store.foreignAccess;
    }
  },
  /** Every tenant has a quota on its size. */
  TENANT_WITHOUT_STORAGE_LIMIT("tenant-without-storage-limit", "fairness", 1,
      "spike tenant update NAME --limit stored-bytes=N") {
    @Override
    List<String> findViolations(StoreState store) {
      return store.tenantsWithoutLimit(TenantLimit.BYTES, TenantLimit.STORED_BYTES);
    }
  },
  /** No tenant can monopolize the nodes. */
  TENANT_WITHOUT_REQUEST_LIMIT("tenant-without-request-limit", "fairness", 2,
      "spike tenant update NAME --limit requests=N") {
    @Override
    List<String> findViolations(StoreState store) {
      return store.tenantsWithoutLimit(TenantLimit.REQUESTS);
    }
  },
  /** Operators need break-glass access to read values. */
  TENANT_OPEN_TO_OPERATORS("tenant-open-to-operators", "operators", 3, "spike tenant close NAME") {
    @Override
    List<String> findViolations(StoreState store) {
      return store.tenants.stream().filter(tenant -> !tenant.closedToOperator()).map(TenantDetails::name).toList();
    }
  },
  /** No break-glass access is still active. */
  GRANT_IN_FORCE("grant-in-force", "operators", 3,
      "spike tenant break-glass NAME --reason done --for 0s, once it is no longer needed") {
    @Override
    List<String> findViolations(StoreState store) {
      return store.tenants.stream().filter(TenantDetails::closedToOperator).map(TenantDetails::name)
          .filter(name -> store.client.tenants().grants(name).stream().limit(1).map(Grant::until)
              .anyMatch(until -> until.isAfter(Instant.now())))
          .toList();
    }
  },
  /** No operator's policy grants access to a closed tenant. */
  OPERATOR_POLICY_IN_CLOSED_TENANT("operator-policy-in-closed-tenant", "operators", 3,
      "as the tenant's pilot, run 'spike policy delete NAME --tenant TENANT', and recreate the policy if it is needed") {
    @Override
    List<String> findViolations(StoreState store) {
      return store.findings("operator-written");
    }
  };

  private final String id;
  private final String category;
  private final int level;
  private final String advice;

  StoreIsolationCheck(String id, String category, int level, String advice) {
    this.id = id;
    this.category = category;
    this.level = level;
    this.advice = advice;
  }

  /**
   * The cluster state to check, fetched once.
   *
   * @param tenants all except erased ones
   * @param findings lint findings for system and tenant policies
   * @param foreignAccess what {@link ForeignAccessProbe} has found
   */
  record StoreState(SpikeClient client, List<TenantDetails> tenants, List<Finding> findings,
      List<String> foreignAccess) {

    private List<String> findings(String rule) {
      return findings.stream().filter(finding -> finding.rule().equals(rule)).map(Finding::policy).distinct().toList();
    }

    private List<String> tenantsWithoutLimit(TenantLimit... anyOf) {
      return tenants.stream()
          .filter(tenant -> Stream.of(anyOf).map(TenantLimit::wire).noneMatch(tenant.limits()::containsKey))
          .map(TenantDetails::name)
          .toList();
    }
  }

  /** The names of the violations; empty if the check passes. */
  abstract List<String> findViolations(StoreState store);

  String id() {
    return id;
  }

  String category() {
    return category;
  }

  int level() {
    return level;
  }

  String advice() {
    return advice;
  }
}
