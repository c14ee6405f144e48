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
import java.util.function.IntToLongFunction;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * Storage usage and limits of the tenants nearest to a limit, so that an alert precedes a full tenant however many
 * there are, and the stored bytes of the largest too. Thread-safe.
 */
final class TenantMetrics implements MultiCollector {

  private static final int SYSTEM = 0;

  private final Supplier<Collection<Tenant>> tenants;
  private final IntFunction<Usage> usageOf;
  private final IntToLongFunction storedBytesOf;
  private final IntFunction<Optional<String>> nameOf;

  TenantMetrics(EventStore store) {
    this(() -> store.state().tenants().values(), store.log()::usage, store.log()::storedBytes, store.tenants()::name);
  }

  /** The lookups take a tenant's number. */
  TenantMetrics(Supplier<Collection<Tenant>> tenants, IntFunction<Usage> usageOf, IntToLongFunction storedBytesOf,
      IntFunction<Optional<String>> nameOf) {
    this.tenants = tenants;
    this.usageOf = usageOf;
    this.storedBytesOf = storedBytesOf;
    this.nameOf = nameOf;
  }

  private record TenantFillLevel(Tenant tenant, Usage usage, long storedBytes) {

    /** The used fraction of the tenant's nearest limit; 0 without limits. */
    double usedRatio() {
      return DoubleStream
          .of(ratioOf(usage.bytes(), TenantSetting.MAX_BYTES), ratioOf(usage.secrets(), TenantSetting.MAX_SECRETS),
              ratioOf(usage.versions(), TenantSetting.MAX_VERSIONS),
              ratioOf(usage.policies(), TenantSetting.MAX_POLICIES),
              ratioOf(storedBytes, TenantSetting.MAX_STORED_BYTES))
          .max()
          .orElse(0);
    }

    private double ratioOf(long used, TenantSetting limit) {
      long max = tenant.settings().get(limit);
      return max == 0 ? 0 : (double) used / max;
    }
  }

  private record NamedFillLevel(String name, TenantFillLevel level) {}

  @Override
  public MetricSnapshots collect() {
    List<TenantFillLevel> levels = fillLevels();
    List<NamedFillLevel> fullest = highest(levels, TenantFillLevel::usedRatio);
    return new MetricSnapshots(
        gauge("spike_tenant_limit_used_ratio",
            "Highest ratio of usage to limit among a tenant's byte, secret, version and policy limits; 1 "
                + "at the limit, 0 without limits.",
            fullest, TenantFillLevel::usedRatio),
        gauge("spike_tenant_bytes", "Encrypted size of a tenant's secret versions.", fullest,
            level -> level.usage.bytes()),
        gauge("spike_tenant_limit_bytes", "Limit on the encrypted size of a tenant's secret versions.",
            withLimit(fullest,
                TenantSetting.MAX_BYTES),
            level -> level.tenant.settings().get(TenantSetting.MAX_BYTES)),
        gauge("spike_tenant_stored_bytes", "Size of everything that a tenant stores, history included.",
            Stream.concat(fullest.stream(), highest(levels, TenantFillLevel::storedBytes).stream()).distinct().toList(),
            TenantFillLevel::storedBytes),
        gauge("spike_tenant_limit_stored_bytes", "Limit on the size of everything that a tenant stores.",
            withLimit(fullest, TenantSetting.MAX_STORED_BYTES),
            level -> level.tenant.settings().get(TenantSetting.MAX_STORED_BYTES)),
        gauge("spike_tenant_secrets", "Number of a tenant's secrets that have a value.", fullest,
            level -> level.usage.secrets()),
        gauge("spike_tenant_limit_secrets", "Limit on the number of a tenant's secrets.",
            withLimit(fullest,
                TenantSetting.MAX_SECRETS),
            level -> level.tenant.settings().get(TenantSetting.MAX_SECRETS)));
  }

  private List<TenantFillLevel> fillLevels() {
    try {
      return tenants.get().stream()
          .filter(tenant -> tenant.number() != SYSTEM && tenant.state() != Tenant.State.ERASED)
          .map(tenant -> new TenantFillLevel(tenant, usageOf.apply(tenant.number()),
              storedBytesOf.applyAsLong(tenant.number())))
          .toList();
    } catch (IllegalStateException _) {
      // The store is being replaced.
      return List.of();
    }
  }

  private List<NamedFillLevel> highest(List<TenantFillLevel> levels, ToDoubleFunction<TenantFillLevel> measure) {
    try {
      return levels.stream().sorted(Comparator.comparingDouble(measure).reversed())
          // After sorting, so that only the reported names are decrypted.
          .flatMap(this::withName)
          .limit(RequestMetrics.MAX_TENANTS).toList();
    } catch (SealedException | IllegalStateException _) {
      // No names are available while sealed or while the store is replaced; still report the other metrics.
      return List.of();
    }
  }

  private Stream<NamedFillLevel> withName(TenantFillLevel level) {
    return nameOf.apply(level.tenant.number()).map(name -> new NamedFillLevel(name, level)).stream();
  }

  private static List<NamedFillLevel> withLimit(List<NamedFillLevel> all, TenantSetting limit) {
    return all.stream().filter(named -> named.level.tenant.settings().get(limit) != 0).toList();
  }

  private static GaugeSnapshot gauge(String name, String help, List<NamedFillLevel> levels,
      ToDoubleFunction<TenantFillLevel> value) {
    GaugeSnapshot.Builder gauge = GaugeSnapshot.builder().name(name).help(help);
    levels.forEach(named -> gauge.dataPoint(GaugeDataPointSnapshot.builder().labels(Labels.of("tenant", named.name))
        .value(value.applyAsDouble(named.level)).build()));
    return gauge.build();
  }
}
