package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.route;

import io.spike.api.PutPolicyRequest;
import io.spike.api.TenantAnswer;
import io.spike.api.TenantDetails;
import io.spike.api.TenantRequest;
import io.spike.api.endpoint.Endpoint;
import io.spike.api.endpoint.TenantEndpoints;
import io.spike.api.secret.TenantLimit;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.policy.PatternRule;
import io.spike.nexus.policy.Policies;
import io.spike.nexus.tenant.OperatorLockout;
import io.spike.nexus.tenant.TenantChange;
import io.spike.nexus.tenant.TenantLifecycle;
import io.spike.nexus.tenant.TenantView;
import io.spike.store.entry.Usage;
import io.spike.store.tenant.TenantPath;
import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantSettings;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** HTTP routes for tenant management. */
public final class TenantRoutes {

  private static final int MAX_LABELS = 100;
  private static final int MAX_TEXT_LENGTH = 250;

  private final TenantLifecycle lifecycle;

  private final Policies policies;

  private TenantRoutes(TenantLifecycle lifecycle, Policies policies) {
    this.lifecycle = lifecycle;
    this.policies = policies;
  }

  /** An operation on a tenant; the response shows its new state. */
  @FunctionalInterface
  private interface TenantAction {
    Result<TenantView> apply(Call call, TenantRequest request) throws Exception;
  }

  public static List<SpikeRoute<?>> of(TenantLifecycle lifecycle, Policies policies) {
    TenantRoutes routes = new TenantRoutes(lifecycle, policies);
    return List.of(
        tenantRoute(TenantEndpoints.CREATE_TENANT, routes::create),
        tenantRoute(TenantEndpoints.GET_TENANT, (call, request) -> lifecycle.get(call, request.name())),
        tenantRoute(TenantEndpoints.UPDATE_TENANT, routes::update),
        tenantRoute(TenantEndpoints.SUSPEND_TENANT,
            (call, request) -> lifecycle.setFlag(call, request.name(), TenantSetting.SUSPENDED, true)),
        tenantRoute(TenantEndpoints.RESUME_TENANT,
            (call, request) -> lifecycle.setFlag(call, request.name(), TenantSetting.SUSPENDED, false)),
        tenantRoute(TenantEndpoints.CLOSE_TENANT,
            (call, request) -> lifecycle.setClosedToOperators(call, request.name(), true)),
        tenantRoute(TenantEndpoints.OPEN_TENANT,
            (call, request) -> lifecycle.setClosedToOperators(call, request.name(), false)),
        tenantRoute(TenantEndpoints.SEAL_TENANT, (call, request) -> lifecycle.seal(call, request.name())),
        tenantRoute(TenantEndpoints.UNSEAL_TENANT, (call, request) -> lifecycle.unseal(call, request.name())),
        tenantRoute(TenantEndpoints.ERASE_TENANT,
            (call, request) -> lifecycle.erase(call, request.name(), request.confirm())),
        route(TenantEndpoints.LIST_TENANTS, (call, _) -> lifecycle.list(call).map(TenantRoutes::response)));
  }

  private static SpikeRoute<TenantRequest> tenantRoute(Endpoint<TenantRequest, TenantAnswer> endpoint,
      TenantAction action) {
    return route(endpoint, (call, request) -> action.apply(call, request).map(tenant -> response(List.of(tenant))))
        .auditedAs(TenantRequest::name).validatedBy(TenantRoutes::validationError);
  }

  private Result<TenantView> create(Call call, TenantRequest request) throws Exception {
    if (Boolean.TRUE.equals(request.closedToOperator()) && !request.policies().isEmpty()) {
      throw Failure.badRequest(OperatorLockout.POLICY_WRITE_DENIED
          + ". Create the tenant without policies, or create it open to operators and have its pilot "
          + "review the policies and close it");
    }
    // Otherwise the tenant would be created without some of its policies.
    for (PutPolicyRequest policy : request.policies()) {
      PatternRule.requireNoMistakes(request.name(), PolicyRoutes.draft(policy));
    }
    Result<TenantView> tenant = lifecycle.create(call, request.name(), toTenantChange(request));
    for (PutPolicyRequest policy : request.policies()) {
      policies.putForTenant(call, request.name(), PolicyRoutes.draft(policy), OptionalLong.empty());
    }
    return request.policies().isEmpty() ? tenant : lifecycle.get(call, request.name());
  }

  private Result<TenantView> update(Call call, TenantRequest request) throws Exception {
    if (!request.policies().isEmpty()) {
      throw Failure.badRequest("policies can be given only when a tenant is created; its pilot changes them with"
          + " 'spike policy apply'");
    }
    return lifecycle.change(call, request.name(), toTenantChange(request));
  }

  static TenantAnswer response(List<TenantView> tenants) {
    return new TenantAnswer(tenants.stream().map(TenantRoutes::details).toList(), null);
  }

