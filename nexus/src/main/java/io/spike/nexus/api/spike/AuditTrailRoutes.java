package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.json;
import static io.spike.nexus.api.spike.SpikeRoute.post;

import io.spike.api.AuditPage;
import io.spike.api.AuditQuery;
import io.spike.api.Recording;
import io.spike.api.Retention;
import io.spike.api.Routes;
import io.spike.api.SecretUsesAnswer;
import io.spike.api.SecretUsesRequest;
import io.spike.api.UnusedAnswer;
import io.spike.api.UnusedRequest;
import io.spike.api.WhoCanAnswer;
import io.spike.api.WhoCanRequest;
import io.spike.api.wire.AuditQueryCodecs;
import io.spike.api.wire.AuditUseCodecs;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.api.Services;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.inspect.AuditTrail;
import io.spike.nexus.inspect.QueryRules;
import io.spike.nexus.inspect.SecretUses;
import io.spike.nexus.inspect.Unused;
import io.spike.nexus.journal.RecordingMode;
import io.spike.nexus.secret.SecretPaths;
import io.spike.nexus.tenant.RecordRetention;
import io.spike.nexus.tenant.TenantChange;
import io.spike.nexus.tenant.TenantLifecycle;
import io.spike.nexus.tenant.TenantView;
import io.spike.store.audit.AuditEvent;
import io.spike.store.audit.RetentionHead;
import io.spike.store.policy.Permission;
import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantSettings;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Ours: who did what. */
final class AuditTrailRoutes {

  private static final SortedMap<String, Permission> ACTIONS = new TreeMap<>(
      Map.of("read", Permission.READ, "write", Permission.WRITE, "list", Permission.LIST));

  private static final SortedMap<String, RecordingMode> MODES = new TreeMap<>(
      Arrays.stream(RecordingMode.values()).collect(Collectors.toMap(RecordingMode::word, mode -> mode)));

  private final AuditTrail trail;
  private final SecretUses uses;
  private final Unused unused;
  private final TenantLifecycle tenants;
  private final RecordRetention retention;

  private AuditTrailRoutes(Services services) {
    this.trail = services.trail();
    this.uses = services.uses();
    this.unused = services.unused();
    this.tenants = services.tenantLife();
    this.retention = services.retention();
  }

  static List<SpikeRoute> of(Services services) {
    AuditTrailRoutes routes = new AuditTrailRoutes(services);
    return List.of(
        post(Routes.AUDIT_QUERY,
            json(Operation.AUDIT_QUERY, AuditQueryCodecs.QUERY::decode, _ -> Routes.AUDIT_QUERY, routes::query,
                Responses::empty).about(AuditTrailRoutes::subject).checked(QueryRules::fault)),
        post(Routes.AUDIT_USES,
            json(Operation.AUDIT_QUERY, AuditUseCodecs.USES_REQUEST::decode, _ -> Routes.AUDIT_USES, routes::uses,
                Responses::empty).about(asked -> subject(Routes.AUDIT_USES, asked.path(), asked.actor()))
                .checked(QueryRules::fault)),
        post(Routes.AUDIT_WHO_CAN,
            json(Operation.AUDIT_QUERY, AuditUseCodecs.WHO_CAN_REQUEST::decode, _ -> Routes.AUDIT_WHO_CAN,
                routes::whoCan, Responses::empty).about(asked -> subject(Routes.AUDIT_WHO_CAN, asked.path(), ""))
                .checked(AuditTrailRoutes::fault)),
        post(Routes.AUDIT_RECORDING,
            json(Operation.TENANT_UPDATE, AuditUseCodecs.RECORDING::decode, _ -> Routes.AUDIT_RECORDING,
                routes::recording, Responses::empty).about(Recording::tenant)
                .checked(asked -> asked.mode().isEmpty() || MODES.containsKey(asked.mode())
                    ? null
                    : "mode must be one of " + String.join(", ", MODES.keySet()))),
        post(Routes.AUDIT_RETENTION,
            json(Operation.TENANT_UPDATE, AuditUseCodecs.RETENTION::decode, _ -> Routes.AUDIT_RETENTION,
                routes::retention, Responses::empty).about(Retention::tenant).checked(AuditTrailRoutes::fault)),
        post(Routes.AUDIT_UNUSED,
            json(Operation.AUDIT_QUERY, AuditUseCodecs.UNUSED_REQUEST::decode, _ -> Routes.AUDIT_UNUSED,
                routes::unused, Responses::empty)));
  }

