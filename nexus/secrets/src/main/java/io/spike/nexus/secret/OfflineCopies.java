package io.spike.nexus.secret;

import io.spike.api.ErrorCode;
import io.spike.api.Position;
import io.spike.api.Reason;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.Permissions;
import io.spike.nexus.access.Principal;
import io.spike.nexus.access.WorkloadBinding;
import io.spike.nexus.call.AuditDetails;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.LogReader;
import io.spike.store.EventStore;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.log.LogState;
import io.spike.store.policy.Permission;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantPath;
import io.spike.store.tenant.TenantSetting;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Decides how long a client may keep a copy of secrets for outages, and has the copy recorded. The cluster stores nothing
 * but the access records, and cannot enforce the time. Thread-safe.
 */
public final class OfflineCopies {

  private final EventStore store;
  private final LogReader reader;
  private final MetadataReader metadata;

  public OfflineCopies(EventStore store, LogReader reader, MetadataReader metadata) {
    this.store = store;
    this.reader = reader;
    this.metadata = metadata;
  }

  /**
   * Returns how long the caller may keep the secrets.
   *
   * @param secrets the position at which the caller read each path
   */
  public Result<Duration> declare(Call call, Map<String, Position> secrets, Duration maxAge) throws Exception {
    // Whatever consistency was requested: a node that has missed a revocation must not extend a copy.
    reader.catchUp(call.deadline());
    LogState state = store.state();
    if (state.requireCluster().featureLevel() < FeatureLevel.OFFLINE_COPIES) {
      throw Failure.notReady(Reason.UPGRADE_PENDING, "an offline copy needs feature level "
          + FeatureLevel.OFFLINE_COPIES + "; upgrade all nodes, and run 'spike operator upgrade status'");
    }
    // All paths first, so that a caller learns nothing about the others from a request that names a forbidden one.
    Map<Permissions, String> rules = new LinkedHashMap<>();
    for (String path : secrets.keySet()) {
      Permissions read = call.permissions().forAccess(Operation.SECRET_GET, path);
      rules.put(read, read.authorize(state).policy());
    }
    long now = metadata.now();
    long end = now + maxAge.toNanos();
    MetadataReader.Snapshot snapshot = metadata.latest();
    Map<Permissions, Long> versions = new LinkedHashMap<>();
    for (Permissions read : rules.keySet()) {
      TenantPath path = TenantPath.parse(read.access().resource());
      Tenant tenant = store.tenants().number(path.tenant()).map(state.tenants()::get)
          .orElseThrow(OfflineCopies::changed);
      call.countAgainstRateLimit(tenant);
      SecretState secret = snapshot.secret(tenant.number(), path.path());
      if (!WorkloadBinding.allows(call.principal(), secret.attributes())) {
        throw read.explainedDenial(WorkloadBinding.DENIAL_REASON);
      }
      if (secret.hasChangedSince(Objects.requireNonNull(secrets.get(read.access().resource())), state)
          || !secret.isReadableBy(call.principal())) {
        throw changed();
      }
      Instant expiry = secret.expiryTime();
      if (expiry != null && expiry.isBefore(Clocks.instant(end))) {
        end = Clocks.nanos(expiry);
      }
      end = Math.min(end, Math.min(policyEnd(read), breakGlassEnd(read, tenant)));
      versions.put(read, secret.currentVersionNumber());
    }
    long keptUntil = end;
    call.audit().setOnlyNested();
    rules.forEach((read, rule) -> call.audit().addNested(new AuditDetails.NestedAccess(read, rule,
        read.access().resource(), null, Objects.requireNonNull(versions.get(read)), "", keptUntil)));
    return new Result<>(Duration.ofNanos(Math.max(0, end - now)), state.position());
  }

  private long policyEnd(Permissions read) {
    Principal caller = read.access().principal();
    return caller.isAuthorizedByPolicies()
        ? caller.grantees().stream()
            .mapToLong(grantee -> store.policies().findAccessEnd(grantee, read.access().resource(), Permission.GET))
            .max().orElseThrow()
        : Long.MAX_VALUE;
  }

  private static long breakGlassEnd(Permissions read, Tenant tenant) {
    return tenant.settings().isEnabled(TenantSetting.CLOSED_TO_OPERATOR) && read.isOperatorAccess()
        ? tenant.settings().get(TenantSetting.GRANTED_UNTIL)
        : Long.MAX_VALUE;
  }

  private static Failure changed() {
    return Failure.of(ErrorCode.ENTITY_EXISTS,
        "a secret has changed or expired since it was read; read the secrets again");
  }
}
