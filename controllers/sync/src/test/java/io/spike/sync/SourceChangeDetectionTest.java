package io.spike.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class SourceChangeDetectionTest {

  @Test
  void reportsOnlyKubernetesSecretsWhoseSourceSecretChanged() {
    String own = "tenants/acme/clusters/prod/namespaces/web/secrets/db";
    String global = "tenants/acme/clusters/prod/global_secrets/db";
    SecretRef web = new SecretRef("web", "db");
    SecretRef shop = new SecretRef("shop", "db");
    NamespaceBindings bindings = NamespaceBindings.parse("prod", "web=acme,shop=acme");
    SearchHistory history = new SearchHistory();
    Map<String, Revision> both = Map.of(own, new Revision(own, "1"), global, new Revision(global, "1"));

    assertThat(history.update(both, bindings)).containsOnly(web, shop);
    assertThat(history.update(both, bindings)).isEmpty();
    assertThat(history.update(Map.of(own, new Revision(own, "1")), bindings)).containsOnly(web, shop);
    assertThat(history.update(Map.of(own, new Revision(own, "2")), bindings)).containsOnly(web);
    assertThat(history.update(Map.of(), bindings)).containsOnly(web);
    assertThat(history.update(Map.of(), bindings)).isEmpty();
  }
}
