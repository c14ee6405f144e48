package io.spike.store.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ExclusionsTest {

  private static final String ANN = "spiffe://a/ann";
  private static final List<String> PATTERNS = List.of("^.*$", "^a/.*$", "^a/", "^a/b$", "^a/[^/]+$", "^[^/]+/b$", "b",
      "a$", "^(a|b)/.+$", "(?i)^a/", "^a/é", "^a/[^é]", "^b/.*$", "^a/a.*$");

  private static ActivePolicy policy(String tenant, String path, String... exclusions) {
    return new ActivePolicy("p", 1, 1, 1, 1, new PolicyText("^spiffe://a/(?P<me>[^/]+)$", path,
        List.of(Permission.SUPER), PatternForm.of(tenant, path), List.of(exclusions)));
  }

  private static boolean allows(String tenant, ActivePolicy policy, String path) {
    return PolicySet.of(tenant, List.of(policy)).findAllowingPolicy(ANN, path, Permission.WRITE).isPresent();
  }

  private static List<String> lint(String tenant, String path, String... exclusions) {
    PolicySet set = PolicySet.of(tenant, List.of(policy(tenant, path, exclusions)));
    return PolicyLint.of(set.all(), set, _ -> true).stream().map(finding -> finding.rule().ruleId()).toList();
  }

  @Test
  @Tag("slow")
  void decisionsAndAnalysesAgreeWithMatchingEveryShortPath() {
    List<String> paths = new ArrayList<>(List.of(""));
    for (int i = 0; paths.get(i).length() < 5; i++) {
      for (char next : "abAé/".toCharArray()) {
        paths.add(paths.get(i) + next);
      }
    }
    Map<String, List<String>> matches = PATTERNS.stream().collect(Collectors.toMap(pattern -> pattern,
        pattern -> paths.stream().filter(Pattern.compile(pattern).asPredicate()).toList()));
    Random random = new Random(Long.getLong("spike.seed", 1));
    Map<ActivePolicy, Set<String>> grants = new LinkedHashMap<>();
    for (int round = 0; round < 200; round++) {
      String pattern = PATTERNS.get(random.nextInt(PATTERNS.size()));
      String[] exclusions = random.ints(random.nextInt(4), 1, PATTERNS.size()).mapToObj(PATTERNS::get)
          .toArray(String[]::new);
      Set<String> expected = new HashSet<>(matches.getOrDefault(pattern, List.of()));
      Stream.of(exclusions).forEach(each -> matches.getOrDefault(each, List.of()).forEach(expected::remove));
      ActivePolicy policy = policy("", pattern, exclusions);
      PolicySet set = PolicySet.of("", List.of(policy));
      assertThat(paths.stream().filter(path -> set.findAllowingPolicy(ANN, path, Permission.GET).isPresent())
          .collect(Collectors.toSet())).as(policy.text().describe()).isEqualTo(expected);
      for (String folder : List.of("a/", "b/", "é/")) {
        assertThat(set.allowsAnyPathUnder(ANN, folder, Permission.GET)).as("%s: %s", folder, policy.text().describe())
            .isEqualTo(expected.stream().anyMatch(path -> path.startsWith(folder)));
      }
      grants.forEach((other, granted) -> assertThat(!other.covers(policy.text()) || granted.containsAll(expected))
          .as("%s covers %s", other.text().describe(), policy.text().describe()).isTrue());
      grants.put(policy, expected);
    }
  }

  @Test
  void grantsNoOperationThatReachesExcludedPaths() {
    for (String path : List.of(ReservedPaths.ACL, ReservedPaths.SECRETS, ReservedPaths.CIPHER,
        "tenants/acme/" + ReservedPaths.SECRETS, "prod/a\nb", "prod/a\u2028b", "prod/\ud83d\ude00")) {
      assertThat(allows("", policy("", ".*|^spike/system/acl$"), path)).as(path).isTrue();
      assertThat(allows("", policy("", ".*|^spike/system/acl$", "^prod/.*$"), path)).as(path).isFalse();
    }
  }

  @Test
  void matchesInTheFormOfThePathPattern() {
    for (String root : List.of("^", "^tenants/acme/")) {
      ActivePolicy policy = policy("acme", root + "{{me}}/.*$", root + "[^/]+/admin$");
      assertThat(
          Stream.of("ann/db", "ann/admin", "bob/db").filter(path -> allows("acme", policy, "tenants/acme/" + path)))
          .containsExactly("ann/db");
    }
  }

  @Test
  void lintFindsIneffectiveExclusionsAndKnowsThatTenantsAreExcluded() {
    String[] many = Stream.concat(Stream.of("^tenants/.*$", "^spike/system/.*$"),
        IntStream.range(0, 126).mapToObj(i -> "^[^/]+/team-" + i + "/[^/]+/b$")).toArray(String[]::new);
    assertThat(lint("", "^.*$", many)).isEmpty();
    assertThat(lint("", "^.*$", "^tenants/.*$", "\\bprod")).isEmpty();
    assertThat(lint("", "^.*$", "^tenants/[^/]+/.+$")).isEmpty();
    assertThat(lint("", "^.*$", "^tenants/acme/.*$")).containsExactly("crosses-tenants");
    assertThat(lint("", "^.*$", "^tenants/[ -~]*$")).containsExactly("crosses-tenants");
    for (String typo : List.of("^a/.*$ ", "^a/.*$,^b/.*$", "‘^a/.*$’")) {
      assertThat(lint("", "^.*$", typo)).as(typo).containsExactly("ineffective-exclusion", "crosses-tenants");
    }
    assertThat(lint("", "^a/.*$", "^A/b$")).containsExactly("ineffective-exclusion");
    assertThat(lint("acme", "^.*$", "^tenants/acme/prod/.*$")).containsExactly("ineffective-exclusion");
    assertThat(lint("acme", "^tenants/acme/.*$", "^prod/.*$")).containsExactly("ineffective-exclusion");
  }

  @Test
  void aReaderThatIgnoresExclusionsRejectsTheStoredPolicy() throws Exception {
    PolicyText text = policy("", "^.*$", "^a$", "^b$").text();
    assertThat(PolicyText.decode(text.encode())).isEqualTo(text);
    assertThat(text.minFeatureLevel()).isEqualTo(6);
    assertThat(Stream.of(Permission.GET, Permission.DELETE, Permission.UNDELETE)
        .map(each -> new PolicyText(ANN, "a", List.of(Permission.METADATA, each), PatternForm.FULL).minFeatureLevel()))
        .containsOnly(6);
    byte[] withoutField = io.spike.store.proto.PolicyText.parseFrom(text.encode()).toBuilder().clearExcludePatterns()
        .build().toByteArray();
    assertThatThrownBy(() -> PolicyText.decode(withoutField)).hasMessageContaining("unknown");
  }
}
