package io.spike.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.config.ConfigException;
import io.spike.server.ServerSetting;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SyncSettingsTest {

  private static final Map<String, String> VALID = Map.of("SPIKE_ADDR", "https://127.0.0.1:8553", "SPIKE_SYNC_CLUSTER",
      "prod",
      "SPIKE_SYNC_BINDINGS", "web=acme, shop=acme,crm=globex", "SPIKE_SYNC_NAMESPACE", "spike", "KUBECONFIG",
      "kubeconfig");

  @Test
  void secretPathMapsOnlyToNamespacesOfItsTenantAndCluster() throws Exception {
    NamespaceBindings bindings = SyncSettings.parse(List.of(), VALID).bindings();
    assertThat(bindings.targets("tenants/acme/clusters/prod/global_secrets/db"))
        .containsExactly(new SecretRef("shop", "db"), new SecretRef("web", "db"));
    assertThat(bindings.targets("tenants/acme/clusters/prod/namespaces/web/secrets/db"))
        .containsExactly(new SecretRef("web", "db"));
    assertThat(List.of("tenants/globex/clusters/prod/namespaces/web/secrets/db",
        "tenants/acme/clusters/test/global_secrets/db",
        "tenants/acme/clusters/prod/global_secrets/Not_A_Name", ""))
        .allSatisfy(path -> assertThat(bindings.targets(path)).isEmpty());
  }

  @Test
  void labelsDoNotChangeConfiguredBinding() {
    NamespaceBindings bindings = NamespaceBindings.parse("prod", "web=acme");
    assertThat(List.of(bindings.withLabeled("web", "globex"), bindings.withLabeled("web", ""),
        bindings.withLabeled("shop", "acme").withLabeled("shop", ""))).containsOnly(bindings);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      SPIKE_SYNC_BINDINGS        | web                 | namespace=tenant
      SPIKE_SYNC_BINDINGS        | web=acme/x          | namespace=tenant
      SPIKE_SYNC_BINDINGS        | web=acme,web=globex | listed twice
      SPIKE_SYNC_BINDINGS        | ''                  | SPIKE_SYNC_NAMESPACE_SELECTOR
      SPIKE_SYNC_TAKEOVER_DELAY  | 10ms                | at least 1s
      SPIKE_SYNC_METADATA_KEYS   | app,*.io/name       | neither a key nor a prefix
      SPIKE_SYNC_METADATA_KEYS   | app,                | neither a key nor a prefix
      SPIKE_SYNC_CLUSTER         | a/b                 | one path segment
      SPIKE_SYNC_NAMESPACE       | ''                  | must be set
      SPIKE_SYNC_RESYNC_INTERVAL | 10ms                | at least 1s
      SPIKE_SYNC_ROLOUT          | true                | unknown variable
      SPIKE_ADDR                 | http://127.0.0.1    | https
      KUBECONFIG                 | ''                  | run in a pod
      """)
  void errorNamesInvalidSetting(String variable, String value, String message) {
    Map<String, String> environment = new HashMap<>(VALID);
    environment.put(variable, value);
    assertThatThrownBy(() -> SyncSettings.parse(List.of(), environment)).isInstanceOf(ConfigException.class)
        .hasMessageContainingAll(variable, message);
  }

  @Test
  void manualListsEverySetting() throws Exception {
    String manual = Files.readString(Path.of("../..", "docs", "reference", "configure.md"));
    assertThat(SyncSettings.KNOWN.options()).filteredOn(option -> !ServerSetting.withCommonSettings().contains(option))
        .isNotEmpty().allSatisfy(option -> assertThat(manual).contains(
            "| `" + option.variable() + "` | `" + option.flag() + "` | "
                + (option.fallback() == null ? "none" : "`" + option.fallback() + "`")));
  }
}
