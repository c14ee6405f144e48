package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.route;

import io.spike.api.AuditQuery;
import io.spike.api.Recording;
import io.spike.api.Retention;
import io.spike.api.Routes;
import io.spike.api.WhoCanRequest;
import io.spike.api.endpoint.AuditEndpoints;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.incident.IncidentDebt;
import io.spike.nexus.inspect.access.UnusedItemReport;
import io.spike.nexus.inspect.access.WhoCanReport;
import io.spike.nexus.inspect.query.AuditQueryValidator;
import io.spike.nexus.inspect.query.AuditTrail;
import io.spike.nexus.issuer.KnownCallers;
import io.spike.nexus.journal.RecordingMode;
import io.spike.nexus.secret.SecretPaths;
import io.spike.nexus.tenant.RecordRetention;
import io.spike.nexus.tenant.TenantChange;
import io.spike.nexus.tenant.TenantLifecycle;
import io.spike.nexus.tenant.TenantView;
import io.spike.store.audit.AuditEvent;
import io.spike.store.audit.RetentionState;
import io.spike.store.policy.Permission;
import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantSettings;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * HTTP routes for querying audit records, and for a tenant's recording mode (how its reads are audited) and retention
 * periods.
 */
public final class AuditTrailRoutes {

  private static final SortedMap<String, Permission> ACTIONS = new TreeMap<>(
      Arrays.stream(Permission.values()).filter(permission -> permission != Permission.SUPER)
          .collect(Collectors.toMap(Permission::wireName, permission -> permission)));

  private static final SortedMap<String, RecordingMode> MODES = new TreeMap<>(
      Arrays.stream(RecordingMode.values()).collect(Collectors.toMap(RecordingMode::apiName, mode -> mode)));

  private final TenantLifecycle tenants;
  private final RecordRetention retention;

  private AuditTrailRoutes(TenantLifecycle tenants, RecordRetention retention) {
    this.tenants = tenants;
    this.retention = retention;
  }

  public static List<SpikeRoute<?>> of(AuditTrail trail, KnownCallers callers, IncidentDebt uses, WhoCanReport whoCan,
      UnusedItemReport unused,
      TenantLifecycle tenants,
      RecordRetention retention) {
    AuditTrailRoutes routes = new AuditTrailRoutes(tenants, retention);
    return List.of(
        route(AuditEndpoints.AUDIT_QUERY, (call, query) -> trail.query(call, query, callers))
            .auditedAs(AuditTrailRoutes::auditSubject)
            .validatedBy(AuditQueryValidator::validationError),
        route(AuditEndpoints.AUDIT_USES, uses::find)
            .auditedAs(request -> auditSubject(Routes.AUDIT_USES, request.path(),
                request.actor().isEmpty() ? request.login() : request.actor()))
            .validatedBy(AuditQueryValidator::validationError),
        route(AuditEndpoints.AUDIT_WHO_CAN,
            (call, request) -> whoCan.find(call, request.path(),
                ACTIONS.getOrDefault(request.action(), Permission.READ)))
            .auditedAs(request -> auditSubject(Routes.AUDIT_WHO_CAN, request.path(), ""))
            .validatedBy(AuditTrailRoutes::validationError),
        route(AuditEndpoints.AUDIT_RECORDING, routes::getOrSetRecordingMode).auditedAs(Recording::tenant)
            .validatedBy(request -> request.mode().isEmpty() || MODES.containsKey(request.mode())
                ? null
                : "mode must be one of " + String.join(", ", MODES.keySet())),
        route(AuditEndpoints.AUDIT_RETENTION, routes::getOrSetRetention).auditedAs(Retention::tenant)
            .validatedBy(AuditTrailRoutes::validationError),
        route(AuditEndpoints.AUDIT_UNUSED, unused::find));
  }

  private static String auditSubject(AuditQuery query) {
    return auditSubject(Routes.AUDIT_QUERY, query.path().isEmpty() ? query.prefix() : query.path(), query.actor());
  }

  /** Not the path itself: querying a secret's audit trail is not a use of the secret. */
  private static String auditSubject(String route, String path, String actor) {
    String target = path.isEmpty() ? actor : path;
    return target.isEmpty() ? route : route + "?" + target;
  }

  private static @Nullable String validationError(WhoCanRequest request) {
    String error = SecretPaths.validationError(request.path());
    return error != null || request.action().isEmpty() || ACTIONS.containsKey(request.action())
        ? error
        : "action must be one of " + String.join(", ", ACTIONS.keySet());
  }

  private Result<Recording> getOrSetRecordingMode(Call call, Recording request) throws Exception {
    RecordingMode requested = MODES.get(request.mode());
    if (request.tenant().isEmpty()) {
      return (requested == null ? tenants.getSystemTenant(call) : tenants.setSystemRecording(call, requested.ordinal()))
          .map(system -> new Recording("", RecordingMode.of(system).apiName(), null));
    }
    Result<TenantView> tenant = requested == null
        ? tenants.get(call, request.tenant())
        : tenants.change(call, request.tenant(),
            TenantChange.of(TenantSettings.of(TenantSetting.RECORDING, requested.ordinal())));
    RecordingMode mode = RecordingMode.of(tenant.value().record());
    return new Result<>(new Recording(request.tenant(), mode.apiName(), null),
        tenant.position());
  }

  private static @Nullable String validationError(Retention request) {
    long max = AuditEvent.RetentionChanged.MAX_DAYS;
    return Stream.of(request.answers(), request.denials()).allMatch(days -> days == null || days >= 0 && days <= max)
        ? null
        : "the retention periods 'answers' and 'denials' must be a number of days from 0 to " + max;
  }

  private Result<Retention> getOrSetRetention(Call call, Retention request) throws Exception {
    Result<RetentionState> result = retention.get(call, request.tenant());
    Long accessRecordDays = request.answers();
    Long denialDays = request.denials();
    Boolean keepSummary = request.keepSummary();
    if (accessRecordDays != null || denialDays != null || keepSummary != null) {
      result = retention.change(call, request.tenant(),
          accessRecordDays == null ? result.value().accessDays() : accessRecordDays.intValue(),
          denialDays == null ? result.value().denialDays() : denialDays.intValue(),
          keepSummary == null ? result.value().keepsSummary() : keepSummary);
    }
    return new Result<>(new Retention(request.tenant(), (long) result.value().accessDays(),
        (long) result.value().denialDays(), null, result.value().keepsSummary() ? Boolean.TRUE : null),
        result.position());
  }
}
