package io.spike.sync;

import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.SecretList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and writes the Kubernetes Secrets that are copies of SPIKE secrets. An update or delete fails with 409 if the
 * Secret has changed since it was read.
 */
final class SecretCopies {

  private static final Logger LOG = LoggerFactory.getLogger(SecretCopies.class);

  private final KubernetesClient kubernetes;
  private final SyncMetrics metrics;

  SecretCopies(KubernetesClient kubernetes, SyncMetrics metrics) {
    this.kubernetes = kubernetes;
    this.metrics = metrics;
  }

  @Nullable
  Secret get(SecretRef target) {
    return kubernetes.secrets().inNamespace(target.namespace()).withName(target.name()).get();
  }

  /** Reads one page at a time, because Secrets can be large. */
  void forEach(String namespace, String selector, Consumer<Secret> action) {
    String next = null;
    do {
      SecretList page = kubernetes.secrets().inNamespace(namespace).withLabelSelector(selector)
          .list(new ListOptionsBuilder().withLimit(CopyInformer.PAGE_SIZE).withContinue(next).build());
      page.getItems().forEach(action);
      next = page.getMetadata().getContinue();
    } while (next != null && !next.isEmpty());
  }

  /** Whether the selector matches another Secret in the namespace of this one. */
  boolean hasOther(Secret secret, String selector) {
    return kubernetes.secrets().inNamespace(secret.getMetadata().getNamespace()).withLabelSelector(selector)
        .list(new ListOptionsBuilder().withLimit(2L).build()).getItems().stream()
        .anyMatch(other -> !other.getMetadata().getName().equals(secret.getMetadata().getName()));
  }

  /** Makes {@code existing} equal to {@code desired}, and returns the stored Secret. */
  Secret apply(@Nullable Secret existing, Secret desired) {
    if (existing == null) {
      return recordWrite("create", resource(desired).create());
    }
    if (desired.equals(existing)) {
      return existing;
    }
    boolean immutable = Boolean.TRUE.equals(existing.getImmutable()) && !desired.getData().equals(existing.getData());
    return immutable || !desired.getType().equals(existing.getType()) ? recreate(existing, desired) : update(desired);
  }

  Secret update(Secret secret) {
    return recordWrite("update", resource(secret).update());
  }

  private Secret recreate(Secret existing, Secret desired) {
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
    delete(existing);
    return recordWrite("create", resource(replacement).create());
  }

  void delete(Secret existing) {
    // If it is set, the Secret is waiting for someone's finalizer.
    if (existing.getMetadata().getDeletionTimestamp() == null) {
      resource(existing).lockResourceVersion(existing.getMetadata().getResourceVersion()).delete();
      recordWrite("delete", existing);
    }
  }

  private Resource<Secret> resource(Secret secret) {
    return kubernetes.secrets().inNamespace(secret.getMetadata().getNamespace()).resource(secret);
  }

  private Secret recordWrite(String operation, Secret secret) {
    metrics.writes.labelValues(operation).inc();
    LOG.info("{}d Secret {}/{}", operation, secret.getMetadata().getNamespace(), secret.getMetadata().getName());
    return secret;
  }

  /** Whether the namespace exists and the controller may create Secrets in it. Changes nothing. */
  boolean canCreate(String namespace, Map<String, String> labels) {
    try {
      kubernetes.secrets().inNamespace(namespace)
          .resource(new SecretBuilder().withNewMetadata().withNamespace(namespace)
              .withGenerateName(CopyFormat.FIELD_MANAGER + "-").withLabels(labels).endMetadata().build())
          .dryRun().create();
      return true;
    } catch (KubernetesClientException _) {
      return false;
    }
  }
}
