package io.spike.sync;

import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.spike.api.secret.Validation;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Watches the namespaces that opt in to synced Secrets by their labels. */
final class NamespaceInformer implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(NamespaceInformer.class);
  private static final String TENANT = "spike.ist/tenant";

  private final String ownNamespace;
  private final SharedIndexInformer<Namespace> informer;
  private volatile String lastError = "";

  /** @param onChange receives a namespace and its tenant, which is empty if it is no longer selected */
  NamespaceInformer(KubernetesClient kubernetes, String selector, String ownNamespace,
      BiConsumer<String, String> onChange) {
    this.ownNamespace = ownNamespace;
    informer = kubernetes.namespaces().withLabelSelector(selector).runnableInformer(0)
        .exceptionHandler((_, error) -> logAndRetry(error));
    informer.addEventHandler(new ResourceEventHandler<>() {
      @Override
      public void onAdd(Namespace namespace) {
        onChange.accept(namespace.getMetadata().getName(), tenant(namespace));
      }

      @Override
      public void onUpdate(Namespace before, Namespace after) {
        onAdd(after);
      }

      @Override
      public void onDelete(Namespace namespace, boolean finalStateUnknown) {
        onChange.accept(namespace.getMetadata().getName(), "");
      }
    });
  }

  private String tenant(Namespace namespace) {
    String name = namespace.getMetadata().getName();
    String tenant = namespace.getMetadata().getLabels().getOrDefault(TENANT, "");
    if (name.equals(ownNamespace)) {
      LOG.warn("ignoring the labels of namespace {}: SPIKE runs there, and its Secrets hold SPIKE's identities", name);
      return "";
    }
    if (!Validation.isTenantName(tenant)) {
      LOG.warn("namespace {} matches the selector, but its label {} does not name a tenant", name, TENANT);
      return "";
    }
    return namespace.getMetadata().getDeletionTimestamp() == null ? tenant : "";
  }

  void start() {
    var _ = informer.start();
  }

  private boolean logAndRetry(Throwable failure) {
    String error = Errors.describe(failure);
    if (!error.equals(lastError)) {
      LOG.warn("cannot watch namespaces; check the selector, and the ClusterRole to list and watch them: {}", error);
    }
    lastError = error;
    return true;
  }

  @Override
  public void close() {
    informer.stop();
  }
}
