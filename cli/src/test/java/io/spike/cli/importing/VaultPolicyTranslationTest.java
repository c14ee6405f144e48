package io.spike.cli.importing;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.cli.importing.VaultPermissions.Grant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Translated Vault policies grant the same permissions or fewer, never more. */
class VaultPolicyTranslationTest {

  private final List<String> skipped = new ArrayList<>();

  private List<Grant> translate(String... policies) {
    List<VaultRule> rules = Stream.of(policies).flatMap(text -> VaultRule.parse(text).stream()).toList();
    return new VaultPermissions(rules,
        rules.stream().filter(rule -> rule.capabilities().contains(VaultRule.DENY)).toList())
        .grantsFor("secret/", true, skipped::add);
  }

  @Test
  void folderReadAndListAreTranslated() {
    assertThat(translate("""
        # the web shop
        path "secret/data/web/*" { capabilities = ["read"] }
        path "secret/metadata/web/*" { // names
          capabilities = ["list", "read",]
        }
        /* not about secrets */ path "transit/*" { policy = "write" }
        """)).containsExactly(new Grant("web/", true, List.of("read", "list")));
    assertThat(skipped).isEmpty();
    assertThat(translate("{\"path\":{\"secret/data/db/creds\":{\"capabilities\":[\"read\"]}}}"))
        .containsExactly(new Grant("db/creds", false, List.of("read")));
  }

  @Test
  void folderReadRuleWithoutListCapabilityIsNotImported() {
    assertThat(translate("path \"secret/data/web/*\" { capabilities = [\"read\"] }")).isEmpty();
    assertThat(skipped).singleElement().asString().contains("reveals secret names");
  }

  @Test
  void writePermissionIsGrantedOnlyWithAllEquivalentVaultCapabilities() {
    assertThat(translate("path \"secret/data/a\" { capabilities = [\"create\", \"update\", \"delete\"] }"))
        .containsExactly(new Grant("a", false, List.of("put")));
    assertThat(skipped).singleElement().asString().contains("destroy");
    assertThat(
        translate("path \"secret/*\" { capabilities = [\"create\", \"read\", \"update\", \"delete\", \"list\"] }"))
        .containsExactly(new Grant("", true, List.of("read", "write", "list")));
  }

  @Test
  void putPermissionRequiresBothCreateAndUpdateCapabilities() {
    assertThat(translate("path \"secret/data/ci/*\" { capabilities = [\"create\", \"update\"] }"))
        .containsExactly(new Grant("ci/", true, List.of("put")));
    assertThat(skipped).isEmpty();
    assertThat(translate("path \"secret/data/ci/*\" { capabilities = [\"create\"] }")).isEmpty();
    assertThat(skipped).singleElement().asString().contains("both create and update");
  }

  @Test
  void permissionRestrictedByAnotherRuleIsDropped() {
    String all = "path \"secret/*\" { capabilities = [\"read\", \"list\"] }\n";
    assertThat(translate(all)).isNotEmpty();
    assertThat(translate(all, "path \"secret/data/admin\" { capabilities = [\"deny\"] }"))
        .containsExactly(new Grant("", true, List.of("list")));
    assertThat(translate(all, "path \"secret/data/admin/*\" { capabilities = [\"create\"] }"))
        .containsExactly(new Grant("", true, List.of("list")));
    assertThat(translate(all, "path \"secret/data/+/admin\" { capabilities = [\"create\"] }"))
        .containsExactly(new Grant("", true, List.of("list")));
    assertThat(translate(all, "no policy")).isEmpty();
    assertThat(translate("path \"secret/data/a\" { capabilities = [\"read\"] required_parameters = [\"version\"] }"))
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"path '/secret/data/app/admin' { capabilities = ['deny'] }",
      "path '/+/data/app/admin' { capabilities = ['deny'] }",
      "path 'secret/data/app/admin' { 'capabilities' = ['deny'] }",
      "path { 'secret/data/app/admin' { capabilities = ['deny'] } }",
      "path 'secret/data/app/admin' { allowed_parameters = { 'a' = [] } capabilities = ['deny'] }",
      "path 'secret/data/app/admin' { capabilities = ['d\\x65ny'] }",
      "path 'secret/metadata/app' { capabilities = ['deny'] }", "{'path':{'secret/data/app/admin':{'policy':'deny'}}}",
      "{'path':[{'secret/data/app/admin':[{'capabilities':['deny']}]}]}",
      "{'path':{'secret/data/app/admin':{'capabilities':['deny']},'secret/data/app/admin':{'capabilities':['read']}}}"})
  void denyRuleIsHonoredInEveryVaultPolicySyntax(String denial) {
    List<VaultRule> grants = VaultRule.parse("""
        name = "app"
        path "/secret/data/app/*" { capabilities = ["read"] }
        path "secret/metadata/app/*" { capabilities = ["list"] }""");
    assertThat(new VaultPermissions(grants, List.of()).grantsFor("secret/", true, skipped::add))
        .containsExactly(new Grant("app/", true, List.of("read", "list")));
    List<VaultRule> denials = VaultRule.parse(denial.replace('\'', '"')).stream()
        .filter(rule -> rule.capabilities().contains(VaultRule.DENY)).toList();
    assertThat(new VaultPermissions(grants, denials).grantsFor("secret/", true, skipped::add))
        .noneMatch(grant -> grant.permissions().contains("read"));
    assertThat(skipped).anyMatch(reason -> reason.contains("another rule restricts part of 'app/*'"));
  }

  @Test
  void kvVersion1UsesOnePathForAllCapabilities() {
    List<VaultRule> rules = VaultRule
        .parse("path \"kv/app/*\" { capabilities = [\"create\",\"read\",\"update\",\"delete\",\"list\"] }");
    assertThat(new VaultPermissions(rules, List.of()).grantsFor("kv/", false, skipped::add))
        .containsExactly(new Grant("app/", true, List.of("read", "write", "list")));
  }

  @Test
  void spiffeIdIsEscapedAsRegexLiteral() {
    assertThat(VaultRoles.escapeRegex("spiffe://a.b/x+y")).isEqualTo("spiffe://a\\.b/x\\+y");
  }
}
