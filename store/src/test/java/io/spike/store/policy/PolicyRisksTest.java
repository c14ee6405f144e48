package io.spike.store.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PolicyRisksTest {

  private static final String WEB = "^spiffe://acme\\.test/web$";

  private static List<String> risks(String tenant, String id, String path, Permission permission) {
    ActivePolicy policy = new ActivePolicy("p", 1, 1, 1, 1,
        new PolicyText(id, path, List.of(permission), PatternForm.of(tenant, path)));
    return PolicyRisks.of(tenant, policy, Set.of("acme.test")).stream()
        .map(risk -> risk.rule().ruleId() + ": " + risk.example().replaceFirst("; write .*", "") + " -> " + risk.path())
        .toList();
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';', textBlock = """
      shop/*; glob; shop-admin/key -> shop/
      ^shop/*.*; glob; shop-admin/key -> shop/
      ^shop/*$; glob; shop/db -> shop/
      shop; unanchored; shop-admin/key -> shop/
      shop/.*; unanchored; other/shop/key -> shop/
      ^shop.*$; no-boundary; shop-admin/key -> shop/
      ^shop/?.*$; no-boundary; shop-admin/key -> shop/
      (?i)^(web/.*|shop.+)$; no-boundary; shop-admin/key ->
      ^tenants/[^/]+/shop.*$; no-boundary; tenants/x/shop-admin/key ->
      """)
  void loosePathIsReportedWithAnExample(String path, String rule, String example) {
    assertThat(risks("", WEB, path, Permission.READ)).singleElement().asString().startsWith(rule + ":")
        .contains(example);
  }

  @ParameterizedTest
  @ValueSource(strings = {"^shop/.*$", "^shop/", "^shop$", "^shop(/.*)?$", "^shop-.*$", "^shop/[^/]*$", "^shop/\\*$",
      "^(a|b)/.*$", "^.*$", ".*", "^", "^.*/db$",
      "^shop(/|$)", "^shop/\\pL*$"})
  void deliberatePathIsNotReported(String path) {
    assertThat(risks("", WEB, path, Permission.READ)).isEmpty();
  }

  @Test
  void examplesOfTenantPolicyStayInItsTenant() {
    assertThat(risks("acme", WEB, "^shop.*$", Permission.READ))
        .containsExactly("no-boundary: it also matches tenants/acme/shop-admin/key -> tenants/acme/shop/");
    assertThat(risks("acme", WEB, "tenants/acme/.*", Permission.READ)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';', textBlock = """
      spiffe://acme.test/web; unanchored: it also matches spiffe://acme.test/web-preview
      ^spiffe://acme\\.test/*$; glob
      ^spiffe://spike\\.ist/web$; untrusted-domain
      spiffe://spike\\.ist/web$; untrusted-domain
      """)
  void mistakenIdIsReported(String id, String start) {
    assertThat(risks("", id, "^db$", Permission.READ)).singleElement().asString().startsWith(start);
  }

  @ParameterizedTest
  @ValueSource(strings = {"^shop/*/db$", "^shop/db-*$"})
  void globWithinAFolderDoesNotSuggestTheFolder(String path) {
    assertThat(risks("", WEB, path, Permission.READ)).singleElement().asString().startsWith("glob").endsWith("-> ");
  }

  @Test
  void globInAnExclusionIsReported() {
    PolicyText text = new PolicyText(WEB, "^shop/.*$", List.of(Permission.READ), PatternForm.FULL,
        List.of("^shop/prod/*$", "^shop/old.*$"));
    assertThat(PolicyRisks.of("", new ActivePolicy("p", 1, 1, 1, 1, text), Set.of("acme.test")))
        .extracting(PolicyRisks.Risk::example)
        .containsExactly("it does not exclude shop/prod/db; write ^shop/prod/.*$, or ^shop/prod[/]*$ if you mean that");
  }
}
