package io.spike.store.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IdShapeMatchTest {

  /** {@code /ns/(web|pay)/sa/ANY} */
  private static final IdShape PODS = new IdShape("spiffe://td/ns", List.of(new IdShape.Segment(Set.of("web", "pay")),
      new IdShape.Segment(Set.of("sa")), new IdShape.Segment(null)));

  @ParameterizedTest
  @CsvSource(delimiter = ' ', textBlock = """
      .* true
      ^spiffe://td/ns/web/sa/shop$ true
      ^spiffe://td/ns/data/sa/shop$ false
      ^spiffe://td/ns/(data|pay)/.*$ true
      ^spiffe://td/ns/[^/]+/sa/x{3}y+$ true
      ^spiffe://td/ns/[^/]+/sa/$ false
      ^spiffe://td/ns/[^/]+/sa/a/b.*$ false
      ^spiffe://td/ns/[^/]+/sa/a@.*$ false
      ns/pay true
      ns/data false
      /shop$ true
      (?i)^SPIFFE://TD/NS/WEB/.*$ true
      ^spiffe://other/.*$ false
      """)
  void patternMatchesSomeId(String pattern, boolean expected) {
    assertThat(PolicyPattern.of(pattern).matchesAny(PODS, Map.of())).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"[^/]+,web,true", "[^/]+,data,false", "pay,web,false", "web|pay,pay,true"})
  void namedGroupMustCaptureItsValue(String group, String value, boolean expected) {
    assertThat(PolicyPattern.of("^spiffe://td/ns/(?P<ns>" + group + ")/.*$").matchesAny(PODS, Map.of("ns", value)))
        .isEqualTo(expected);
  }
}
