package io.spike.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarSource;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.spike.testkit.Prerequisites;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("clients")
class ChartSettingsIT {

  @Test
  void acceptsVariablesFromHelmChart(@TempDir Path directory) throws Exception {
    Path errors = directory.resolve("errors.txt");
    ProcessBuilder command = new ProcessBuilder("helm", "template", "store", "../../deploy/helm/spike",
        "--set", "image.repository=spike,sync.enabled=true,sync.cluster=prod,sync.rollout=true",
        "--set", "backup.existingClaim=backups,identity.perNamespace=true",
        "--values", "../../deploy/helm/spike/profiles/kaas.yaml", "--set",
        "sync.bindings.web=acme,sync.bindings.shop=globex,sync.namespaceSelector=sync in (a)")
        .redirectError(errors.toFile());
    command.environment().put("KUBECONFIG", directory.resolve("no-kubeconfig").toString());
    Process helm = Prerequisites.start(command);
    String manifests = new String(helm.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(helm.waitFor()).as(Files.readString(errors)).isZero();
    Deployment deployment = find(manifests, "store-sync", Deployment.class);
    Map<String, String> members = find(manifests, "store-members", ConfigMap.class).getData();

    Map<String, String> fields = Map.of("metadata.name", "pod-1", "metadata.namespace", "spike");
    Map<String, String> environment = new HashMap<>(Map.of("KUBERNETES_SERVICE_HOST", "127.0.0.1"));
    for (EnvVar variable : deployment.getSpec().getTemplate().getSpec().getContainers().getFirst().getEnv()) {
      EnvVarSource source = variable.getValueFrom();
      if (source == null) {
        environment.put(variable.getName(), variable.getValue());
      } else if (source.getConfigMapKeyRef() != null) {
        environment.put(variable.getName(), members.getOrDefault(source.getConfigMapKeyRef().getKey(), ""));
      } else {
        environment.put(variable.getName(), fields.getOrDefault(source.getFieldRef().getFieldPath(), ""));
      }
    }
    SyncSettings settings = SyncSettings.parse(List.of(), environment);

    assertThat(settings.bindings()).usingRecursiveComparison()
        .isEqualTo(NamespaceBindings.parse("prod", "shop=globex,web=acme"));
    assertThat(settings).extracting(SyncSettings::namespace, SyncSettings::lease, SyncSettings::identity,
        SyncSettings::rollout).containsExactly("spike", "store-sync", "pod-1", true);
    assertThat(settings.metadataKeys().patterns()).containsExactly("app", "app.kubernetes.io/*");
    assertThat(settings.namespaceSelector()).isEqualTo("sync in (a)");
    assertThat(settings.addresses()).hasSize(5);
  }

  private static <T> T find(String manifests, String name, Class<T> kind) {
    return new KubernetesSerialization().unmarshal(List.of(manifests.split("(?m)^---$", -1)).stream()
        .filter(manifest -> manifest.contains("\nkind: " + kind.getSimpleName() + "\n")
            && manifest.contains("\n  name: " + name + "\n"))
        .findFirst().orElseThrow(), kind);
  }
}
