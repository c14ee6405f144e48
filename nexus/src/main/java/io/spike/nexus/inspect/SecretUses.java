package io.spike.nexus.inspect;

import io.spike.api.AuditGap;
import io.spike.api.Position;
import io.spike.api.SecretAttributes;
import io.spike.api.SecretUse;
import io.spike.api.SecretUse.State;
import io.spike.api.SecretUsesAnswer;
import io.spike.api.SecretUsesRequest;
import io.spike.api.WhoCanAnswer;
import io.spike.identity.Roles;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.Authorizer;
import io.spike.nexus.access.AuthorizationDecision;
import io.spike.nexus.access.Principal;
import io.spike.nexus.access.Scope;
import io.spike.nexus.access.WorkloadBinding;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.ReadView;
import io.spike.nexus.move.TenantRestore;
import io.spike.nexus.secret.Bindings;
import io.spike.store.EventStore;
import io.spike.store.audit.AccessRecord;
import io.spike.store.index.AuditFilter;
import io.spike.store.index.IndexReader;
import io.spike.store.index.IndexedRecord;
import io.spike.store.index.SummedUse;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.PatternForm;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicySet;
import io.spike.store.tenant.SettingPast;
import io.spike.store.tenant.TenantPath;
import io.spike.store.tenant.TenantSetting;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reports who knows or could read which secret, for incident response. A caller confined to a tenant sees only that
 * tenant. Thread-safe.
 */
public final class SecretUses {

  /** Records counted per response. */
  private static final int MAX_COUNTED = 100_000;
  /** Secrets scanned per response. */
  private static final int MAX_SECRETS = 5_000;
  private static final int SYSTEM = 0;
  private static final Position NONE = new Position(0, 0);

  private final EventStore store;
  private final AuditTrail trail;
  private final Authorizer authorizer;
  private final Bindings bindings;
  private final Values values;

  /** Splits the stored form of a version into its values. */
  @FunctionalInterface
  public interface Values {
    /** Gives each string and number, at any depth, as UTF-8 text with its top-level key. */
    void forEach(byte[] stored, BiConsumer<String, byte[]> each);
  }

  public SecretUses(EventStore store, AuditTrail trail, Authorizer authorizer, Bindings bindings, Values values) {
    this.values = values;
    this.store = store;
    this.trail = trail;
    this.authorizer = authorizer;
    this.bindings = bindings;
  }

  /** Finds who used what, or who knows values that they may no longer read. */
  public Result<SecretUsesAnswer> find(Call call, SecretUsesRequest request) throws Exception {
    if (!request.path().isEmpty()) {
      call.permissions().requireWithin(request.path());
    }
    return trail.run(call, (indexReader, view) -> {
      Query query = new Query(call, request, trail.visibleTenant(call, null), indexReader);
      return request.path().isEmpty() && request.actor().isEmpty() ? query.rotationDebt(view) : query.used();
    });
  }

  /** Computes one page of one query. */
  private final class Query {

    private final Call call;
    private final SecretUsesRequest request;
    private final @Nullable Integer tenant;
    private final IndexReader indexReader;
    private final long since;
    private final long until;
    private final Exports exports;
    private final Exposure exposure;
    private final Grants grants = new Grants(store);

    Query(Call call, SecretUsesRequest request, @Nullable Integer tenant, IndexReader indexReader) {
      this.call = call;
      this.request = request;
      this.tenant = tenant;
      this.indexReader = indexReader;
      this.since = AuditTrail.nanos(request.since());
      this.until = AuditTrail.nanos(request.until());
      this.exports = new Exports(store, indexReader, since, until);
      this.exposure = new Exposure(store, values, request.ignoreKeys());
    }

    SecretUsesAnswer used() throws Failure {
      AuditFilter filter = new AuditFilter(tenant, request.actor(), request.path(), "", "", AuditFilter.DONE, "", "",
          "",
          since, until, 0, 0);
      IndexReader.Uses uses = indexReader.uses(filter, trail.decodeCursor(request.after()), MAX_COUNTED);
      Collection<SummedUse> exported = request.path().isEmpty() || !request.after().isEmpty()
          ? List.of()
          : exports.of(request.path(), _ -> true);
      Map<String, List<SummedUse>> byPath = Stream.concat(uses.uses().stream(), exported.stream())
          .filter(use -> tenant == null || use.newest().tenant() == tenant)
          .filter(use -> request.actor().isEmpty() || use.identity().equals(request.actor()))
          .collect(Collectors.groupingBy(use -> use.newest().access().path()));
      List<SecretUse> all = new ArrayList<>();
      byPath.forEach((path, pathUses) -> all.addAll(ofPath(path, pathUses)));
      return new SecretUsesAnswer(all, trail.encodeCursor(uses.next()), null, gaps());
    }

