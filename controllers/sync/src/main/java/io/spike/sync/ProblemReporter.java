package io.spike.sync;

import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.spike.client.SpikeException;
import io.spike.sync.SyncException.Reason;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports why a Kubernetes Secret cannot be synced: in the log, as a metric and as a Kubernetes Event. Retries are not
 * reported again. Thread-safe.
 */
final class ProblemReporter {

  private static final Logger LOG = LoggerFactory.getLogger(ProblemReporter.class);
  /** Outages have no Events, because they affect all Secrets at once. */
  private static final Set<Reason> REASONS_WITH_EVENT = EnumSet.of(Reason.NAME_CONFLICT, Reason.INVALID_SOURCE,
      Reason.SOURCE_MISSING, Reason.SOURCE_OLDER, Reason.OTHER_INSTALLATION);

  private record Problem(Reason reason, String message) {}

  private final KubernetesClient kubernetes;
  private final SyncMetrics metrics;
  private final Map<SecretRef, Problem> current = new ConcurrentHashMap<>();

  ProblemReporter(KubernetesClient kubernetes, SyncMetrics metrics) {
    this.kubernetes = kubernetes;
    this.metrics = metrics;
  }

  void report(SecretRef target, RuntimeException failure) {
    Problem problem = failure instanceof SyncException known
        ? new Problem(known.reason(), String.valueOf(known.getMessage()))
        : new Problem(failure instanceof SpikeException ? Reason.SOURCE_UNAVAILABLE : Reason.KUBERNETES_ERROR,
            Errors.describe(failure));
    Problem previous = current.get(target);
    boolean hasEvent = REASONS_WITH_EVENT.contains(problem.reason);
    if (previous != null && (hasEvent ? previous.equals(problem) : previous.reason == problem.reason)) {
      return;
    }
    clear(target);
    current.put(target, problem);
    metrics.failing.labelValues(target.namespace(), problem.reason.label).inc();
    LOG.warn("Secret {}: {}: {}", target, problem.reason.label, problem.message);
    if (hasEvent) {
      createEvent(target, "Warning", problem.reason.label, problem.message);
    }
  }

  void clear(SecretRef target) {
    Problem previous = current.remove(target);
    if (previous != null) {
      metrics.failing.labelValues(target.namespace(), previous.reason.label).dec();
    }
  }

  boolean hasProblem(SecretRef target) {
    return current.containsKey(target);
  }

  /** The namespaces in which a request to Kubernetes has failed and not succeeded since. */
  Set<String> namespacesWithKubernetesErrors() {
    return current.entrySet().stream().filter(entry -> entry.getValue().reason == Reason.KUBERNETES_ERROR)
        .map(entry -> entry.getKey().namespace()).collect(Collectors.toSet());
  }

  void reportAdoption(SecretRef target, String previousOwner) {
    String message = "took over the Secret from the controller " + previousOwner + ", which no longer responds";
    LOG.info("Secret {}: {}", target, message);
    createEvent(target, "Normal", "Adopted", message);
  }

  private void createEvent(SecretRef target, String type, String reason, String message) {
    String now = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
    try {
      kubernetes.v1().events().inNamespace(target.namespace())
          .resource(new EventBuilder().withNewMetadata().withGenerateName(CopyFormat.FIELD_MANAGER + "-").endMetadata()
              .withNewInvolvedObject().withApiVersion("v1").withKind("Secret").withNamespace(target.namespace())
              .withName(target.name())
              .endInvolvedObject().withType(type).withReason(reason).withMessage(message)
              .withNewSource().withComponent(CopyFormat.FIELD_MANAGER).endSource().withFirstTimestamp(now)
              .withLastTimestamp(now).withCount(1)
              .build())
          .create();
    } catch (KubernetesClientException e) {
      LOG.warn("cannot create an Event for Secret {}: {}", target, Errors.describe(e));
    }
  }
}
