package io.spike.cli.importing.acl;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The form of translated policies, and the syntax that generated policies lack. */
class KvAccessTest {
  private static List<AclRule> rules(String policy) {
    return VaultRule.parse("other", policy.replace('\'', '"')).stream()
        .flatMap(rule -> rule.resolve(_ -> Optional.of("{{user}}")).stream()).toList();
  }

  private static Translation translate(String own, String optional) {
    return new KvAccess(new VaultAcl(rules(own), rules(optional)), "secret/", true, new TreeSet<>(Set.of("app/db")))
        .translate();
  }

  private static List<String> grants(String own, String optional) {
    return translate(own, optional).grants().entrySet().stream()
        .map(grant -> grant.getValue() + " " + grant.getKey().glob() + " " + grant.getKey().exclusions()).toList();
  }

  @Test
  void commentsAndLegacySyntaxAreParsed() {
    assertThat(grants("""
        # the web shop
        name = 'web'
        path '/secret/data/web/*' { capabilities = ['read',] }
        /* names */ path 'secret/metadata/web/*' { // and metadata
          policy = 'read'
        }""", "")).containsExactly("[READ, LIST] web/* []");
  }

  @Test
  void readAndDeleteComeWithoutListingAndDestroying() {
    assertThat(grants(
        "path 'secret/data/{{identity.entity.name}}/+' { capabilities = ['create','read','update','delete'] }", ""))
        .containsExactly("[PUT, GET, DELETE] {{user}}/+ []");
    assertThat(grants("path 'secret/*' { policy = 'write' }", "")).containsExactly("[READ, WRITE, LIST] * []");
  }

  @ParameterizedTest
  @ValueSource(strings = {"path '/secret/data/app/admin' { capabilities = ['deny'] }",
      "path 'secret/data/app/admin' { 'capabilities' = ['update'] }",
      "path { 'secret/data/app/admin' { capabilities = ['deny'] } }",
      "path 'secret/data/app/admin' { required_parameters = ['version'] capabilities = ['read'] }",
      "{'path':{'secret/data/app/admin':{'policy':'deny'}}}",
      "{'path':[{'secret/data/app/admin':[{'capabilities':['deny']}]}]}",
      "{'path':{'secret/data/app/admin':{'capabilities':['deny']},'secret/data/app/admin':{'capabilities':['read']}}}"})
  void groupsRestrictionIsExcludedAndReportedInEverySyntax(String restriction) {
    String own = "path 'secret/data/app/*' { capabilities = ['read'] }";
    assertThat(grants(own, restriction)).containsExactly("[GET] app/* [app/admin]");
    assertThat(translate(own, restriction).losses()).singleElement().asString().contains("secret/data/app/admin",
        "policy other restricts");
  }

  @Test
  void escapingMatchesStoredPolicies() {
    assertThat(PathGlob.escapeRegex("\\.+*?()|[]{}^$ -/_@:#é"))
        .isEqualTo("\\\\\\.\\+\\*\\?\\(\\)\\|\\[\\]\\{\\}\\^\\$ -/_@:#é");
  }

  @Test
  void unparsablePolicyMayDenyEverything() {
    assertThat(grants("path 'secret/data/db' { capabilities = ['read'] }",
        "path 'secret/data/db' { capabilities = ['d\\x65ny'] }")).isEmpty();
  }

  @Test
  void listingRevealsNoFolderThatVaultHides() {
    String nested = "path 'secret/metadata/+/public/*' { capabilities = ['list'] }";
    assertThat(grants(nested, "")).isEmpty();
    assertThat(grants(nested + "path 'secret/metadata/' { capabilities = ['list'] }", ""))
        .contains("[LIST] +/public/* []");
    assertThat(grants("path 'secret/metadata/app*' { capabilities = ['list'] }", ""))
        .containsExactly("[LIST] app/* []");
  }

  @ParameterizedTest
  @ValueSource(strings = {"*", "a.b/+/c*", "a+b/{{user}}/$", "a*/[^/b", "a.*/\\", "+"})
  void globIsRecoveredFromItsPattern(String path) {
    assertThat(PathGlob.ofRegex(PathGlob.parse(path).toRegex())).contains(PathGlob.parse(path));
  }
}