    /** Per secret, the current values known to an identity that has lost read access. */
    SecretUsesAnswer rotationDebt(ReadView view) {
      String root = call.principal().scope().map(Scope::root).orElse("");
      List<SecretUse> uses = new ArrayList<>();
      String last = request.after();
      for (int scanned = 0; scanned < MAX_SECRETS; scanned++) {
        Optional<String> next = view.firstPath(root, last.isEmpty() ? root : last + "\0");
        if (next.isEmpty()) {
          return new SecretUsesAnswer(uses, "", null, gaps());
        }
        String path = next.get();
        Predicate<String> revoked = actor -> !mayRead(actor, path);
        Stream<SummedUse> direct = indexReader.usesOf(path).stream()
            .filter(use -> use.newest().position().time() >= since
                && (until == 0 || use.first() < until) && revoked.test(use.identity()));
        ofPath(path, Stream.concat(direct, exports.of(path, revoked).stream()).toList()).stream()
            .filter(use -> use.state() == State.CURRENT).forEach(uses::add);
        last = path;
      }
      return new SecretUsesAnswer(uses, last, null, gaps());
    }

    private List<AuditGap> gaps() {
      return trail.gaps(new AuditFilter(tenant, "", request.path(), "", "secret", AuditFilter.DONE, "", "", "", since,
          until, 0, 0), indexReader);
    }

    private List<SecretUse> ofPath(String path, List<SummedUse> uses) {
      if (uses.isEmpty()) {
        return List.of();
      }
      Map<Long, Exposure.Found> versions = exposure.of(path, versions(uses));
      return uses.stream().map(use -> use(use, isTenantExport(use)
          ? new Exposure.Found(worstExported(path, use.identity()), null)
          : Objects.requireNonNull(versions.get(use.newest().access().version())))).toList();
    }

    /** The worst state among all versions that an actor exported from the tenant at {@code pathPrefix}. */
    private State worstExported(String root, String actor) {
      Set<State> states = EnumSet.of(State.GONE);
      store.secrets().anyPath(root, path -> {
        exposure.of(path, versions(exports.of(path, actor::equals))).values().forEach(each -> states.add(each.state()));
        return states.contains(State.CURRENT);
      });
      return Collections.min(states);
    }

    private SecretUse use(SummedUse use, Exposure.Found exposed) {
      AccessRecord newest = use.newest().access();
      boolean exported = use.newest().isExport();
      SecretUse.Carried carried = exposed.carried();
      // Key names are part of a secret's content, which auditors do not get.
      if (carried != null && !mayRead(call.principal().toString(), newest.path())) {
        carried = new SecretUse.Carried(carried.version(), carried.keyCount(), List.of(), carried.assumed());
      }
      return new SecretUse(newest.path(), use.identity(), exported || use.newest().isRead(), exported,
          newest.version(), use.count(), Clocks.instant(use.first()), Clocks.instant(use.newest().position().time()),
          newest.policy(), grants.policy(use.newest()).map(SecretUses.this::position).orElse(NONE), exposed.state(),
          mayRead(use.identity(), isTenantExport(use) ? TenantRestore.samplePath(newest.path()) : newest.path()),
          carried, use.tokenOf());
    }
  }

  private static boolean isTenantExport(SummedUse use) {
    return use.newest().isExport() && use.newest().access().version() == 0;
  }

  private static Set<Long> versions(Collection<SummedUse> uses) {
    return uses.stream().map(use -> use.newest().access().version()).collect(Collectors.toSet());
  }

  private boolean mayRead(String actor, String path) {
    return allowed(authorizer, actor, path, Permission.READ, store.policies()::allowing,
        bindings.of(path, Permission.READ))
        .isPresent();
  }

