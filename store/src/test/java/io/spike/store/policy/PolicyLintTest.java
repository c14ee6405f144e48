package io.spike.store.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.policy.PolicyLint.Finding;
import io.spike.store.policy.PolicyLint.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PolicyLintTest {

  private static final String ALICE = "^spiffe://spike\\.ist/alice$";

  private static ActivePolicy policy(String name, String caller, String path, Permission... permissions) {
    return new ActivePolicy(name, 1, 1, 1, 1, new PolicyText(caller, path, List.of(permissions), PatternForm.FULL));
  }

  private static List<Rule> rules(ActivePolicy policy, ActivePolicy... others) {
    List<ActivePolicy> all = new ArrayList<>(List.of(others));
    all.add(policy);
    return PolicyLint.of(List.of(policy), PolicySet.of("", all), _ -> true).stream().map(Finding::rule).toList();
  }

  @Test
  void anchoredPolicyHasNoFindings() {
    assertThat(rules(policy("p", ALICE, "^db/creds$", Permission.READ))).isEmpty();
    assertThat(rules(policy("p", "^spiffe://spike\\.ist/(a|b)/.*$", "^tenants/acme/.*$", Permission.READ))).isEmpty();
    for (String id : List.of("(?i)^spiffe://a/b.*", "^spiffe://a/b$|^spiffe://a/c$",
        "\\A\\Qspiffe://a.b/\\E\\pL+\\z")) {
      assertThat(rules(policy("p", id, "^db$", Permission.READ))).as(id).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';', value = {"db/.*$;pathPattern can match in the middle of a string: start it with ^",
      "^db/creds;pathPattern allows any suffix: end it with $, or a folder with /.*$",
      "shop;pathPattern can match in the middle of a string: start it with ^, and it allows any suffix: end it with $, or a folder with /.*$",
      "^a|b$;pathPattern has alternatives outside parentheses, so ^ and $ each anchor only one alternative",
      "^a\\.*;pathPattern allows any suffix: end it with $, or a folder with /.*$",
      "^?a$;pathPattern can match in the middle of a string: start it with ^",
      "^a\\$;pathPattern allows any suffix: end it with $, or a folder with /.*$"})
  void unanchoredPatternIsReported(String path, String text) {
    ActivePolicy policy = policy("p", ALICE, path, Permission.READ);
    assertThat(PolicyLint.of(List.of(policy), PolicySet.of("", List.of(policy)), _ -> true))
        .contains(new Finding("p", Rule.UNANCHORED, text, "", "pathPattern"));
  }

  @ParameterizedTest
  @CsvSource({"^spiffe://spike.ist/alice$,true", "^spiffe://spike\\.ist/alice$,false",
      "^spiffe://spike\\.ist/.*$,false",
      "^spiffe://spike[.]ist/.+$,false", "^spiffe://spike\\.ist/a.b$,true", "^spiffe://[].]x/.{3}$,false"})
  void unescapedDotInSpiffeIdPatternIsReported(String id, boolean reported) {
    assertThat(rules(policy("p", id, "^db$", Permission.READ)).contains(Rule.UNESCAPED_DOT)).isEqualTo(reported);
  }

  @ParameterizedTest
  @CsvSource({"^tenants/acme/.*$,false", "^tenants/acme.*$,true", "^tenants/.*$,true", "^ten.*$,true", "^db/.*$,false",
      "^.*$,true", "db,true", "^tenants/acme$,true"})
  void systemPolicyMatchingSeveralTenantsIsReported(String path, boolean reported) {
    assertThat(rules(policy("p", ALICE, path, Permission.READ)).contains(Rule.CROSSES_TENANTS)).isEqualTo(reported);
  }

  @Test
  void tenantPolicyIsNeverReportedAsSpanningTenants() {
    for (PatternForm form : PatternForm.values()) {
      ActivePolicy own = new ActivePolicy("p", 1, 1, 1, 1,
          new PolicyText(ALICE, "^.*$", List.of(Permission.READ), form));
      assertThat(PolicyLint.of(List.of(own), PolicySet.of("acme", List.of(own)), _ -> true)).isEmpty();
    }
  }

  @Test
  void narrowerOrLaterDuplicatePolicyIsShadowed() {
    ActivePolicy narrow = policy("n", ALICE, "^db/creds$", Permission.READ);
    ActivePolicy wide = policy("w", "^spiffe://spike\\.ist/.*$", "^db/.*$", Permission.SUPER);
    ActivePolicy writes = policy("x", "^spiffe://spike\\.ist/.*$", "^db/.*$", Permission.WRITE);
    assertThat(rules(narrow, wide)).containsExactly(Rule.SHADOWED);
    assertThat(rules(narrow, writes)).isEmpty();
    assertThat(rules(wide, narrow)).isEmpty();
    ActivePolicy same = policy("o", ALICE, "^db/creds$", Permission.READ);
    assertThat(rules(same, narrow)).containsExactly(Rule.SHADOWED);
    assertThat(rules(narrow, same)).isEmpty();
  }

  @Test
  void shadowingPolicyAllowsEverythingThatShadowedPolicyAllows() {
    Random random = new Random(11);
    List<String> ids = List.of(ALICE, "^spiffe://spike\\.ist/.*$", "^spiffe://spike\\.ist/al", ".*", "alice", "^.*$",
        "^spiffe://spike.ist/.*$");
    List<String> paths = List.of("^db/.*$", "^db/a$", "^db/", "^db/a.*", ".*", "db", "^spike/system/.*$", "^(db|x)/.*$",
        "^db/a|x", "^db/\\.*$");
    List<String> callers = List.of("spiffe://spike.ist/alice", "spiffe://spike.ist/bob", "spiffe://spikeXist/alice");
    List<String> secretPaths = List.of("db/a", "db/ab", "db/.", "x/y", "db", ReservedPaths.ACL, "tenants/t/db/a");
    int shadowed = 0;
    for (int round = 0; round < 5000; round++) {
      ActivePolicy one = policy("a", ids.get(random.nextInt(ids.size())), paths.get(random.nextInt(paths.size())),
          Permission.values()[random.nextInt(Permission.values().length)]);
      ActivePolicy other = policy("b", ids.get(random.nextInt(ids.size())), paths.get(random.nextInt(paths.size())),
          Permission.values()[random.nextInt(Permission.values().length)]);
      PolicySet both = PolicySet.of("", List.of(one, other));
      assertThat(both.findCoveringPolicy(other).isPresent())
          .isEqualTo(one.covers(other) && (!other.covers(one) || "a".compareTo("b") < 0));
      if (one.covers(other)) {
        shadowed++;
        PolicySet ones = PolicySet.of("", List.of(one));
        PolicySet others = PolicySet.of("", List.of(other));
        for (String caller : callers) {
          for (String secretPath : secretPaths) {
            for (Permission permission : Permission.values()) {
              assertThat(others.findAllowingPolicy(caller, secretPath, permission).isEmpty()
                  || ones.findAllowingPolicy(caller, secretPath, permission).isPresent())
                  .as("%s %s", one.text(), other.text())
                  .isTrue();
            }
          }
        }
      }
    }
    assertThat(shadowed).isGreaterThan(100);
  }

  @Test
  void policyMatchingNoSecretIsReportedAsUnused() {
    ActivePolicy policy = policy("p", ALICE, "^db/creds$", Permission.READ);
    assertThat(PolicyLint.of(List.of(policy), PolicySet.of("", List.of(policy)), _ -> false))
        .containsExactly(new Finding("p", Rule.UNUSED, "pathPattern does not match any existing secret"));
  }

  @ParameterizedTest
  @CsvSource({"^spike/system/cipher/encrypt$,true", "^spike/system/cipher/(en|de)crypt$,true",
      "^spike/system/cipher/.*$,false", "^.*crypt$,false"})
  void policyForObsoleteEncryptionApiPathsIsReported(String path, boolean reported) {
    ActivePolicy policy = policy("p", ALICE, path, Permission.EXECUTE);

    assertThat(PolicyLint.of(List.of(policy), PolicySet.of("", List.of(policy)), _ -> false).stream()
        .anyMatch(finding -> finding.text().contains("grant execute on ^spike/system/cipher/exec$")))
        .isEqualTo(reported);
  }
}
