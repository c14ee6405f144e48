package io.spike.cli.tenancy;

import io.spike.api.IssuerRequest;
import io.spike.api.IssuerWarning;
import io.spike.api.IssuersAnswer;
import io.spike.api.TenantDetails;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Reports the server's warnings about the issuers of the system and of each tenant. */
final class IssuerChecks {

  private static final String CATEGORY = "login";
  private static final String DETAILS = "; 'spike auth issuer get NAME' has the details";

  private final List<IssuerWarning> warnings = new ArrayList<>();
  private final List<String> unchecked = new ArrayList<>();

  private IssuerChecks() {}

  /** All are of level 1. Only the first can fail, because the others can be intended. */
  static List<CheckResult> run(SpikeClient client, List<TenantDetails> tenants) {
    IssuerChecks checks = new IssuerChecks();
    checks.fetch(client, "");
    tenants.forEach(tenant -> checks.fetch(client, tenant.name()));
    return List.of(
        new CheckResult("issuer-open-to-outsiders", CATEGORY, 1, checks.issuers(IssuerWarning.OPEN_TO_OUTSIDERS),
            "bind a claim that names your organization with 'spike auth issuer update'" + DETAILS),
        advisory("issuer-without-bound-claim", checks.issuers(IssuerWarning.NO_BOUND_CLAIM),
            "unless only your organization uses the issuer, bind a claim" + DETAILS),
        advisory("issuer-unverified-email", checks.issuers(IssuerWarning.UNVERIFIED_EMAIL),
            "use the claim sub instead of email, or bind email_verified=true" + DETAILS),
        advisory("issuer-restricted-login", checks.issuers(IssuerWarning.RESTRICTED_LOGIN),
            "interactive login at the tenant's own provider is limited or disabled" + DETAILS),
        advisory("issuer-several-providers", checks.issuers(IssuerWarning.SEVERAL_PROVIDERS),
            "each provider of a system issuer could capture logins at the others; move any that you do not trust to a tenant"),
        advisory("issuer-not-checked", checks.unchecked,
            "check again when the tenant is active and within its request limit, and all nodes are upgraded"));
  }

  private void fetch(SpikeClient client, String tenant) {
    String owner = tenant.isEmpty() ? "system issuers" : tenant;
    try {
      IssuersAnswer response = client.call(AuthEndpoints.LIST_ISSUERS, new IssuerRequest(tenant, ""));
      if (response.warnings() != null) {
        response.warnings().forEach(warning -> warnings.add(
            new IssuerWarning(warning.issuer() + (tenant.isEmpty() ? "" : " of " + tenant), warning.rule(),
                warning.text())));
      } else if (!response.issuers().isEmpty()) {
        unchecked.add(owner);
      }
    } catch (SpikeException e) {
      // A server from before issuers responds with 400.
      if (!Set.of(SpikeException.Kind.CLOSED, SpikeException.Kind.QUOTA, SpikeException.Kind.INVALID)
          .contains(e.kind()))
        throw e;
      unchecked.add(owner);
    }
  }

  private List<String> issuers(String rule) {
    return warnings.stream().filter(warning -> warning.rule().equals(rule)).map(IssuerWarning::issuer).distinct()
        .toList();
  }

  private static CheckResult advisory(String id, List<String> findings, String advice) {
    return new CheckResult(id, CATEGORY, 1, findings, advice, true);
  }
}
