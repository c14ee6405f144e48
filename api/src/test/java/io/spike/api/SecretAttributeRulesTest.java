package io.spike.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.secret.AttributeRules;
import io.spike.api.secret.SecretLocation;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretAttributeRulesTest {

  private static final String CLUSTER = "tenants/acme/clusters/prod/";

  private static @Nullable String check(SecretType type, String spiffeId, String path) {
    return AttributeRules.check(path, new SecretAttributes(type, spiffeId, Map.of(), Map.of(), null, null));
  }

  private static @Nullable String check(Map<String, String> labels, Map<String, String> annotations) {
    return AttributeRules.check("a", new SecretAttributes(SecretType.RAW, "", labels, annotations, null, null));
  }

  private static @Nullable String period(Instant start, Instant end) {
    return AttributeRules.check("a", new SecretAttributes(SecretType.RAW, "", Map.of(), Map.of(), start, end));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "shop", "spiffe://example.org", "spiffe://example.org/", "spiffe://Example.org/a",
      "spiffe://example.org/.*", "spiffe://example.org/a/../b", "spiffe://example.org/a//b",
      "spiffe://example.org/a\n"})
  void workloadSecretRejectsInvalidSpiffeId(String id) {
    assertThat(check(SecretType.WORKLOAD, id, "a")).startsWith("spiffeId ");
  }

  @Test
  void spiffeIdAttributeIsAllowedOnlyForWorkloadSecretType() {
    assertThat(check(SecretType.WORKLOAD, "spiffe://example.org/ns/web/sa/Shop_1.x", "a")).isNull();
    assertThat(check(SecretType.RAW, "spiffe://example.org/a", "a")).startsWith("spiffeId is allowed only");
  }

  @Test
  void kubernetesSecretRequiresValidPathAndKeys() {
    for (String path : List.of("global_secrets/ca.example", "namespaces/web/secrets/db")) {
      assertThat(check(SecretType.KUBERNETES, "", CLUSTER + path)).isNull();
      assertThat(SecretLocation.parse(CLUSTER + path)).map(SecretLocation::path).contains(CLUSTER + path);
    }
    assertThat(List.of("db", "global_secrets/a/b", "global_secrets/DB", "namespaces/a.b/secrets/db"))
        .allSatisfy(path -> assertThat(check(SecretType.KUBERNETES, "", CLUSTER + path)).startsWith("type kubernetes"));
    assertThat(AttributeRules.keys(SecretType.KUBERNETES, List.of("tls.crt", ".dockerconfigjson", "A_b-c"))).isNull();
    assertThat(List.of("", ".", "..", "..a", "a/b", "a b"))
        .allSatisfy(key -> assertThat(AttributeRules.keys(SecretType.KUBERNETES, List.of(key))).isNotNull());
    assertThat(AttributeRules.keys(SecretType.RAW, List.of("a b"))).isNull();
  }

  @Test
  void labelsAndAnnotationsFollowKubernetesRulesWithinLimits() {
    assertThat(check(Map.of("example.org/app", "", "A.b", "c_D"), Map.of("note", "any\ntext ä"))).isNull();
    assertThat(check(Map.of("app", "a b"), Map.of())).startsWith("labels has an invalid value for 'app'");
    assertThat(check(Map.of("ä\n", "a"), Map.of())).startsWith("labels has the invalid key '??'");
    assertThat(check(Map.of(), Map.of("/a", ""))).startsWith("annotations has the invalid key");
    assertThat(check(Map.of(), Map.of("a", "\ud800"))).contains("not well-formed");
    assertThat(check(Map.of(), Map.of("a", "x".repeat(32 * 1024)))).startsWith("annotations must total at most");
    assertThat(check(IntStream.range(0, 65).boxed().collect(Collectors.toMap(i -> "k" + i, _ -> "")), Map.of()))
        .startsWith("labels must have at most 64");
  }

  @Test
  void validityPeriodMustNotBeEmpty() {
    assertThat(period(Instant.EPOCH, Instant.EPOCH.plusNanos(1))).isNull();
    assertThat(period(Instant.EPOCH, Instant.EPOCH)).startsWith("expirationDate must be later");
    assertThat(period(Instant.EPOCH.minusNanos(1), Instant.EPOCH)).startsWith("notBefore must be in the years");
  }
}
