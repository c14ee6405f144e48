package io.spike.nexus.issuer;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.IssuerRole;
import io.spike.identity.Roles;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IssuerFeatureLevelTest {

  @ParameterizedTest
  @CsvSource(textBlock = """
      /people/{sub|escape},                          '',     1
      /people/role/pilot/{sub},                      '',     1
      /people/{sub},                                 groups, 5
      /people/{sub|lower},                           '',     5
      /people/{sub|basename|escape},                 '',     5
      /spike/pilot/scope/tenants/a/role/pilot/{sub}, '',     5
      """)
  void roleThatOlderNodesMisreadNeedsNewerLevel(String template, String groupsClaim, int level) {
    IssuerRole role = new IssuerRole("r", template, Map.of(), "", 0, 0, 0, groupsClaim);
    assertThat(new IssuerRoleBinding(role, Roles.from(Map.of())).minFeatureLevel()).isEqualTo(level);
  }
}
