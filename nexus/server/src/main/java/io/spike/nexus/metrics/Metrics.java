package io.spike.nexus.metrics;

import io.prometheus.metrics.config.EscapingScheme;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.instrumentation.jvm.JvmMetrics;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.spike.api.ClusterProblem;
import io.spike.api.ContinuousBackupStatus;
import io.spike.api.audit.AuditLine;
import io.spike.api.cluster.ProblemCode;
import io.spike.identity.ServerCertificate;
import io.spike.identity.SvidSource;
import io.spike.nexus.backupservice.BackupHealth;
import io.spike.nexus.cluster.NodeState;
import io.spike.nexus.task.BoundedRead;
import io.spike.store.EventStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** All metrics of one node. Thread-safe. */
public final class Metrics {

  public static final String CONTENT_TYPE = PrometheusTextFormatWriter.CONTENT_TYPE;

  private static final PrometheusTextFormatWriter WRITER = PrometheusTextFormatWriter.create();
  /** {@link JvmMetrics} keeps its registry forever. With a node's own registry, that would keep the closed node in memory. */
  private static final PrometheusRegistry JVM = new PrometheusRegistry();

  static {
    JvmMetrics.builder().register(JVM);
  }

  private final PrometheusRegistry registry = new PrometheusRegistry();
  private final RequestMetrics requests = new RequestMetrics(registry);

  /** @param directory the node's data directory */
  public Metrics(NodeState node, EventStore store, SvidSource identity, Path directory) {
    registry.register(new StateMetrics(node));
    registerDiskReader(new ResourceMetrics(store.log(), identity, directory));
    registerDiskReader(new TenantMetrics(store));
    registry.register((MultiCollector) JVM::scrape);
  }

  /** While the disk hangs, a scrape repeats the collector's last values. */
  private void registerDiskReader(MultiCollector collector) {
    BoundedRead<MetricSnapshots> values = new BoundedRead<>(MetricSnapshots.of());
    registry.register((MultiCollector) () -> values.read(collector::collect).orElseGet(values::last));
  }

  public void registerProblems(Supplier<List<ClusterProblem>> problems, Set<ProblemCode> accepted) {
    registry.register(new ProblemMetric(problems, accepted));
  }

  public void registerExpiry(ExpiryMetrics metrics) {
    registry.register(metrics);
  }

  public void register(TenantCountMetric metric) {
    registry.register(metric);
  }

  public void registerStorage(StorageMetrics metrics) {
    registerDiskReader(metrics);
  }

  public void registerBackups(Supplier<Optional<BackupHealth>> health,
      Supplier<Optional<ContinuousBackupStatus>> continuous) {
    registerDiskReader(new ContinuousBackupMetrics(continuous));
    registry.register(new BackupMetrics(health));
  }

  public void registerDroppedLogMessages(LongSupplier count) {
    registry.register((MultiCollector) () -> new MetricSnapshots(StateMetrics.counter("spike_log_messages_dropped",
        "Messages dropped from the operational log because its consumer was too slow.", count.getAsLong())));
  }

  /** Reports whether the cluster can survive the loss of a zone; {@code warning} says why not. */
  public void registerZones(Supplier<Optional<String>> warning) {
    registry.register((MultiCollector) () -> new MetricSnapshots(StateMetrics.gauge("spike_zone_indispensable",
        "1 if the cluster cannot survive the loss of one zone because it holds too many nodes or "
            + "Keepers. Reported by the leader.",
        warning.get().isPresent() ? 1 : 0)));
  }

  public void registerServerCertificate(ServerCertificate certificate) {
    registry.register((MultiCollector) () -> {
      X509Certificate leaf = certificate.leaf();
      long expiry = leaf.getNotAfter().toInstant().getEpochSecond();
      return new MetricSnapshots(
          StateMetrics.gauge("spike_server_certificate_expiry_seconds",
              "Expiry time of the token listener's server certificate, in Unix seconds.", (double) expiry),
          StateMetrics.gauge("spike_server_certificate_lifetime_seconds", "Total validity period of that certificate.",
              (double) (expiry - leaf.getNotBefore().toInstant().getEpochSecond())),
          StateMetrics.gauge("spike_server_certificate_reload_failed",
              "1 if the certificate's files have changed and cannot be loaded.",
              certificate.hasReloadFailed() ? 1 : 0));
    });
  }

  public void registerQuorumRounds(LongSupplier count) {
    CounterWithCallback.builder().name("spike_request_quorum_rounds")
        .help("How often requests waited for this node to catch up with the quorum.")
        .callback(sample -> sample.call((double) count.getAsLong())).register(registry);
  }

  public void recordRequest(AuditLine line) {
    requests.record(line);
  }

  public byte[] scrape() {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    try {
      WRITER.write(text, registry.scrape(), EscapingScheme.DEFAULT);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toByteArray();
  }
}
