package io.spike.nexus.inspect;

import io.spike.api.AuditGap;
import io.spike.api.LoginPattern;
import io.spike.api.Position;
import io.spike.api.SecretAttributes;
import io.spike.api.SecretUse;
import io.spike.api.SecretUse.State;
import io.spike.api.SecretUsesAnswer;
import io.spike.api.SecretUsesRequest;
import io.spike.api.WhoCanAnswer;
import io.spike.identity.Role;
import io.spike.identity.Roles;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.AuthorizationDecision;
import io.spike.nexus.access.Authorizer;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.Principal;
import io.spike.nexus.access.Scope;
import io.spike.nexus.access.WorkloadBinding;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.inspect.SecretLookup.VersionAt;
import io.spike.nexus.issuer.KnownCallers;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.ReadView;
import io.spike.nexus.move.TenantRestore;
import io.spike.nexus.secret.MetadataReader;
import io.spike.nexus.secret.SecretBindingLookup;
import io.spike.store.EventStore;
import io.spike.store.audit.AccessRecord;
import io.spike.store.index.AuditFilter;
import io.spike.store.index.IndexReader;
import io.spike.store.index.IndexedRecord;
import io.spike.store.index.SecretUseSummary;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.PatternForm;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicySet;
import io.spike.store.tenant.PastSetting;
import io.spike.store.tenant.TenantPath;
import io.spike.store.tenant.TenantSetting;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reports who knows or could read which secret, for incident response. A caller confined to a tenant sees only that
 * tenant. Thread-safe.
 */
public final class SecretUsageReport {

  /** Records counted per response. */
  private static final int MAX_COUNTED_RECORDS = 100_000;
  /** Secrets scanned per response. */
  private static final int MAX_SECRETS = 5_000;
  /** Starts a cursor that repeats a page. */
  private static final String REPEAT = "\0";
  private static final int SYSTEM = 0;
  private static final Position NO_POSITION = new Position(0, 0);

  private final EventStore store;
  private final AuditTrail trail;
  private final Authorizer authorizer;
  private final KnownCallers callers;
  private final SecretBindingLookup bindings;
  private final ValueSplitter values;
  private final MetadataReader metadata;
  private final ValueIndexCache valueIndexes;

  /** Splits the stored form of a version into its values. */
  @FunctionalInterface
  public interface ValueSplitter {
    /** Gives each string and number, at any depth, as UTF-8 text with its top-level key. */
    void forEach(byte[] stored, BiConsumer<String, byte[]> each);
  }

  public SecretUsageReport(EventStore store, AuditTrail trail, Authorizer authorizer, KnownCallers callers,
      SecretBindingLookup bindings,
      MetadataReader metadata, ValueSplitter values) {
    this.metadata = metadata;
    this.valueIndexes = new ValueIndexCache(store, values);
    this.values = values;
    this.store = store;
    this.trail = trail;
    this.authorizer = authorizer;
    this.callers = callers;
    this.bindings = bindings;
  }

