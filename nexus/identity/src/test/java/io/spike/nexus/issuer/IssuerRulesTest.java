package io.spike.nexus.issuer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.api.IssuerWarning;
import io.spike.identity.Roles;
import io.spike.nexus.call.Failure;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IssuerRulesTest {

  private static final IssuerRules RULES = new IssuerRules(Roles.from(Map.of()), Duration.ofHours(1),
      Duration.ofDays(1));
  private static final String URL = "https://issuer.example.org";

  private static Issuer issuer(String name, String tenant, String url, List<String> audiences, IssuerRole... roles) {
    return new Issuer(name, tenant, URL, audiences, url, "", "", "", Map.of(), "", "", List.of(), List.of(roles), 0);
  }

  private static Issuer withRole(String tenant, String template, String group) {
    return issuer("sso", tenant, URL, List.of("spike"), new IssuerRole("r", template,
        group.isEmpty() ? Map.of() : Map.of("groups", List.of(group)), "", 0, 0, 0));
  }

  private static void assertInvalid(Issuer issuer, String reason) {
    assertThatThrownBy(() -> RULES.validate(issuer)).isInstanceOf(Failure.class).hasMessageContaining(reason);
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';', textBlock = """
      '';   /tenant/{namespace}/workload/{sub};                   ''
      '';   spiffe://other.example.org/ci;                        ops
      '';   /spike/pilot/role/superuser/{sub};                    ops
      '';   /spike/pilot/role/auditor;                            ops
      acme; /tenant/acme/workload/{sub};                          ''
      acme; /spike/pilot/scope/tenants/acme;                      ops
      acme; /spike/pilot/scope/tenants/acme/role/auditor/{sub};   ops
      """)
  void validRolesAreAccepted(String tenant, String template, String group) {
    assertThatCode(() -> RULES.validate(withRole(tenant, template, group))).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';', textBlock = """
      '';   /spike/nexus/{sub};                       ops; can never have
      '';   /spike/keeper;                            ops; can never have
      '';   /spike/bootstrap;                         ops; can never have
      '';   /spike/pilot/role/recover;                ops; can never have
      '';   /spike/pilot/role/restore;                ops; can never have
      '';   /spike/pilot/role/{role};                 ops; reserved
      '';   /spike/pilot/scope/tenants/{tenant};      ops; cannot select
      '';   /spike/pilot/scope/tenants/acme;          ops; create the issuer in that tenant
      '';   /spike/pilot/role/superuser/{sub};        '';  needs a bound claim
      '';   /spike/pilot/role/superuser;              **;  needs a bound claim
      '';   /ci/job;                                  '';  every JWT
      '';   /{first}/x;                               ops; first segment
      '';   /ci/a-{sub};                              ops; each segment
      '';   /ci/../{sub};                             ops; each segment
      '';   /ci/{sub}/;                               ops; each segment
      '';   /ci/{sub|upper};                          ops; filter
      '';   ci/{sub};                                 ops; must be a path
      acme; /spike/pilot/role/superuser;              ops; only IDs of that tenant
      acme; /spike/pilot/scope/tenants/other;         ops; only IDs of that tenant
      acme; /spike/pilot/scope/tenants/acme/{folder}; ops; cannot select
      acme; /tenant/{tenant}/workload;                ops; only IDs of that tenant
      acme; /tenant/acme-2/{sub};                     ops; only IDs of that tenant
      acme; spiffe://other.example.org/tenant/acme/x; ops; only IDs of that tenant
      """)
  void invalidRolesAreRejected(String tenant, String template, String group, String reason) {
    assertInvalid(withRole(tenant, template, group), reason);
  }

  @ParameterizedTest
  @CsvSource(textBlock = """
      token.actions.githubusercontent.com, repository_owner,            acme,                          true
      token.actions.githubusercontent.com, repository,                  acme/*,                        true
      token.actions.githubusercontent.com, sub,                         repo:acme/shop:*,              true
      token.actions.githubusercontent.com, repository_owner,            acme*,                         false
      token.actions.githubusercontent.com, sub,                         repo:*,                        false
      token.actions.githubusercontent.com, ref,                         refs/heads/main,               false
      app.terraform.io,                    terraform_organization_name, acme,                          true
      app.terraform.io,                    /sub,                        organization:acme:project:*,   true
      app.terraform.io,                    sub,                         organization:acme*,            false
      app.terraform.io,                    sub,                         organization:*:project:shop:*, false
      app.eu.terraform.io,                 terraform_workspace_name,    prod,                          false
      agent.buildkite.com,                 organization_slug,           acme,                          true
      agent.buildkite.com,                 pipeline_slug,               deploy,                        false
      accounts.google.com,                 hd,                          example.org,                   true
      accounts.google.com,                 email,                       *@example.org,                 true
      accounts.google.com,                 email,                       ann@gmail.com,                 true
      accounts.google.com,                 email,                       *@gmail.com,                   false
      accounts.google.com,                 email,                       *example.org,                  false
      accounts.google.com,                 email,                       ci@*.iam.gserviceaccount.com,  false
      accounts.google.com,                 email_verified,              true,                          false
      """)
  void roleOfPublicJwtIssuerMustBeRestrictedToOneOrganization(String host, String claim, String value, boolean valid)
      throws Failure {
    Issuer issuer = withBoundClaims("https://" + host, "/ci/deploy", Map.of(claim, List.of(value)));

    if (valid) {
      IssuerRules.requireOutsidersExcluded(null, issuer);
    } else {
      assertThatThrownBy(() -> IssuerRules.requireOutsidersExcluded(null, issuer))
          .hasMessageContaining("anyone can get a JWT");
    }
  }

  private static Issuer withBoundClaims(String url, String template, Map<String, List<String>> claims) {
    return new Issuer("ci", "", url, List.of("spike"), url, "", "", "", claims, "", "", List.of(),
        List.of(new IssuerRole("r", template, Map.of(), "", 0, 0, 1)), 0);
  }

  @Test
  void existingUnrestrictedRoleWarnsButDoesNotBlockOtherIssuerChanges() throws Failure {
    Issuer stored = withBoundClaims("https://app.terraform.io", "/tfc/{terraform_workspace_name}", Map.of());

    IssuerRules.requireOutsidersExcluded(stored, stored);
    assertThatThrownBy(
        () -> IssuerRules.requireOutsidersExcluded(stored,
            stored.with(List.of(stored.roles().getFirst().withId(3)), 0)))
        .hasMessageContaining("terraform_organization_name=NAME");
    assertThat(IssuerWarnings.ofRoles(stored, RULES.trustRoots())).singleElement().satisfies(warning -> {
      assertThat(warning.rule()).isEqualTo(IssuerWarning.OPEN_TO_OUTSIDERS);
      assertThat(warning.text()).startsWith("role 'r' is disabled");
    });
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';', textBlock = """
      /p/{sub};           groups;         ops;   ''
      /p/{sub};           groups;         *;     no-bound-claim
      /p/{email|escape};  groups;         ops;   unverified-email
      /p/{/email|escape}; groups;         ops;   unverified-email
      /p/{sub};           email;          *@a.b; unverified-email
      /p/{email|escape};  email_verified; true;  ''
      /email/{sub}/email; groups;         ops;   ''
      """)
  void riskyRolesGetWarnings(String template, String claim, String value, String rules) {
    assertThat(IssuerWarnings.ofRoles(withBoundClaims(URL, template, Map.of(claim, List.of(value))), RULES.trustRoots())
        .stream().map(IssuerWarning::rule).collect(Collectors.joining(" "))).isEqualTo(rules);
  }

  @Test
  void invalidIssuersAreRejected() {
    assertInvalid(issuer("token", "", URL, List.of("spike")), "name");
    assertInvalid(issuer("sso", "", URL, List.of()), "audience is required");
    assertInvalid(issuer("sso", "", "", List.of("spike")), "exactly one of");
    for (String url : List.of("http://issuer.example.org", "file:///etc/keys", "https://user:x@issuer.example.org")) {
      assertInvalid(issuer("sso", "", url, List.of("spike")), "https URL");
    }
    assertInvalid(issuer("sso", "", URL, List.of("spike"), new IssuerRole("r", "/a/{sub}", Map.of(), "", 7200, 0, 0)),
        "SPIKE_NEXUS_TOKEN_TTL");
  }
}
