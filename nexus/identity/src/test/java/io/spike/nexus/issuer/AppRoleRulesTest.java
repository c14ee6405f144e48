package io.spike.nexus.issuer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.AppRoleSettings;
import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.identity.Roles;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AppRoleRulesTest {

  private static final IssuerRules RULES = new IssuerRules(Roles.from(Map.of()), Duration.ofHours(1),
      Duration.ofHours(24));

  private static Issuer issuer(String tenant, String spiffeId) {
    return Issuer.appRole("approle", tenant).with(List.of(new IssuerRole("web", spiffeId, Map.of(), "", 0, 0, 0)), 0);
  }

  @Test
  void identityRulesOfIssuersApply() {
    assertThatThrownBy(() -> RULES.validate(issuer("", "/spike/nexus"))).hasMessageContaining("never have the Nexus");
    assertThatThrownBy(() -> RULES.validate(issuer("acme", "/spike/pilot/role/superuser")))
        .hasMessageContaining("only IDs of that tenant");
    assertThat(RULES.superuserOnlyReason(null, issuer("acme", "/spike/pilot/scope/tenants/acme"), List.of()))
        .isPresent();
  }

  @Test
  void jwtSettingsAreRejected() {
    assertThatThrownBy(() -> RULES.validate(issuer("", "/web").withClientSecret("secret")))
        .hasMessageContaining("no JWT settings");
  }

  @Test
  void roleKeepsItsRoleIdUnlessAnotherIsGiven() throws Exception {
    Issuer stored = AppRoleRules.withRoleIds(issuer("", "/web"), null);
    AppRoleSettings settings = stored.roles().getFirst().appRoleOrDefaults();

    assertThat(settings.roleId()).isNotEmpty();
    assertThat(AppRoleRules.withRoleIds(issuer("", "/other"), stored).roles().getFirst().appRole()).isEqualTo(settings);
  }
}
