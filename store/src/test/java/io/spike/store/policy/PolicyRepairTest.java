package io.spike.store.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PolicyRepairTest {

  private static final String ID = "^spiffe://a/(?P<me>[^/]+)$";
  private static final List<String> PIECES = List.of("a", "b", "/", "-", ".*", ".+", "/*", "a*", "/?", "[^/]+", "[ab]",
      "(a|b)", "(/.*)?", "(a.*|b)", "(/|$)", "(a/*)+", "|", "$|^", "\\.", ".", "(?i)");

  private static PolicyText text(String tenant, String path, String... exclusions) {
    return new PolicyText(ID, path, List.of(Permission.SUPER), PatternForm.of(tenant, CallerSegments.widen(ID, path)),
        List.of(exclusions));
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';', textBlock = """
      '';   shop/*;                  ^shop/.*$;                  ^.*shop[^/]*(/.*)?$
      '';   ^shop/*/db$;             ^shop/[^/]+/db$;            ^shop[/]*/db$
      '';   ^shop/db-*$;             ^shop/db-[^/]*$;            ^shop/db[-]*$
      '';   ^shop/db*;               ^shop/db(/.*)?$;            ^shop/d[^/]*(/.*)?$
      '';   ^shop/?.*$;              ^shop(/.*)?$;               ^shop/?[^/]*(/.*)?$
      '';   ^shop(/.*)?;             ^shop(/.*)?$;               ^shop(/.*)?[^/]*(/.*)?$
      '';   ^shop/[^/]+;             ^shop/[^/]+(/.*)?$;         ^shop/[^/]+[^/]*(/.*)?$
      '';   [a-z]+/db$;              ^[a-z]+/db$;                ^.*[a-z]+/db$
      '';   (?i)shop/;               (?i)^shop/.*$;              (?i)^.*shop/.*$
      '';   ^(web/.*|shop.+)$;       ^(web/.*|shop(/.*)?)$;      ^(web/.*|shop.[^/]*(/.*)?)$
      '';   ^spike/system/transit/*; ^spike/system/transit/.*$;  ^spike/system/transit/?[^/]*(/.*)?$
      '';   ^home/{{me|unescape}}/*; ^home/{{me|unescape}}/.*$;  ^home/{{me|unescape}}/?[^/]*(/.*)?$
      acme; tenants/acme/db;         ^tenants/acme/db(/.*)?$;    tenants/acme/db[^/]*(/.*)?$
      acme; tenants/acme/a$|b/.*$;   ^tenants/acme/a$|^tenants/acme/b/.*$; tenants/acme/a$|^.*b/.*$
      """)
  void loosePathHasTwoSpellings(String tenant, String path, String narrow, String explicit) {
    assertThat(PolicyRepair.narrow(tenant, text(tenant, path))).isEqualTo(text(tenant, narrow));
    assertThat(PolicyRepair.explicit(tenant, text(tenant, path))).isEqualTo(text(tenant, explicit));
    assertThat(List.of(narrow, explicit))
        .allMatch(each -> PatternMistake.findAll(tenant, text(tenant, each)).isEmpty());
  }

  @Test
  void explicitSpellingMatchesTheSamePathsAndNarrowOneNotTheExample() {
    Random random = new Random(1);
    for (int i = 0; i < 1500; i++) {
      String path = (random.nextBoolean() ? "^" : "")
          + random.ints(1 + random.nextInt(4), 0, PIECES.size()).mapToObj(PIECES::get).collect(Collectors.joining())
          + (random.nextBoolean() ? "$" : "");
      PolicyText explicit = PolicyRepair.explicit("", text("", path));
      String description = path + " as " + explicit.pathPattern();
      assertThat(PatternMistake.findAll("", explicit)).as(description).isEmpty();
      assertThat(PathSearch.exists(List.of(path), List.of(explicit.pathPattern()))).as(description).isFalse();
      assertThat(PathSearch.exists(List.of(explicit.pathPattern()), List.of(path))).as(description).isFalse();
      for (PatternMistake mistake : PatternMistake.findAll("", text("", path))) {
        if (mistake.example().startsWith("it also matches ")) {
          assertThat(mistake.example().substring("it also matches ".length())).as(mistake.describe())
              .doesNotContainPattern(mistake.narrow());
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"spiffe://a.b.c/web, ^db$", "^spiffe://a.b\\.c/web$, ^db"})
  void narrowSpellingEscapesTheTrustDomain(String id, String path) {
    PolicyText stored = new PolicyText(id, path, List.of(Permission.READ), PatternForm.FULL);
    assertThat(PolicyRepair.narrow("", stored).spiffeIdPattern()).isEqualTo("^spiffe://a\\.b\\.c/web$");
    assertThat(PolicyRepair.explicit("", stored).spiffeIdPattern()).contains("//a.b");
  }

  @Test
  void droppingIneffectiveExclusionStillWithholdsTenantSettings() {
    PolicyText stored = text("acme", "^tenants/acme/.*$", "^prod/.*$");
    assertThat(PolicyRepair.explicit("acme", stored).excludePatterns())
        .containsExactly("^tenants/acme/spike/system/secret$");
    assertThat(PolicyRepair.narrow("acme", stored).excludePatterns()).containsExactly("^tenants/acme/prod/.*$");
  }

  @Test
  void fullPathInRelativePolicyIsMadeRelative() {
    PolicyText stored = text("acme", "^.*$", "^tenants/acme/prod/.*$");
    assertThat(PolicyRepair.narrow("acme", stored).excludePatterns()).containsExactly("^prod/.*$");
    assertThat(PatternMistake.findAll("acme", PolicyRepair.explicit("acme", stored))).isEmpty();
  }
}
