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

/**
 * The login checks of {@code spike tenancy check}: reports the server's warnings about the trusted JWT issuers, both
 * the cluster-wide (system) ones and each tenant's.
 */
final class IssuerChecks {

  private static final String CATEGORY = "login";
  private static final String DETAILS_ADVICE = "; 'spike auth issuer get NAME' has the details, with --tenant for a tenant's issuer";

  private final List<IssuerWarning> warnings = new ArrayList<>();
  /** The tenants, or the system, whose issuers could not be checked. */
  private final List<String> uncheckedOwners = new ArrayList<>();

  private IssuerChecks() {}

  /**
   * All are of level 1, which applies to any shared cluster. Only the first can fail, because the others can be
   * intended.
   */
  static List<CheckResult> run(SpikeClient client, List<TenantDetails> tenants) {
    IssuerChecks checks = new IssuerChecks();
    checks.fetchWarnings(client, "");
    tenants.forEach(tenant -> checks.fetchWarnings(client, tenant.name()));
    return List.of(
        new CheckResult("issuer-open-to-outsiders", CATEGORY, 1,
            checks.issuersWithWarning(IssuerWarning.OPEN_TO_OUTSIDERS),
            "bind a claim that names your organization with 'spike auth issuer update'" + DETAILS_ADVICE),
        advisory("issuer-without-bound-claim", checks.issuersWithWarning(IssuerWarning.NO_BOUND_CLAIM),
            "unless only your organization uses the issuer, bind a claim" + DETAILS_ADVICE),
        advisory("issuer-unverified-email", checks.issuersWithWarning(IssuerWarning.UNVERIFIED_EMAIL),
            "use the claim sub instead of email, or bind email_verified=true" + DETAILS_ADVICE),
        advisory("issuer-restricted-login", checks.issuersWithWarning(IssuerWarning.RESTRICTED_LOGIN),
            "interactive login at the tenant's own provider is limited or disabled" + DETAILS_ADVICE),
        advisory("issuer-several-providers", checks.issuersWithWarning(IssuerWarning.SEVERAL_PROVIDERS),
            "each provider of a system issuer could capture logins at the others; move any that you do not trust to a tenant"),
        advisory("issuer-not-checked", checks.uncheckedOwners,
            "check again when the tenant is active and within its request limit, and all nodes are upgraded"));
  }

  private void fetchWarnings(SpikeClient client, String tenant) {
    String owner = tenant.isEmpty() ? "system issuers" : tenant;
    try {
      IssuersAnswer response = client.call(AuthEndpoints.LIST_ISSUERS, new IssuerRequest(tenant, ""));
      if (response.warnings() != null) {
        response.warnings().forEach(warning -> warnings.add(
            new IssuerWarning(warning.issuer() + (tenant.isEmpty() ? "" : " of " + tenant), warning.rule(),
                warning.text())));
      } else if (!response.issuers().isEmpty()) {
        uncheckedOwners.add(owner);
      }
    } catch (SpikeException e) {
      // A server from before issuers responds with 400.
      if (!Set.of(SpikeException.Kind.CLOSED, SpikeException.Kind.QUOTA, SpikeException.Kind.INVALID)
          .contains(e.kind()))
        throw e;
      uncheckedOwners.add(owner);
    }
  }

  private List<String> issuersWithWarning(String rule) {
    return warnings.stream().filter(warning -> warning.rule().equals(rule)).map(IssuerWarning::issuer).distinct()
        .toList();
  }

  private static CheckResult advisory(String id, List<String> findings, String advice) {
    return new CheckResult(id, CATEGORY, 1, findings, advice, true);
  }
}
