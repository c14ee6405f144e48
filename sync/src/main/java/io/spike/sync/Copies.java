package io.spike.sync;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and writes the Kubernetes Secrets that are copies of SPIKE secrets. An update or delete fails with 409 if the
 * Secret has changed since it was read.
 */
final class Copies {

  private static final Logger LOG = LoggerFactory.getLogger(Copies.class);

  private final KubernetesClient kubernetes;
  private final SyncMetrics metrics;

  Copies(KubernetesClient kubernetes, SyncMetrics metrics) {
    this.kubernetes = kubernetes;
    this.metrics = metrics;
  }

  @Nullable
  Secret get(Target target) {
    return kubernetes.secrets().inNamespace(target.namespace()).withName(target.name()).get();
  }

  /** Makes {@code live} equal to {@code desired}, and returns the stored Secret. */
  Secret apply(@Nullable Secret live, Secret desired) {
    if (live == null) {
      return written("create", resource(desired).create());
    }
    if (desired.equals(live)) {
      return live;
    }
    boolean immutable = Boolean.TRUE.equals(live.getImmutable()) && !desired.getData().equals(live.getData());
    return immutable || !desired.getType().equals(live.getType()) ? recreate(live, desired) : update(desired);
  }

  Secret update(Secret secret) {
    return written("update", resource(secret).update());
  }

  private Secret recreate(Secret live, Secret desired) {
    Secret replacement = new SecretBuilder(desired)
        .withMetadata(new ObjectMetaBuilder().withNamespace(desired.getMetadata().getNamespace())
            .withName(desired.getMetadata().getName()).withLabels(desired.getMetadata().getLabels())
            .withAnnotations(desired.getMetadata().getAnnotations())
            .withOwnerReferences(desired.getMetadata().getOwnerReferences()).build())
        .build();
    // Keep the old Secret if its replacement would be rejected. Validation and admission precede the check of the name.
    try {
      kubernetes.secrets().inNamespace(replacement.getMetadata().getNamespace()).resource(replacement).dryRun()
          .create();
    } catch (KubernetesClientException e) {
      if (e.getCode() != 409) {
        throw e;
      }
    }
    delete(live);
    return written("create", resource(replacement).create());
  }

  void delete(Secret live) {
    // If it is set, the Secret is waiting for someone's finalizer.
    if (live.getMetadata().getDeletionTimestamp() == null) {
      resource(live).lockResourceVersion(live.getMetadata().getResourceVersion()).delete();
      written("delete", live);
    }
  }

  private Resource<Secret> resource(Secret secret) {
    return kubernetes.secrets().inNamespace(secret.getMetadata().getNamespace()).resource(secret);
  }

  private Secret written(String operation, Secret secret) {
    metrics.writes.labelValues(operation).inc();
    LOG.info("{}d Secret {}/{}", operation, secret.getMetadata().getNamespace(), secret.getMetadata().getName());
    return secret;
  }
}
