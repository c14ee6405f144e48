package io.spike.store.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In the patterns, {@code @} stands for the prefix of the transit paths, and {@code %} for a literal at sign. */
class ReservedPathsTest {

  private static final String TRANSIT = "spike/system/transit/";
  private static final List<String> ACTIONS = List.of("encrypt/a", "decrypt/a", "decrypt/b");

  private static PolicyText text(String pattern) {
    String path = pattern.replace("@", TRANSIT).replace('%', '@');
    return new PolicyText("^spiffe://x/(?P<n>[^/]+)$", path, List.of(Permission.READ, Permission.EXECUTE),
        PatternForm.of("t", path));
  }

  private static ActivePolicy policy(String pattern) {
    return new ActivePolicy("p", 1, 1, 0, 0, text(pattern));
  }

  private static List<String> granted(String pattern, String caller) {
    PolicySet set = PolicySet.of("t", List.of(policy(pattern)));
    return ACTIONS.stream().filter(action -> set
        .findAllowingPolicy("spiffe://x/" + caller, "tenants/t/" + TRANSIT + action, Permission.EXECUTE).isPresent())
        .toList();
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';', textBlock = """
      ^tenants/t/(.*|@encrypt/a)$;           encrypt/a;           true
      ^.*$|^@encrypt/a$;                     encrypt/a;           true
      ^(x|(@encrypt/a|s.*))$;                encrypt/a;           true
      ^(@encrypt/)?.*$;                      encrypt/a;           true
      ^(@encrypt/|.)*$;                      '';                  true
      ^(@){0}.*$;                            '';                  true
      ^[@].*$;                               '';                  true
      ^(@encrypt/|.*)(a|@decrypt/b)$;        encrypt/a decrypt/b; true
      ^(.*|@encrypt/\\x{61})$;               encrypt/a;           true
      ^(.*|@encrypt/\\p{Ll}\\b)$;            encrypt/a;           true
      (?i)^x.*|b$|^@ENCRYPT/A$;              encrypt/a;           true
      ^(apps/.*|@encrypt/a)$;                encrypt/a;           false
      ^tenants/t/(apps/.*|@decrypt/.*)$;     decrypt/a decrypt/b; false
      ^(.*/decrypt/a|@decrypt/.*)$;          decrypt/a decrypt/b; false
      ^@(encrypt|decrypt)/a$;                encrypt/a decrypt/a; false
      ^(@encrypt/\\pL|@decrypt/b)$;          encrypt/a decrypt/b; false
      ^\\Q@\\Eencrypt/a$;                    encrypt/a;           false
      ^spike\\/system\\/transit\\/encrypt;   encrypt/a;           false
      ^@*encrypt;                            encrypt/a;           false
      ^@decrypt/{{n}}$;                      decrypt/a;           false
      ^.*$;                                  '';                  false
      ^\\Qspike\\E/system/transit/.*$;       '';                  false
      """)
  void onlyAlternativesThatNameTransitGrantIt(String pattern, String actions, boolean losesAccess) {
    assertThat(String.join(" ", granted(pattern, "a"))).isEqualTo(actions);
    assertThat(text(pattern).losesReservedAccess()).isEqualTo(losesAccess);
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';', textBlock = """
      ^@.*$;                  false
      ^@.sops/decrypt:k$;     false
      ^@(%other/list|.*)$;    false
      ^(@.*|@%other/.*)$;     false
      ^(@.*|@%sops/.*)$;      true
      ^@%.*$;                 true
      ^@\\%sops/decrypt:k$;   true
      """)
  void onlyAlternativesThatNameMountsGrantTheirKeys(String pattern, boolean isGranted) {
    assertThat(policy(pattern).appliesTo("tenants/t/" + TRANSIT + "@sops/decrypt:k", Permission.EXECUTE))
        .isEqualTo(isGranted);
    assertThat(text(pattern).losesReservedAccess()).isFalse();
  }

  @Test
  void policyForDefaultMountDoesNotCoverOtherMounts() {
    assertThat(policy("^@.*").covers(policy("^@decrypt/k$"))).isTrue();
    assertThat(policy("^@%.*").covers(policy("^@%sops/list$"))).isTrue();
    assertThat(policy("^@.*").covers(policy("^@%sops/list$"))).isFalse();
  }

  @Test
  void alternativesGrantWhatSeparatePoliciesWould() {
    List<String> pool = List.of(".*", "apps/.*", ".*/b", "@encrypt/a", "@decrypt/.*", "@(en|de)crypt/a", "", "s.+a");
    Random random = new Random(69);
    for (int i = 0; i < 200; i++) {
      List<String> chosen = Stream.generate(() -> pool.get(random.nextInt(pool.size()))).limit(3).toList();
      String pattern = "^(%s|(?:%s|%s))$".formatted(chosen.get(0), chosen.get(1), chosen.get(2));
      assertThat(granted(pattern, "a")).as(pattern).containsExactlyInAnyOrderElementsOf(
          chosen.stream().flatMap(each -> granted("^" + each + "$", "a").stream()).distinct().toList());
    }
  }

  @Test
  void capturedSegmentCannotSpellTransitPrefix() {
    assertThat(granted("^{{n}}/(.*|@encrypt/a)$", "spike")).isEmpty();
  }

  @Test
  void wildcardAlternativeStillGrantsSecrets() {
    assertThat(PolicySet.of("t", List.of(policy("^(.*|@encrypt/a)$"))).findAllowingPolicy("spiffe://x/a",
        "tenants/t/" + TRANSIT + "decrypt/b", Permission.READ)).isPresent();
  }
}