  /** The rule that allows it; empty when none does. */
  private Optional<String> allowed(Authorizer effectiveAuthorizer, String actor, String path, Permission permission,
      Authorizer.PolicyLookup activePolicies, SecretAttributes secret) {
    try {
      Principal caller = authorizer.principal(SpiffeId.parse(actor));
      return WorkloadBinding.narrow(effectiveAuthorizer.authorize(caller, path, permission, activePolicies), caller,
          secret) instanceof AuthorizationDecision.Allowed(String rule) ? Optional.of(rule) : Optional.empty();
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  private Position position(ActivePolicy policy) {
    return new Position(store.state().position().clusterEpoch(), policy.sequence());
  }

  /**
   * Lists who may access a secret at the call's point in time: the identities seen so far, and the patterns that admit
   * others.
   */
  public Result<WhoCanAnswer> whoCan(Call call, String path, Permission permission) throws Exception {
    call.permissions().requireWithin(path);
    return trail.runAsOf(call, (indexReader, view) -> {
      Integer confined = trail.visibleTenant(call, null);
      int tenant = TenantPath.find(path).flatMap(secretPath -> view.tenant(secretPath.tenant())).orElse(SYSTEM);
      Map<String, PolicySet> deciding = deciding(view, tenant);
      Authorizer effectiveAuthorizer = view.isPast() ? asOf(tenant, view.position().sequence()) : authorizer;
      SecretAttributes secret = bindings.of(view, path, permission);
      String bound = secret.spiffeId();
      List<WhoCanAnswer.Able> able = new ArrayList<>();
      for (Map.Entry<String, Long> each : seen(indexReader, confined).entrySet()) {
        Optional<ActivePolicy> policy = deciding.values().stream()
            .flatMap(set -> set.allowing(each.getKey(), path, permission).stream()).findFirst();
        allowed(effectiveAuthorizer, each.getKey(), path, permission, (_, _, _) -> policy, secret)
            .ifPresent(rule -> able.add(new WhoCanAnswer.Able(each.getKey(), rule,
                policy.filter(by -> by.toString().equals(rule)).map(this::position).orElse(NONE),
                Clocks.instant(each.getValue()))));
      }
      List<WhoCanAnswer.Admitting> patterns = new ArrayList<>();
      deciding.forEach((owner, set) -> set.all().stream().filter(policy -> admits(policy, path, permission))
          .filter(policy -> bound.isEmpty() || policy.matchesCaller(bound))
          .map(policy -> new WhoCanAnswer.Admitting(owner, policy.name() + " version " + policy.version(),
              bound.isEmpty() ? policy.text().spiffeIdPattern() : "^" + bound.replace(".", "\\.") + "$",
              position(policy)))
          .forEach(patterns::add));
      // The patterns define who has access; the identities are only examples. So only unreadable policies make the
      // result incomplete.
      return new WhoCanAnswer(able, patterns, null, new Coverage(store).gapIfUnavailable(tenant).stream().toList());
    });
  }

  /** The policy sets that apply to a tenant's secrets, by owner name, in order of precedence. */
  private Map<String, PolicySet> deciding(ReadView view, int tenant) {
    Map<String, PolicySet> sets = new LinkedHashMap<>();
    if (setting(tenant, TenantSetting.CLOSED_TO_OPERATOR, view.position().sequence()) == 0) {
      sets.put("", PolicySet.of("", view.policies(SYSTEM)));
    }
    if (tenant != SYSTEM && store.keys().isOpen(tenant)) {
      String name = store.tenants().name(tenant).orElseThrow();
      sets.put(name, PolicySet.of(name, view.policies(tenant)));
    }
    return sets;
  }

  private long setting(int tenant, TenantSetting setting, long sequence) {
    return Optional.ofNullable(store.state().tenants().get(tenant))
        .map(head -> SettingPast.of(head, setting, sequence, store.log()::requireEntry).value()).orElse(0L);
  }

  /**
   * An authorizer that treats a tenant as closed to superusers if it was at {@code sequence}, and uses the policies
   * passed to it.
   */
  private Authorizer asOf(int tenant, long sequence) {
    boolean closed = setting(tenant, TenantSetting.CLOSED_TO_OPERATOR, sequence) == 1
        && setting(tenant, TenantSetting.GRANTED_UNTIL, sequence) <= store.log().requireEntry(sequence).header()
            .logTime();
    return new Authorizer(Roles.from(Map.of()), (_, _, _) -> Optional.empty(), new Authorizer.TenantLookup() {
      @Override
      public Optional<Integer> number(String name) {
        return store.tenants().number(name);
      }

      @Override
      public boolean isClosedToOperators(String path) {
        return closed;
      }
    });
  }

  private static boolean admits(ActivePolicy policy, String path, Permission permission) {
    String inner = TenantPath.find(path).map(TenantPath::path).orElse(path);
    return policy.text().permits(permission)
        && policy.matchesPath(policy.text().form() == PatternForm.FULL ? path : inner);
  }

  /** When each identity was last seen. */
  private Map<String, Long> seen(IndexReader indexReader, @Nullable Integer confined) {
    Map<String, Long> seen = new HashMap<>();
    for (int tenant : confined == null ? store.state().tenants().keySet() : List.of(confined)) {
      for (IndexedRecord record : indexReader.seen(tenant)) {
        seen.merge(record.access().actor(), record.position().time(), Math::max);
      }
    }
    return seen;
  }
}
