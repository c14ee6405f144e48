package io.spike.nexus.metrics;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.spike.store.EventStore;
import io.spike.store.crypto.SealedException;
import io.spike.store.entry.Usage;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantSetting;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * Storage usage and limits of the tenants nearest to a limit, so that an alert precedes a full tenant however many
 * there are. Thread-safe.
 */
final class TenantMetrics implements MultiCollector {

  private static final int SYSTEM = 0;

  private final Supplier<Collection<Tenant>> tenants;
  private final IntFunction<Usage> uses;
  private final IntFunction<Optional<String>> names;

  TenantMetrics(EventStore store) {
    this(() -> store.state().tenants().values(), store.log()::usage, store.tenants()::name);
  }

  /** The lookups take a tenant's number. */
  TenantMetrics(Supplier<Collection<Tenant>> tenants, IntFunction<Usage> uses, IntFunction<Optional<String>> names) {
    this.tenants = tenants;
    this.uses = uses;
    this.names = names;
  }

  private record Filled(String name, Tenant tenant, Usage use) {

    /** The used fraction of the tenant's nearest limit; 0 without limits. */
    double usedRatio() {
      return DoubleStream.of(of(use.bytes(), TenantSetting.MAX_BYTES), of(use.secrets(), TenantSetting.MAX_SECRETS),
          of(use.versions(), TenantSetting.MAX_VERSIONS), of(use.policies(), TenantSetting.MAX_POLICIES)).max()
          .orElse(0);
    }

    private double of(long used, TenantSetting limit) {
      long max = tenant.settings().get(limit);
      return max == 0 ? 0 : (double) used / max;
    }
  }

  @Override
  public MetricSnapshots collect() {
    List<Filled> fullest = fullest();
    return new MetricSnapshots(
        gauge("spike_tenant_limit_used_ratio",
            "Highest ratio of usage to limit among a tenant's byte, secret, version and policy limits; 1 "
                + "at the limit, 0 without limits.",
            fullest, Filled::usedRatio),
        gauge("spike_tenant_bytes", "Encrypted size of a tenant's secret versions.", fullest,
            usage -> usage.use.bytes()),
        gauge("spike_tenant_limit_bytes", "Limit on the encrypted size of a tenant's secret versions.", limited(fullest,
            TenantSetting.MAX_BYTES), usage -> usage.tenant.settings().get(TenantSetting.MAX_BYTES)),
        gauge("spike_tenant_secrets", "Number of a tenant's secrets that have a value.", fullest,
            usage -> usage.use.secrets()),
        gauge("spike_tenant_limit_secrets", "Limit on the number of a tenant's secrets.",
            limited(fullest,
                TenantSetting.MAX_SECRETS),
            usage -> usage.tenant.settings().get(TenantSetting.MAX_SECRETS)));
  }

  private List<Filled> fullest() {
    try {
      return tenants.get().stream()
          .filter(tenant -> tenant.number() != SYSTEM && tenant.state() != Tenant.State.ERASED)
          .flatMap(this::usage).sorted(Comparator.comparingDouble(Filled::usedRatio).reversed())
          .limit(RequestMetrics.MAX_TENANTS).toList();
    } catch (SealedException | IllegalStateException _) {
      // No names are available while sealed or while the store is replaced; still report the other metrics.
      return List.of();
    }
  }

  private Stream<Filled> usage(Tenant tenant) {
    return names.apply(tenant.number()).map(name -> new Filled(name, tenant, uses.apply(tenant.number()))).stream();
  }

  private static List<Filled> limited(List<Filled> all, TenantSetting limit) {
    return all.stream().filter(usage -> usage.tenant.settings().get(limit) != 0).toList();
  }

  private static GaugeSnapshot gauge(String name, String help, List<Filled> of, ToDoubleFunction<Filled> value) {
    GaugeSnapshot.Builder gauge = GaugeSnapshot.builder().name(name).help(help);
    of.forEach(usage -> gauge.dataPoint(GaugeDataPointSnapshot.builder().labels(Labels.of("tenant", usage.name))
        .value(value.applyAsDouble(usage)).build()));
    return gauge.build();
  }
}
