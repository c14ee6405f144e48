package io.spike.cli.importing;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.cli.importing.VaultPermissions.Right;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What Vault's policies become: the same rights or fewer, never more. */
class VaultPermissionsTest {

  private final List<String> lost = new ArrayList<>();

  private List<Right> rights(String... policies) {
    List<VaultRule> rules = Stream.of(policies).flatMap(text -> VaultRule.parse(text).stream()).toList();
    return new VaultPermissions(rules, rules.stream().filter(rule -> rule.can().contains(VaultRule.DENY)).toList())
        .in("secret/", true, lost::add);
  }

  @Test
  void folderReadAndListAreTranslated() {
    assertThat(rights("""
        # the web shop
        path "secret/data/web/*" { capabilities = ["read"] }
        path "secret/metadata/web/*" { // names
          capabilities = ["list", "read",]
        }
        /* not about secrets */ path "transit/*" { policy = "write" }
        """)).containsExactly(new Right("web/", true, List.of("read", "list")));
    assertThat(lost).isEmpty();
    assertThat(rights("{\"path\":{\"secret/data/db/creds\":{\"capabilities\":[\"read\"]}}}"))
        .containsExactly(new Right("db/creds", false, List.of("read")));
  }

  @Test
  void folderReadWithoutListIsDropped() {
    assertThat(rights("path \"secret/data/web/*\" { capabilities = [\"read\"] }")).isEmpty();
    assertThat(lost).singleElement().asString().contains("reveals secret names");
  }

  @Test
  void writeRequiresAllCapabilitiesItImplies() {
    assertThat(rights("path \"secret/data/a\" { capabilities = [\"create\", \"update\", \"delete\"] }"))
        .containsExactly(new Right("a", false, List.of("put")));
    assertThat(lost).singleElement().asString().contains("destroy");
    assertThat(rights("path \"secret/*\" { capabilities = [\"create\", \"read\", \"update\", \"delete\", \"list\"] }"))
        .containsExactly(new Right("", true, List.of("read", "write", "list")));
  }

  @Test
  void putRequiresCreateAndUpdate() {
    assertThat(rights("path \"secret/data/ci/*\" { capabilities = [\"create\", \"update\"] }"))
        .containsExactly(new Right("ci/", true, List.of("put")));
    assertThat(lost).isEmpty();
    assertThat(rights("path \"secret/data/ci/*\" { capabilities = [\"create\"] }")).isEmpty();
    assertThat(lost).singleElement().asString().contains("both create and update");
  }

  @Test
  void permissionRestrictedByAnotherRuleIsDropped() {
    String all = "path \"secret/*\" { capabilities = [\"read\", \"list\"] }\n";
    assertThat(rights(all)).isNotEmpty();
    assertThat(rights(all, "path \"secret/data/admin\" { capabilities = [\"deny\"] }"))
        .containsExactly(new Right("", true, List.of("list")));
    assertThat(rights(all, "path \"secret/data/admin/*\" { capabilities = [\"create\"] }"))
        .containsExactly(new Right("", true, List.of("list")));
    assertThat(rights(all, "path \"secret/data/+/admin\" { capabilities = [\"create\"] }"))
        .containsExactly(new Right("", true, List.of("list")));
    assertThat(rights(all, "no policy")).isEmpty();
    assertThat(rights("path \"secret/data/a\" { capabilities = [\"read\"] required_parameters = [\"version\"] }"))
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
  void denyAppliesInEverySyntax(String denial) {
    List<VaultRule> grants = VaultRule.parse("""
        name = "app"
        path "/secret/data/app/*" { capabilities = ["read"] }
        path "secret/metadata/app/*" { capabilities = ["list"] }""");
    assertThat(new VaultPermissions(grants, List.of()).in("secret/", true, lost::add))
        .containsExactly(new Right("app/", true, List.of("read", "list")));
    List<VaultRule> denials = VaultRule.parse(denial.replace('\'', '"')).stream()
        .filter(rule -> rule.can().contains(VaultRule.DENY)).toList();
    assertThat(new VaultPermissions(grants, denials).in("secret/", true, lost::add))
        .noneMatch(right -> right.permissions().contains("read"));
    assertThat(lost).anyMatch(why -> why.contains("another rule restricts part of 'app/*'"));
  }

  @Test
  void kvVersion1UsesOnePathForAllCapabilities() {
    List<VaultRule> rules = VaultRule
        .parse("path \"kv/app/*\" { capabilities = [\"create\",\"read\",\"update\",\"delete\",\"list\"] }");
    assertThat(new VaultPermissions(rules, List.of()).in("kv/", false, lost::add))
        .containsExactly(new Right("app/", true, List.of("read", "write", "list")));
  }

  @Test
  void spiffeIdIsEscapedAsRegexLiteral() {
    assertThat(VaultRoles.literal("spiffe://a.b/x+y")).isEqualTo("spiffe://a\\.b/x\\+y");
  }
}