  private static @Nullable String validationError(TenantRequest request) {
    if (!TenantPath.NAME.matcher(request.name()).matches()) {
      return "name must be 1 to 63 lowercase letters, digits and hyphens, and must not start with a hyphen";
    }
    Map<String, String> labels = request.labels();
    String tenantClass = request.tenantClass();
    if (labels != null && labels.size() > MAX_LABELS) {
      return "labels must have at most " + MAX_LABELS + " entries, not " + labels.size();
    }
    if (tenantClass != null && tenantClass.length() > MAX_TEXT_LENGTH || labels != null && labels.entrySet().stream()
        .anyMatch(label -> label.getKey().isEmpty() || label.getKey().length() > MAX_TEXT_LENGTH
            || label.getValue().length() > MAX_TEXT_LENGTH)) {
      return "class, label names and label values must be at most " + MAX_TEXT_LENGTH
          + " characters long, and label names must not be empty";
    }
    String limits = validationError(request.limits());
    if (limits != null) {
      return limits;
    }
    return request.policies().stream().map(policy -> {
      String error = PolicyRoutes.draft(policy).validationError();
      return error == null ? "" : "policy '" + policy.name() + "': " + error;
    }).filter(error -> !error.isEmpty()).findFirst().orElse(null);
  }

  /** The validation error; null if the limits are valid. */
  static @Nullable String validationError(Map<String, Long> limits) {
    for (Map.Entry<String, Long> limit : limits.entrySet()) {
      try {
        if (limit.getValue() < 0) {
          return "limit " + TenantLimit.fromWire(limit.getKey()).wire() + " must not be negative";
        }
        setting(limit.getKey());
      } catch (IllegalArgumentException e) {
        return e.getMessage();
      }
    }
    return null;
  }

  static TenantSettings settings(Map<String, Long> limits) {
    Map<TenantSetting, Long> settings = new EnumMap<>(TenantSetting.class);
    limits.forEach((name, value) -> settings.put(setting(name), value));
    return new TenantSettings(settings);
  }

  private static TenantChange toTenantChange(TenantRequest request) {
    Map<TenantSetting, Long> settings = new HashMap<>(settings(request.limits()).values());
    Boolean closed = request.closedToOperator();
    if (closed != null) {
      settings.put(TenantSetting.CLOSED_TO_OPERATOR, closed ? 1L : 0L);
    }
    return new TenantChange(new TenantSettings(settings), request.tenantClass(), request.labels());
  }

  private static TenantSetting setting(String limit) {
    return setting(TenantLimit.fromWire(limit));
  }

  static TenantSetting setting(TenantLimit limit) {
    return switch (limit) {
      case SECRETS -> TenantSetting.MAX_SECRETS;
      case VERSIONS -> TenantSetting.MAX_VERSIONS;
      case BYTES -> TenantSetting.MAX_BYTES;
      case POLICIES -> TenantSetting.MAX_POLICIES;
      case VALUE_BYTES -> TenantSetting.MAX_VALUE_BYTES;
      case REQUESTS -> TenantSetting.MAX_REQUESTS;
      case STORED_BYTES -> TenantSetting.MAX_STORED_BYTES;
    };
  }

  private static TenantDetails details(TenantView tenant) {
    TenantSettings settings = tenant.record().settings();
    Map<String, Long> used = usageByLimit(tenant.usage(), List.of(TenantLimit.values()));
    used.put(TenantLimit.STORED_BYTES.wire(), tenant.storedBytes());
    return new TenantDetails(tenant.name(), Integer.toUnsignedLong(tenant.record().number()),
        tenant.record().state().name().toLowerCase(Locale.ROOT), Clocks.instant(tenant.record().created()),
        tenant.description().tenantClass(), tenant.description().labels(), limits(settings), used,
        settings.isEnabled(TenantSetting.CLOSED_TO_OPERATOR), tenant.record().lifecycle().heldKeyShares().shares(),
        tenant.record().lifecycle().heldKeyShares().threshold(), tenant.record().lifecycle().certificateSequence());
  }

  /** The limits that are set, by name. */
  static Map<String, Long> limits(TenantSettings settings) {
    Map<String, Long> limits = new TreeMap<>();
    for (TenantLimit limit : TenantLimit.values()) {
      long value = settings.get(setting(limit));
      if (value != 0) {
        limits.put(limit.wire(), value);
      }
    }
    return limits;
  }

  /** Usage by limit name; omits limits whose usage is not tracked. */
  static Map<String, Long> usageByLimit(Usage usage, List<TenantLimit> limits) {
    Map<String, Long> used = new TreeMap<>(
        Map.of(TenantLimit.SECRETS.wire(), usage.secrets(), TenantLimit.VERSIONS.wire(), usage.versions(),
            TenantLimit.BYTES.wire(), usage.bytes(), TenantLimit.POLICIES.wire(), usage.policies()));
    used.keySet().retainAll(limits.stream().map(TenantLimit::wire).toList());
    return used;
  }
}
