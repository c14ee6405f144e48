package io.spike.nexus.inspect.exposure;

import io.spike.api.AuditGap;
import io.spike.api.LoginPattern;
import io.spike.api.Position;
import io.spike.api.SecretUse;
import io.spike.api.SecretUse.State;
import io.spike.api.SecretUsesAnswer;
import io.spike.api.SecretUsesRequest;
import io.spike.identity.Role;
import io.spike.nexus.access.Principal;
import io.spike.nexus.access.Scope;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.inspect.access.AccessEvaluator;
import io.spike.nexus.inspect.access.AccessRequest;
import io.spike.nexus.inspect.access.AccessRules;
import io.spike.nexus.inspect.access.AllowingPolicyFinder;
import io.spike.nexus.inspect.access.KnownIdentities;
import io.spike.nexus.inspect.access.UnconfirmedGroups;
import io.spike.nexus.inspect.exposure.SecretLookup.VersionAt;
import io.spike.nexus.inspect.query.AuditTrail;
import io.spike.nexus.issuer.KnownCallers;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.ReadView;
import io.spike.nexus.move.TenantRestore;
import io.spike.nexus.secret.MetadataReader;
import io.spike.store.EventStore;
import io.spike.store.audit.AccessRecord;
import io.spike.store.index.AuditFilter;
import io.spike.store.index.IndexReader;
import io.spike.store.index.SecretUseSummary;
import io.spike.store.policy.ActivePolicy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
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
 * Reports who knows which secret, for incident response. A caller confined to a tenant sees only that
 * tenant. Thread-safe.
 */
public final class SecretUsageReport {

  /** Records counted per response. */
  private static final int MAX_COUNTED_RECORDS = 100_000;
  /** Secrets scanned per response. */
  private static final int MAX_SECRETS = 5_000;
  /** Starts a cursor that repeats a page. */
  private static final String REPEAT = "\0";
  private static final Position NO_POSITION = new Position(0, 0);

  private final EventStore store;
  private final AuditTrail trail;
  private final AccessRules rules;
  private final KnownCallers callers;
  private final ValueSplitter values;
  private final MetadataReader metadata;
  private final ValueIndexCache valueIndexes;

  /** Splits the stored form of a version into its values. */
  @FunctionalInterface
  public interface ValueSplitter {
    /** Gives each string and number, at any depth, as UTF-8 text with its top-level key. */
    void forEach(byte[] stored, BiConsumer<String, byte[]> each);
  }

  public SecretUsageReport(AuditTrail trail, AccessRules rules, MetadataReader metadata, ValueSplitter values) {
    this.store = rules.store();
    this.trail = trail;
    this.rules = rules;
    this.callers = rules.callers();
    this.metadata = metadata;
    this.values = values;
    this.valueIndexes = new ValueIndexCache(store, values);
  }

  /** Finds who used what, or who knows values that they may no longer read. */
  public Result<SecretUsesAnswer> find(Call call, SecretUsesRequest request) throws Exception {
    if (!request.path().isEmpty()) {
      call.permissions().requireWithinScope(request.path());
    }
    return trail.run(call, (indexReader, view) -> {
      String after = request.after().startsWith(REPEAT) ? request.after().substring(1) : request.after();
      Query query = new Query(call, view, request.after(after), trail.visibleTenant(call, null), indexReader,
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
    private final AccessEvaluator access;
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

    Query(Call call, ReadView view, SecretUsesRequest request, @Nullable Integer tenant, IndexReader indexReader,
        boolean isFirst) {
      this.call = call;
      this.access = rules.evaluator(call, view);
      this.request = request;
      this.tenant = tenant;
      this.indexReader = indexReader;
      this.since = AuditTrail.nanos(request.since());
      this.until = AuditTrail.nanos(request.until());
      this.exports = new ExportedSecretFinder(store, indexReader, since, until);
      this.blockedUses = new BlockedUseFinder(indexReader, tenant, since, until, callers);
      this.secrets = new SecretLookup(store, metadata, request);
      this.exposure = new ValueExposureCheck(store, values, secrets);
      this.copies = new CopyExposure(store, secrets, exposure, new MoveFinder(store, indexReader, tenant),
          gaps -> new CopyFinder(store, valueIndexes.get(tenant, isFirst),
              new ComparisonRules(store, rules.authorizer(), access, call.principal()), secrets, gaps,
              request.path().isEmpty()),
          this::usesInRange);
    }

    SecretUsesAnswer findUses() throws Failure {
      if (request.asCurrent() != 0 && secrets.find(request.path()).flatMap(secrets::current).isEmpty()) {
        throw Failure.notFound("asCurrent must be a version of the secret that still has its values");
      }
      AuditFilter filter = new AuditFilter(tenant, request.actor(), request.path(), "", "", AuditFilter.DONE, "", "",
          "",
          since, until, 0, 0,
          request.login().isEmpty() ? null : loginsMatching(request.login()));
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
      } else if (request.followsCopies()) {
        if (request.asCurrent() == 0) {
          // Without this, a value that was moved away would look rotated.
          byPath.forEach((path, pathUses) -> copies.follow(path, pathUses, (_, _) -> true));
        }
        if (request.after().isEmpty()) {
          copies.traceBack(request.path(), use -> request.actor().isEmpty() || use.identity().equals(request.actor()));
        }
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
      if (uses.isEmpty() && !request.login().isEmpty() && request.after().isEmpty()) {
        UnknownIdentity.findGapForLogin(store, indexReader, tenant, request.login()).ifPresent(gaps::add);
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

    /** A suspension or an expiry can be undone, so neither counts as a loss of access. */
    private boolean mayRead(Principal caller, String path) {
      return access.decide(caller, AccessRequest.read(path)).isGranted();
    }

    /** Empty if the caller can no longer authenticate as it did. */
    private Optional<KnownCallers.RecordedCaller> callerOf(SecretUseSummary use) {
      String login = use.byPresenter() ? "" : use.newestRecord().access().login();
      return callersByLogin.computeIfAbsent(List.of(use.identity(), login), _ -> KnownIdentities.parseId(use.identity())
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

  /** Ignores case, as a block does. */
  static Predicate<String> loginsMatching(String pattern) {
    String lower = pattern.toLowerCase(Locale.ROOT);
    return login -> LoginPattern.selects(lower, login.toLowerCase(Locale.ROOT));
  }

  private static boolean isTenantExport(SecretUseSummary use) {
    return use.newestRecord().isExport() && use.newestRecord().access().version() == 0;
  }

  private static Set<Long> versions(Collection<SecretUseSummary> uses) {
    return uses.stream().map(use -> use.newestRecord().access().version()).collect(Collectors.toSet());
  }

  private Position position(ActivePolicy policy) {
    return new Position(store.state().position().clusterEpoch(), policy.sequence());
  }
}
