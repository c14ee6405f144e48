package io.spike.sync;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.MixedOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.spike.api.kubernetes.KubernetesNames;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Restarts the workloads that use a Secret and have opted in, by annotating their pod template like {@code kubectl rollout restart}. */
final class Rollouts {

  private static final Logger LOG = LoggerFactory.getLogger(Rollouts.class);
  private static final String OPT_IN_ANNOTATION = "spike.ist/restart-on-change";
  private static final String RESTARTED_FOR_PREFIX = "spike.ist/restarted-for-";
  private static final long PAGE_SIZE = 50;

  private final KubernetesClient kubernetes;
  private final SyncMetrics metrics;

  Rollouts(KubernetesClient kubernetes, SyncMetrics metrics) {
    this.kubernetes = kubernetes;
    this.metrics = metrics;
  }

  /**
   * Tries every workload, then throws the first failure.
   *
   * @param changeId identifies the change, so that a retry does not restart a workload again
   */
  void restartConsumers(SecretRef secret, String changeId) {
    new Restart(secret, changeId).run();
  }

  /** Each Secret has its own annotation. With a shared one, the retries for two Secrets would restart a workload in turns. */
  static String annotation(String secret) {
    return RESTARTED_FOR_PREFIX
        + (KubernetesNames.isLabelKey(RESTARTED_FOR_PREFIX + secret)
            ? secret
            : UUID.nameUUIDFromBytes(secret.getBytes(UTF_8)));
  }

  private final class Restart {

    private final SecretRef secret;
    private final String annotation;
    private final String changeId;
    private @Nullable KubernetesClientException failure;

    Restart(SecretRef secret, String changeId) {
      this.secret = secret;
      this.annotation = annotation(secret.name());
      this.changeId = changeId;
    }

    void run() {
      attempt(() -> restartAll(kubernetes.apps().deployments(), workload -> workload.getSpec().getTemplate()));
      attempt(() -> restartAll(kubernetes.apps().statefulSets(), workload -> workload.getSpec().getTemplate()));
      attempt(() -> restartAll(kubernetes.apps().daemonSets(), workload -> workload.getSpec().getTemplate()));
      if (failure != null) {
        throw failure;
      }
    }

    private void attempt(Runnable requests) {
      try {
        requests.run();
      } catch (KubernetesClientException e) {
        failure = failure == null ? e : failure;
      }
    }

    private <T extends HasMetadata, L extends KubernetesResourceList<T>, R extends Resource<T>> void restartAll(
        MixedOperation<T, L, R> kind, Function<T, PodTemplateSpec> templateOf) {
      String continueToken = null;
      do {
        L page = kind.inNamespace(secret.namespace())
            .list(new ListOptionsBuilder().withLimit(PAGE_SIZE).withContinue(continueToken).build());
        for (T workload : page.getItems()) {
          PodTemplateSpec template = templateOf.apply(workload);
          if ("true".equals(workload.getMetadata().getAnnotations().get(OPT_IN_ANNOTATION))
              && uses(template.getSpec(), secret.name())
              && !changeId.equals(template.getMetadata().getAnnotations().get(annotation))) {
            attempt(() -> restart(kind.inNamespace(secret.namespace()).resource(workload), workload));
          }
        }
        continueToken = page.getMetadata().getContinue();
      } while (continueToken != null && !continueToken.isEmpty());
    }

    private void restart(Resource<?> resource, HasMetadata workload) {
      resource.patch(PatchContext.of(PatchType.JSON_MERGE), kubernetes.getKubernetesSerialization().asJson(
          Map.of("spec", Map.of("template", Map.of("metadata", Map.of("annotations", Map.of(annotation, changeId)))))));
      metrics.restarts.inc();
      LOG.info("restarted {} {} because Secret {} changed", workload.getKind(), workload.getMetadata().getName(),
          secret);
    }
  }

  /** Image pull secrets do not count: running containers do not use them. */
  static boolean uses(PodSpec pod, String secret) {
    return pod.getVolumes().stream().anyMatch(volume -> uses(volume, secret))
        || Stream.concat(pod.getInitContainers().stream(), pod.getContainers().stream())
            .anyMatch(container -> uses(container, secret));
  }

  private static boolean uses(Volume volume, String secret) {
    return (volume.getSecret() != null && secret.equals(volume.getSecret().getSecretName()))
        || (volume.getProjected() != null && volume.getProjected().getSources().stream()
            .anyMatch(source -> source.getSecret() != null && secret.equals(source.getSecret().getName())));
  }

  private static boolean uses(Container container, String secret) {
    return container.getEnvFrom().stream()
        .anyMatch(from -> from.getSecretRef() != null && secret.equals(from.getSecretRef().getName()))
        || container.getEnv().stream().anyMatch(variable -> variable.getValueFrom() != null
            && variable.getValueFrom().getSecretKeyRef() != null
            && secret.equals(variable.getValueFrom().getSecretKeyRef().getName()));
  }
}
