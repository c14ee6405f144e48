package io.spike.sync;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.BasicItemStore;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import io.prometheus.metrics.core.datapoints.GaugeDataPoint;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the Kubernetes Secrets in one namespace that are copies of SPIKE secrets. It keeps only their names and
 * resource versions. Thread-safe.
 */
final class CopyInformer implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(CopyInformer.class);
  /** A page contains values, up to 1 MiB per Secret. */
  static final long PAGE_SIZE = 10;

  private final String namespace;
  private final SyncMetrics metrics;
  private final NameStore store = new NameStore();
  private final SharedIndexInformer<Secret> informer;
  private volatile String lastError = "";

  CopyInformer(KubernetesClient kubernetes, String namespace, CopyFormat format, SyncMetrics metrics,
      Consumer<SecretRef> onChange) {
    this.namespace = namespace;
    this.metrics = metrics;
    GaugeDataPoint count = metrics.secrets.labelValues(namespace);
    informer = kubernetes.secrets().inNamespace(namespace).withLabelSelector(format.ownSelector()).withLimit(PAGE_SIZE)
        .runnableInformer(0)
        .itemStore(store)
        .exceptionHandler((_, error) -> logAndRetry(error));
    informer.addEventHandler(new ResourceEventHandler<>() {
      @Override
      public void onAdd(Secret secret) {
        count.set(store.size() - (resourceVersion(format.markerName()) == null ? 0 : 1));
        onChange.accept(target(secret));
      }

      @Override
      public void onUpdate(Secret before, Secret after) {
        onAdd(after);
      }

      @Override
      public void onDelete(Secret secret, boolean finalStateUnknown) {
        onAdd(secret);
      }
    });
  }

  /** Retries until the namespace can be listed, then calls {@code onSynced}. */
  void start(Runnable onSynced) {
    var _ = informer.start().thenRun(onSynced);
  }

  private boolean logAndRetry(Throwable failure) {
    String error = Errors.describe(failure);
    if (!error.equals(lastError)) {
      LOG.warn("cannot watch the Secrets in namespace {}: {}", namespace, error);
    }
    lastError = error;
    return true;
  }

  /** Null if there is no such copy. */
  @Nullable
  String resourceVersion(String name) {
    Secret secret = store.get(Cache.namespaceKeyFunc(namespace, name));
    return secret == null ? null : secret.getMetadata().getResourceVersion();
  }

  List<SecretRef> targets() {
    return store.values().map(this::target).toList();
  }

  private SecretRef target(Secret secret) {
    return new SecretRef(namespace, secret.getMetadata().getName());
  }

  @Override
  public void close() {
    informer.stop();
    metrics.secrets.remove(namespace);
  }

  private static final class NameStore extends BasicItemStore<Secret> {

    NameStore() {
      super(Cache::metaNamespaceKeyFunc);
    }

    /** Strips the informer's own instance, so that queued events hold no values either. Annotations can contain values too. */
    @Override
    public Secret put(String key, Secret secret) {
      ObjectMeta names = new ObjectMeta();
      names.setNamespace(secret.getMetadata().getNamespace());
      names.setName(secret.getMetadata().getName());
      names.setResourceVersion(secret.getMetadata().getResourceVersion());
      secret.setMetadata(names);
      secret.setData(Map.of());
      return super.put(key, secret);
    }
  }
}