  /** Finds who used what, or who knows values that they may no longer read. */
  public Result<SecretUsesAnswer> find(Call call, SecretUsesRequest request) throws Exception {
    if (!request.path().isEmpty()) {
      call.permissions().requireWithinScope(request.path());
    }
    return trail.run(call, (indexReader, view) -> {
      String after = request.after().startsWith(REPEAT) ? request.after().substring(1) : request.after();
      Query query = new Query(call, request.after(after), trail.visibleTenant(call, null), indexReader,
          request.after().isEmpty());
      try {
        return request.path().isEmpty() && request.actor().isEmpty() && request.login().isEmpty()
            ? query.findSecretsNeedingRotation(view)
            : query.findUses();
      } catch (ValueIndexCache.PendingException _) {
        // An empty page keeps each request short, however many secrets there are.
        return new SecretUsesAnswer(List.of(), REPEAT + after, null, List.of(), request.login(), true);
      }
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
    private final ExportedSecretFinder exports;
    private final ValueExposureCheck exposure;
    private final BlockedUseFinder blockedUses;
    private final SecretLookup secrets;
    private final CopyExposure copies;
    private final AllowingPolicyFinder policyFinder = new AllowingPolicyFinder(store);
    private final Map<List<String>, Optional<KnownCallers.RecordedCaller>> callersByLogin = new HashMap<>();
    private final UnconfirmedGroups unconfirmed = new UnconfirmedGroups();

    Query(Call call, SecretUsesRequest request, @Nullable Integer tenant, IndexReader indexReader, boolean isFirst) {
      this.call = call;
      this.request = request;
      this.tenant = tenant;
      this.indexReader = indexReader;
      this.since = AuditTrail.nanos(request.since());
      this.until = AuditTrail.nanos(request.until());
      this.exports = new ExportedSecretFinder(store, indexReader, since, until);
      this.blockedUses = new BlockedUseFinder(indexReader, tenant, since, until, callers);
      this.secrets = new SecretLookup(store, metadata, request);
      this.exposure = new ValueExposureCheck(store, values, secrets);
      this.copies = new CopyExposure(store, secrets, new MoveFinder(store, indexReader, tenant),
          gaps -> new CopyFinder(store, valueIndexes.get(tenant, isFirst),
              new ComparisonRules(store, authorizer, call.principal()), secrets, gaps, request.path().isEmpty()),
          this::usesInRange);
    }

    SecretUsesAnswer findUses() throws Failure {
      if (request.asCurrent() != 0 && secrets.find(request.path()).flatMap(secrets::current).isEmpty()) {
        throw Failure.notFound("asCurrent must be a live version of the secret; undelete it first");
      }
      AuditFilter filter = new AuditFilter(tenant, request.actor(), request.path(), "", "", AuditFilter.DONE, "", "",
          "",
          since, until, 0, 0,
          request.login().isEmpty()
              ? null
              : login -> LoginPattern.selects(request.login().toLowerCase(Locale.ROOT),
                  login.toLowerCase(Locale.ROOT)));
      IndexReader.Uses uses = indexReader.uses(filter, trail.decodeCursor(request.after()), MAX_COUNTED_RECORDS);
      Collection<SecretUseSummary> exported = request.path().isEmpty() || !request.after().isEmpty()
          ? List.of()
          : exports.of(request.path(), _ -> true);
      Map<String, List<SecretUseSummary>> byPath = Stream.concat(uses.uses().stream(), exported.stream())
          .filter(use -> tenant == null || use.newestRecord().tenant() == tenant)
          .filter(use -> request.actor().isEmpty() || use.identity().equals(request.actor()))
          .collect(Collectors.groupingBy(use -> use.newestRecord().access().path()));
      List<SecretUse> all = new ArrayList<>();
      byPath.forEach((path, pathUses) -> all.addAll(describeUsesOfPath(path, pathUses)));
      if (request.followsCopies() && request.path().isEmpty()) {
        byPath.forEach(this::followUses);
      } else if (request.followsCopies() && request.after().isEmpty()) {
        copies.traceBack(request.path(), use -> request.actor().isEmpty() || use.identity().equals(request.actor()));
      }
      return page(all, trail.encodeCursor(uses.next()));
    }

    private void followUses(String path, List<SecretUseSummary> uses) {
      if (uses.stream().anyMatch(SecretUsageReport::isTenantExport)) {
        Set<String> exporters = uses.stream().map(SecretUseSummary::identity).collect(Collectors.toSet());
        store.secrets().paths(path, store.state())
            .forEach(each -> copies.follow(each, exports.of(each, exporters::contains), (_, _) -> true));
      } else {
        copies.follow(path, uses, (_, _) -> true);
      }
    }

    private SecretUsesAnswer page(List<SecretUse> direct, String next) {
      List<SecretUse> uses = Stream.concat(direct.stream(), copies.rows().stream().map(this::describeCopy)).toList();
      List<AuditGap> gaps = new ArrayList<>(gaps());
      gaps.addAll(copies.gaps());
      if (uses.isEmpty() && !request.actor().isEmpty() && request.after().isEmpty()) {
        UnknownIdentity.findGap(store, indexReader, tenant, request.actor()).ifPresent(gaps::add);
      }
      return new SecretUsesAnswer(uses, next, null, gaps, request.login(), request.followsCopies());
    }

    private List<SecretUseSummary> usesInRange(String path) {
      Stream<SecretUseSummary> direct = indexReader.usesOf(path).stream()
          .filter(use -> use.newestRecord().position().time() >= since && (until == 0 || use.firstTime() < until));
      return Stream.concat(direct, exports.of(path, _ -> true).stream()).toList();
    }

    /** Per secret, the current values known to an identity that has lost read access. */
    SecretUsesAnswer findSecretsNeedingRotation(ReadView view) {
      String pathPrefix = call.principal().scope().map(Scope::pathPrefix).orElse("");
      List<SecretUse> uses = new ArrayList<>();
      String last = request.after();
      for (int scanned = 0; scanned < MAX_SECRETS && !copies.isPageFull(); scanned++) {
        Optional<String> next = view.firstPath(pathPrefix, last.isEmpty() ? pathPrefix : last + "\0");
        if (next.isEmpty()) {
          return page(uses, "");
        }
        String path = next.get();
        List<SecretUseSummary> revoked = new ArrayList<>();
        List<SecretUseSummary> allowed = new ArrayList<>();
        for (SecretUseSummary use : usesInRange(path)) {
          KnownCallers.RecordedCaller caller = callerOf(use).orElse(null);
          if (caller == null || !mayRead(caller.principal(), path)) {
            revoked.add(use);
            continue;
          }
          revoked.addAll(blockedUses.within(use, caller.principal()));
          // A superuser may read every copy that a report can link.
          if (!caller.principal().has(Role.SUPERUSER)) {
            allowed.add(use);
          }
          if (dependsOnUnconfirmedGroups(caller, path) && !currentUses(path, List.of(use)).isEmpty()) {
            unconfirmed.add(caller.principal());
          }
        }
        uses.addAll(currentUses(path, revoked));
        if (request.followsCopies()) {
          copies.follow(path, revoked, this::lacksAccessToCopy);
          copies.followIfDeleted(path, allowed, this::lacksAccessToCopy);
        }
        last = path;
      }
      return page(uses, last);
    }

    /** Reports a gap if the identity's access to the copy depends on unconfirmed groups. */
    private boolean lacksAccessToCopy(SecretUseSummary use, String path) {
      Optional<KnownCallers.RecordedCaller> reader = callerOf(use).filter(caller -> mayRead(caller.principal(), path));
      reader.filter(caller -> dependsOnUnconfirmedGroups(caller, path))
          .ifPresent(caller -> unconfirmed.add(caller.principal()));
      return reader.isEmpty();
    }

    private List<SecretUse> currentUses(String path, List<SecretUseSummary> uses) {
      return describeUsesOfPath(path, uses).stream().filter(use -> use.state() == State.CURRENT).toList();
    }

    private boolean dependsOnUnconfirmedGroups(KnownCallers.RecordedCaller caller, String path) {
      return !caller.hasConfirmedGroups() && caller.principal().grantees().size() > 1
          && !mayRead(callers.assumingGroups(caller.principal(), List.of()), path);
    }

    /** Empty if the caller can no longer authenticate as it did. */
    private Optional<KnownCallers.RecordedCaller> callerOf(SecretUseSummary use) {
      String login = use.byPresenter() ? "" : use.newestRecord().access().login();
      return callersByLogin.computeIfAbsent(List.of(use.identity(), login), _ -> parseId(use.identity())
          .map(id -> callers.ofRecord(id, login, store.state().sequence()))
          .filter(KnownCallers.RecordedCaller::canAuthenticate));
    }

    private List<AuditGap> gaps() {
      // A copy's source can be in any tenant.
      String path = request.followsCopies() ? "" : request.path();
      return unconfirmed.appendTo(blockedUses.appendGapTo(trail.gapsInUses(
          new AuditFilter(tenant, "", path, "", "secret", AuditFilter.DONE, "", "", "", since, until, 0, 0),
          indexReader)));
    }

    private List<SecretUse> describeUsesOfPath(String path, List<SecretUseSummary> uses) {
      if (uses.isEmpty()) {
        return List.of();
      }
      Map<Long, ValueExposureCheck.VersionExposure> versions = exposure.checkVersions(path, versions(uses));
      return uses.stream().map(use -> describeUse(use, isTenantExport(use)
          ? new ValueExposureCheck.VersionExposure(worstExportedState(path, use.identity()), null)
          : Objects.requireNonNull(versions.get(use.newestRecord().access().version())), null)).toList();
    }

    /** The worst state among all versions that an actor exported from the tenant at {@code pathPrefix}. */
    private State worstExportedState(String pathPrefix, String actor) {
      Set<State> states = EnumSet.of(State.GONE);
      store.secrets().hasMatchingPath(pathPrefix, path -> {
        exposure.checkVersions(path, versions(exports.of(path, actor::equals))).values()
            .forEach(each -> states.add(each.state()));
        return states.contains(State.CURRENT);
      });
      return Collections.min(states);
    }

    private SecretUse describeCopy(CopyExposure.Exposed copy) {
      List<String> keys = copy.assumed() ? List.of() : List.copyOf(copy.keys());
      return describeUse(copy.use(), new ValueExposureCheck.VersionExposure(State.CURRENT,
          new SecretUse.Carried(copy.holder().number(), keys.size(), keys, copy.assumed())), copy.holder());
    }

    /** @param copy the other secret to describe; null for the one that was used */
    private SecretUse describeUse(SecretUseSummary use, ValueExposureCheck.VersionExposure exposed,
        @Nullable VersionAt copy) {
      AccessRecord newest = use.newestRecord().access();
      String path = copy == null ? newest.path() : copy.path();
      boolean exported = use.newestRecord().isExport();
      SecretUse.Carried reusedValues = exposed.carried();
      // Key names are part of a secret's content, which auditors do not get.
      if (reusedValues != null && !mayRead(call.principal(), path)) {
        reusedValues = new SecretUse.Carried(reusedValues.version(), reusedValues.keyCount(), List.of(),
            reusedValues.assumed());
      }
      return new SecretUse(path, use.identity(), exported || use.newestRecord().isRead(), exported,
          copy == null ? newest.version() : copy.number(), use.count(), Clocks.instant(use.firstTime()),
          Clocks.instant(use.newestRecord().position().time()),
          newest.policy(),
          policyFinder.findPolicy(use.newestRecord()).map(SecretUsageReport.this::position).orElse(NO_POSITION),
          exposed.state(),
          callerOf(use).filter(caller -> mayRead(caller.principal(),
              isTenantExport(use) ? TenantRestore.representativePath(path) : path)).isPresent(),
          reusedValues, use.tokenOwner(), copy == null ? null : new SecretUse.Source(newest.path(), newest.version()));
    }
  }

  private static boolean isTenantExport(SecretUseSummary use) {
    return use.newestRecord().isExport() && use.newestRecord().access().version() == 0;
  }

  private static Set<Long> versions(Collection<SecretUseSummary> uses) {
    return uses.stream().map(use -> use.newestRecord().access().version()).collect(Collectors.toSet());
  }

  private boolean mayRead(Principal caller, String path) {
    return findAllowingRule(authorizer, caller, path, Permission.READ, store.policies()::findAllowingPolicy,
        bindings.attributesOf(path, Permission.READ))
        .isPresent();
  }

  /** The rule that allows it; empty when none does. */
  private static Optional<String> findAllowingRule(Authorizer effectiveAuthorizer, Principal caller, String path,
      Permission permission, Authorizer.PolicyLookup activePolicies, SecretAttributes secret) {
    return WorkloadBinding.narrow(effectiveAuthorizer.evaluate(caller, path, permission, activePolicies), caller,
        secret) instanceof AuthorizationDecision.Allowed(String rule) ? Optional.of(rule) : Optional.empty();
  }

  static Optional<SpiffeId> parseId(String actor) {
    try {
      return Optional.of(SpiffeId.parse(actor));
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
    call.permissions().requireWithinScope(path);
    return trail.runAsOf(call, (indexReader, view) -> {
      Integer visibleTenant = trail.visibleTenant(call, null);
      int tenant = TenantPath.find(path).flatMap(secretPath -> view.tenantNumber(secretPath.tenant())).orElse(SYSTEM);
      Map<String, PolicySet> applicablePolicies = applicablePolicies(view, tenant);
      Authorizer effectiveAuthorizer = view.isPast() ? authorizerAsOf(tenant, view.position().sequence()) : authorizer;
      SecretAttributes secret = bindings.attributesOf(view, path, permission);
      String boundSpiffeId = secret.spiffeId();
      List<WhoCanAnswer.Able> allowedIdentities = new ArrayList<>();
      for (Map.Entry<String, Long> each : lastSeenByIdentity(indexReader, visibleTenant, view.position().sequence())
          .entrySet()) {
        parseId(each.getKey()).stream().flatMap(id -> callers.withId(id, view.position().sequence()).stream())
            .flatMap(caller -> {
              Optional<ActivePolicy> policy = caller.grantees().stream()
                  .flatMap(grantee -> applicablePolicies.values().stream()
                      .flatMap(set -> set.findAllowingPolicy(grantee, path, permission).stream()))
                  .findFirst();
              return findAllowingRule(effectiveAuthorizer, caller, path, permission, (_, _, _) -> policy, secret)
                  .stream()
                  .map(rule -> new WhoCanAnswer.Able(each.getKey(), rule,
                      policy.filter(by -> by.toString().equals(rule)).map(this::position).orElse(NO_POSITION),
                      Clocks.instant(each.getValue())));
            }).findFirst().ifPresent(allowedIdentities::add);
      }
      List<WhoCanAnswer.Admitting> patterns = new ArrayList<>();
      applicablePolicies.forEach((owner, set) -> set.all().stream()
          .filter(policy -> grantsOnPath(policy, path, permission))
          .filter(
              policy -> boundSpiffeId.isEmpty() || policy.text().isForGroup() || policy.matchesCaller(boundSpiffeId))
          .map(policy -> new WhoCanAnswer.Admitting(owner, policy.name() + " version " + policy.version(),
              boundSpiffeId.isEmpty() ? policy.text().spiffeIdPattern() : "^" + boundSpiffeId.replace(".", "\\.") + "$",
              position(policy), policy.callerCondition(matchedPath(policy, path))))
          .forEach(patterns::add));
      // The patterns define who has access; the identities are only those seen so far. So only unreadable
      // policies make the result incomplete.
      return new WhoCanAnswer(allowedIdentities, patterns, null,
          new AuditCoverage(store).gapIfUnavailable(tenant).stream().toList());
    });
  }

  /** The policy sets that apply to a tenant's secrets, by owner name, in order of precedence. */
  private Map<String, PolicySet> applicablePolicies(ReadView view, int tenant) {
    Map<String, PolicySet> sets = new LinkedHashMap<>();
    if (setting(tenant, TenantSetting.CLOSED_TO_OPERATOR, view.position().sequence()) == 0) {
      sets.put("", PolicySet.of("", view.policies(SYSTEM)));
    }
    if (tenant != SYSTEM && store.keys().isTenantLoaded(tenant)) {
      String name = store.tenants().name(tenant).orElseThrow();
      sets.put(name, PolicySet.of(name, view.policies(tenant)));
    }
    return sets;
  }

  private long setting(int tenant, TenantSetting setting, long sequence) {
    return Optional.ofNullable(store.state().tenants().get(tenant))
        .map(current -> PastSetting.of(current, setting, sequence, store.log()::requireEntry).value()).orElse(0L);
  }

  /**
   * An authorizer that treats a tenant as closed to superusers if it was at {@code sequence}, and uses the policies
   * passed to it.
   */
  private Authorizer authorizerAsOf(int tenant, long sequence) {
    boolean closed = setting(tenant, TenantSetting.CLOSED_TO_OPERATOR, sequence) == 1
        && setting(tenant, TenantSetting.GRANTED_UNTIL, sequence) <= store.auditLog().newReader().timeOf(sequence);
    return new Authorizer(Roles.from(Map.of()), (_, _, _) -> Optional.empty(), new Authorizer.TenantLookup() {
      @Override
      public Optional<Integer> findNumber(String name) {
        return store.tenants().number(name);
      }

      @Override
      public boolean isClosedToOperators(String path) {
        return closed;
      }
    });
  }

  private static boolean grantsOnPath(ActivePolicy policy, String path, Permission permission) {
    return policy.text().permits(permission) && policy.matchesPath(matchedPath(policy, path));
  }

  private static String matchedPath(ActivePolicy policy, String path) {
    return policy.text().form() == PatternForm.FULL ? path : TenantPath.find(path).map(TenantPath::path).orElse(path);
  }

  /** When each identity that can still authenticate was last seen. */
  private Map<String, Long> lastSeenByIdentity(IndexReader indexReader, @Nullable Integer visibleTenant, long upTo) {
    Map<String, Long> lastSeen = new HashMap<>();
    for (int tenant : visibleTenant == null ? store.state().tenants().keySet() : List.of(visibleTenant)) {
      for (IndexedRecord record : indexReader.newestRecordPerIdentity(tenant)) {
        if (!hasLostLogin(record, upTo)) {
          lastSeen.merge(record.access().actor(), record.position().time(), Math::max);
        }
      }
    }
    return lastSeen;
  }

  private boolean hasLostLogin(IndexedRecord record, long upTo) {
    AccessRecord access = record.access();
    // The actor of a rejected login is the client certificate, not an ID from the issuer.
    boolean isRejectedLogin = access.operation().equals(Operation.LOGIN.auditName()) && !access.outcome().isEmpty();
    return !isRejectedLogin && record.position().sequence() <= upTo && parseId(access.actor())
        .filter(id -> !callers.ofRecord(id, access.login(), upTo).canAuthenticate() && !callers.mayShareWithBlocked(id))
        .isPresent();
  }
}