  private static String subject(AuditQuery query) {
    return subject(Routes.AUDIT_QUERY, query.path().isEmpty() ? query.prefix() : query.path(), query.actor());
  }

  /** Not the path itself: who asks about a secret has not used it. */
  private static String subject(String route, String path, String actor) {
    String about = path.isEmpty() ? actor : path;
    return about.isEmpty() ? route : route + "?" + about;
  }

  private static @Nullable String fault(WhoCanRequest asked) {
    String fault = SecretPaths.fault(asked.path());
    return fault != null || asked.action().isEmpty() || ACTIONS.containsKey(asked.action())
        ? fault
        : "action must be one of " + String.join(", ", ACTIONS.keySet());
  }

  private HttpResponse query(Call call, AuditQuery query) throws Exception {
    Result<AuditPage> page = trail.query(call, query);
    return Responses.json(AuditQueryCodecs.PAGE.encode(page.value()), page.position());
  }

  private HttpResponse uses(Call call, SecretUsesRequest asked) throws Exception {
    Result<SecretUsesAnswer> answer = uses.find(call, asked);
    return Responses.json(AuditUseCodecs.USES_ANSWER.encode(answer.value()), answer.position());
  }

  private HttpResponse whoCan(Call call, WhoCanRequest asked) throws Exception {
    Result<WhoCanAnswer> answer = uses.whoCan(call, asked.path(),
        ACTIONS.getOrDefault(asked.action(), Permission.READ));
    return Responses.json(AuditUseCodecs.WHO_CAN_ANSWER.encode(answer.value()), answer.position());
  }

  private HttpResponse recording(Call call, Recording asked) throws Exception {
    RecordingMode wanted = MODES.get(asked.mode());
    Result<TenantView> tenant = wanted == null
        ? tenants.get(call, asked.tenant())
        : tenants.change(call, asked.tenant(),
            TenantChange.of(TenantSettings.of(TenantSetting.RECORDING, wanted.ordinal())));
    RecordingMode mode = RecordingMode.of(tenant.value().record());
    return Responses.json(AuditUseCodecs.RECORDING.encode(new Recording(asked.tenant(), mode.word(), null)),
        tenant.position());
  }

  private static @Nullable String fault(Retention asked) {
    long most = AuditEvent.RetentionChanged.MAX_DAYS;
    return Stream.of(asked.answers(), asked.denials()).allMatch(days -> days == null || days >= 0 && days <= most)
        ? null
        : "answers and denials must be days from 0 to " + most;
  }

  private HttpResponse retention(Call call, Retention asked) throws Exception {
    Result<RetentionHead> kept = retention.get(call, asked.tenant());
    Long answers = asked.answers();
    Long denials = asked.denials();
    if (answers != null || denials != null) {
      kept = retention.change(call, asked.tenant(), answers == null ? kept.value().answers() : answers.intValue(),
          denials == null ? kept.value().denials() : denials.intValue());
    }
    return Responses.json(AuditUseCodecs.RETENTION.encode(new Retention(asked.tenant(), (long) kept.value().answers(),
        (long) kept.value().denials(), null)), kept.position());
  }

  private HttpResponse unused(Call call, UnusedRequest asked) throws Exception {
    Result<UnusedAnswer> answer = unused.find(call, asked);
    return Responses.json(AuditUseCodecs.UNUSED_ANSWER.encode(answer.value()), answer.position());
  }
}
