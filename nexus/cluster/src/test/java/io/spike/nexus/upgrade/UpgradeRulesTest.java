package io.spike.nexus.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Issuer;
import io.spike.api.IssuerWarning;
import io.spike.api.UpgradeFinding;
import io.spike.api.wire.Codecs;
import io.spike.nexus.access.Scope;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.PatternForm;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicyText;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpgradeRulesTest {

  private final List<String> found = new ArrayList<>();

  private final WidenedAccess widenedAccess = new WidenedAccess("t", finding -> found.add(finding.rule()));

  private UpgradeRules rules(int level) {
    return new UpgradeRules("t", level, finding -> found.add(finding.rule()));
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';', textBlock = """
      5; scope tenants/t/a; READ;    ^tenants/t/a/x-[a-z]+$;                        ''
      5; scope tenants/t/a; READ;    ^tenants/t/y{00}a/.*$;                         policy-outside-scope
      5; scope tenants/t/a; READ;    (^tenants/t/a/[+-[:x]|secret|:]);              policy-outside-scope
      5; scope tenants/t;   READ;    ^tenants/t/y{00}a/.*$;                         ''
      5; role superuser;    READ;    ^tenants/t/y{00}a/.*$;                         policy-outside-scope
      5; role superuser;    READ;    (^tenants/t/a/[+-[:x]|secret|:]);              policy-outside-scope
      5; role superuser;    READ;    ^tenants/t/[a-z]+-[0-9]{0,10}$;                ''
      5; scope tenants/t;   EXECUTE; ^tenants/t/spike/system/transit/decrypt/k$;    ''
      5; scope tenants/t;   EXECUTE; ^tenants/t/(.*|spike/system/transit/read/k)$;  policy-loses-access
      4; scope tenants/t;   EXECUTE; ^tenants/t/spike/system/transit/decrypt/k$;    policy-gains-access
      4; scope tenants/t;   WRITE;   ^tenants/t/secret-id:.*$;                      policy-gains-access
      4; scope tenants/t;   SUPER;   ^tenants/t/.*$;                                policy-gains-access
      4; scope tenants/t;   READ;    ^tenants/t/.*$;                                ''
      """)
  void affectedPoliciesAreReported(int level, String writer, Permission permission, String pattern, String expected) {
    PolicyText text = new PolicyText("^spiffe://a/b$", pattern, List.of(permission), PatternForm.FULL);
    ActivePolicy policy = new ActivePolicy("p", 1, 1, 1, 1, text);
    rules(level).checkPolicy(policy, Scope.ofAuditRule(writer));
    if (level < WidenedAccess.UNTIL_LEVEL) {
      widenedAccess.checkPolicy(policy);
    }
    assertThat(String.join(" ", found)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"deploy, main, false, log in again", "deploy, other, true, the warning",
      "unrelated, main, true, the warning"})
  void copiedDefaultRoleHoldsUnlessOriginalIsEqual(String role, String ref, boolean holds, String text)
      throws Exception {
    Issuer issuer = Codecs.of(Issuer.class).decode("""
        {"name":"ci","roles":[
          {"name":"default","id":1,"spiffeId":"spiffe://a/vault/ci/deploy/{sub}","boundClaims":{"ref":["main"]}},
          {"name":"%s","id":2,"spiffeId":"spiffe://a/vault/ci/deploy/{sub}","boundClaims":{"ref":["%s"]}}]}"""
        .formatted(role, ref).getBytes(UTF_8));
    List<UpgradeFinding> findings = new ArrayList<>();
    new UpgradeRules("", 7, findings::add).checkIssuer(issuer,
        List.of(new IssuerWarning("ci", IssuerWarning.COPIED_DEFAULT_ROLE, "the warning")));
    assertThat(findings).singleElement().satisfies(finding -> {
      assertThat(finding.holds()).isEqualTo(holds);
      assertThat(finding.text()).contains(text);
    });
  }

  @Test
  void affectedIssuersAreReported() throws Exception {
    Issuer issuer = Codecs.of(Issuer.class).decode("""
        {"name":"sso","roles":[{"name":"lead","spiffeId":"/spike/pilot/scope/tenants/t/role/pilot/{sub}"},
          {"name":"dev","spiffeId":"/people/{sub}"}]}""".getBytes(UTF_8));
    widenedAccess.checkIssuer(issuer);
    rules(4).checkIssuer(issuer,
        Stream.of(IssuerWarning.OPEN_TO_OUTSIDERS, IssuerWarning.RESTRICTED_LOGIN, IssuerWarning.NO_BOUND_CLAIM)
            .map(rule -> new IssuerWarning("sso", rule, "text")).toList());
    assertThat(found).containsExactly("issuer-gains-access", "issuer-open-to-outsiders");
  }
}
