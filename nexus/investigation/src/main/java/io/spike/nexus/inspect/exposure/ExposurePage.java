package io.spike.nexus.inspect.exposure;

import io.spike.api.AuditGap;
import io.spike.api.Position;
import io.spike.api.SecretUse;
import io.spike.api.SecretUse.State;
import io.spike.api.SecretUsesAnswer;
import io.spike.api.SecretUsesRequest;
import io.spike.api.access.LoginPattern;
import io.spike.nexus.access.Principal;
import io.spike.nexus.call.Failure;
import io.spike.nexus.inspect.access.AccessEvaluator;
import io.spike.nexus.inspect.access.AccessRequest;
import io.spike.nexus.inspect.access.AccessRules;
import io.spike.nexus.inspect.access.AllowingPolicyFinder;
import io.spike.nexus.inspect.access.KnownIdentities;
import io.spike.nexus.inspect.exposure.SecretLookup.VersionAt;
import io.spike.nexus.inspect.query.ActorFilter;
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
import io.spike.store.policy.Permission;
import io.spike.store.policy.ReservedPaths;
import io.spike.store.tenant.TenantPath;
import io.spike.store.transit.TransitAction;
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
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the exposure reports share while they compute one page: finding uses, and describing them. Not thread-safe. */
final class ExposurePage {

  /** Records counted per response. */
  private static final int MAX_COUNTED_RECORDS = 100_000;
  /** Per path. */
  private static final int MAX_PREFETCHED_USES = 4;
  private static final Position NO_POSITION = new Position(0, 0);

  /** The services that outlive a page. */
  record Sources(AuditTrail trail, AccessRules rules, MetadataReader metadata, ValueSplitter values,
      ValueIndexCache valueIndexes) {}

  /** @param next the cursor of the next page; empty if there is none */
  record Uses(Map<String, List<SecretUseSummary>> byPath, List<SecretUse> rows, String next) {}

  final SecretUsesRequest request;
  /** The successful requests of the requested period that the caller may see. */
  final AuditFilter range;
  final ExportedSecretFinder exports;
  final CopyExposure copies;
  final OtherExposures others = new OtherExposures();

  private final ActorFilter actor;
  private final EventStore store;
  private final AuditTrail trail;
  private final KnownCallers callers;
  private final Principal viewer;
  private final AccessEvaluator access;
  private final AccessEvaluator possibleAccess;
  private final @Nullable Integer tenant;
  private final IndexReader indexReader;
  private boolean hasCutReads;
  private final ValueExposureCheck exposure;
  private final SecretLookup secrets;
  private final AllowingPolicyFinder policyFinder;
  private final Map<List<String>, Optional<KnownCallers.RecordedCaller>> callersByLogin = new HashMap<>();
  private Map<String, List<SecretUseSummary>> prefetchedUses = Map.of();

  ExposurePage(Sources sources, Principal viewer, @Nullable Integer tenant, ReadView view, SecretUsesRequest request,
      IndexReader indexReader, boolean isFirst) throws Failure {
    this.actor = ActorFilter.of(request.actor(), sources.rules.callers(), viewer, view, indexReader);
    this.store = sources.rules.store();
    this.trail = sources.trail;
    this.callers = sources.rules.callers();
    this.viewer = viewer;
    this.request = request;
    this.indexReader = indexReader;
    this.tenant = tenant;
    this.access = sources.rules.evaluator(view);
    this.possibleAccess = access.countingOnDemand();
    this.range = AuditFilter.SUCCESSFUL.inTenant(tenant).since(AuditTrail.nanos(request.since()))
        .until(AuditTrail.nanos(request.until()));
    this.exports = new ExportedSecretFinder(store, indexReader, range.since(), range.until());
    this.policyFinder = new AllowingPolicyFinder(store);
    ValueComparison comparison = new ValueComparison(sources, viewer, access, ComparisonOptions.of(request),
        new MoveFinder(store, indexReader, tenant), () -> sources.valueIndexes.get(tenant, isFirst), this::usesInRange);
    this.secrets = comparison.secrets;
    this.exposure = comparison.exposure;
    this.copies = new CopyExposure(store, comparison, this::wouldList);
  }

  /** The page's uses that match the request's path, actor and login, together with {@code exported}. */
  Uses findRequestedUses(Collection<SecretUseSummary> exported) throws Failure {
    if (request.asCurrent() != 0 && secrets.find(request.path()).flatMap(secrets::current).isEmpty()) {
      throw Failure.notFound("asCurrent must be a version of the secret that still has its values");
    }
    IndexReader.Uses uses = indexReader.uses(requestedRecords(), trail.decodeCursor(request.after()),
        MAX_COUNTED_RECORDS, others);
    Map<String, List<SecretUseSummary>> byPath = Stream.concat(uses.uses().stream(), exported.stream())
        .filter(use -> tenant == null || use.newestRecord().tenant() == tenant)
        .filter(this::isByRequestedActor)
        .collect(Collectors.groupingBy(use -> use.newestRecord().access().path()));
    hasCutReads = byPath.values().stream().flatMap(List::stream).anyMatch(
        use -> use.newestRecord().isRead() && use.keptUntil() == 0
            && range.cuts(use.firstTime(), use.newestRecord().position().time()));
    List<SecretUse> all = new ArrayList<>();
    byPath.forEach((path, pathUses) -> all.addAll(describeUsesOfPath(path, pathUses)));
    return new Uses(byPath, all, trail.encodeCursor(uses.next()));
  }

  /** Selects every outcome, because a batch with an error status can have returned plaintext. */
  private AuditFilter requestedRecords() {
    return actor.applyTo(range).withOutcome("").onPath(request.path())
        .byLogin(request.login().isEmpty() ? null : loginsMatching(request.login()));
  }

  /**
   * Like {@link #requestedRecords}, for a key's path. The records of the cipher have the same path in every tenant, so a
   * tenant's name in the requested path selects that tenant's records. Empty if the viewer can see no such tenant.
   */
  Optional<AuditFilter> requestedKeyRecords() {
    Optional<TenantPath> cipher = TenantPath.find(request.path())
        .filter(path -> !path.tenant().isEmpty() && path.path().equals(ReservedPaths.CIPHER));
    if (cipher.isEmpty()) {
      return Optional.of(requestedRecords());
    }
    return store.tenants().number(cipher.get().tenant()).filter(number -> tenant == null || tenant.equals(number))
        .map(number -> requestedRecords().inTenant(number).onPath(ReservedPaths.CIPHER));
  }

  /** Whether the requested path has no key and never had a secret. A tenant without its keys has a gap of its own. */
  boolean isPathUnknown() {
    TenantPath at = TenantPath.find(request.path()).orElse(null);
    Integer owner = at == null ? null : store.tenants().number(at.tenant()).orElse(null);
    if (at == null || owner == null) {
      return true;
    }
    return store.keys().isTenantLoaded(owner) && secrets.find(request.path()).isEmpty()
        && indexReader.usesOf(request.path()).isEmpty() && !at.path().equals(ReservedPaths.CIPHER)
        && TransitAction.ofPath(at.path()).flatMap(action -> action.keyOf(at.path()))
            .filter(key -> store.transitKeys().names(owner).contains(key)).isEmpty();
  }

  boolean isByRequestedActor(SecretUseSummary use) {
    return actor.selects(use.identity(), use.newestRecord().access().login());
  }

  /** Adds the copies that were followed, and their gaps. */
  SecretUsesAnswer toResponse(List<SecretUse> direct, String next, List<AuditGap> directGaps) {
    List<SecretUse> uses = Stream.concat(direct.stream(), copies.rows().stream().map(this::describeCopy)).toList();
    List<AuditGap> gaps = new ArrayList<>(actor.withGaps(directGaps));
    gaps.addAll(copies.gaps());
    if (uses.isEmpty() && !request.actor().isEmpty() && request.after().isEmpty()) {
      UnknownIdentity.findGap(store, indexReader, tenant, actor, request.actor()).ifPresent(gaps::add);
    }
    if (uses.isEmpty() && !request.login().isEmpty() && request.after().isEmpty()) {
      UnknownIdentity.findGapForLogin(store, indexReader, tenant, request.login()).ifPresent(gaps::add);
    }
    return new SecretUsesAnswer(uses, next, null, gaps, request.login(), request.followsCopies(),
        copies.settingMatches(uses))
        .with(uses, next, gaps, List.of(), hasCutReads ? List.of(AuditTrail.CUT_COUNT_NOTE) : List.of());
  }

  /** Unlike the reports' own conditions, it adds no gap: a match on a setting must not make a result incomplete. */
  private boolean wouldList(SecretUseSummary use, String path) {
    if (!request.path().isEmpty()) {
      return use.newestRecord().isRead() || use.newestRecord().isExport();
    }
    return !request.actor().isEmpty() || !request.login().isEmpty()
        || callerOf(use).filter(caller -> mayRead(caller.principal(), path)).isEmpty();
  }

  /** Reads ahead for {@link #usesInRange}. */
  void prefetchUses(List<String> paths) {
    prefetchedUses = indexReader.usesOf(paths, MAX_PREFETCHED_USES);
  }

  List<SecretUseSummary> usesInRange(String path) {
    List<SecretUseSummary> prefetched = prefetchedUses.get(path);
    List<SecretUseSummary> uses = new ArrayList<>(prefetched != null ? prefetched : indexReader.usesOf(path));
    uses.removeIf(use -> use.newestRecord().position().time() < range.since()
        || (range.until() != 0 && use.firstTime() >= range.until()));
    uses.addAll(exports.of(path, _ -> true));
    return uses;
  }

  /** A suspension or an expiry can be undone, so neither counts as a loss of access. */
  boolean mayRead(Principal caller, String path) {
    return possibleAccess.isGranted(caller, AccessRequest.read(path));
  }

  /** Empty if the caller can no longer authenticate as it did. */
  Optional<KnownCallers.RecordedCaller> callerOf(SecretUseSummary use) {
    String login = loginOf(use);
    return callersByLogin.computeIfAbsent(List.of(use.identity(), login), _ -> KnownIdentities.parseId(use.identity())
        .map(id -> callers.ofRecord(id, login, store.state().sequence()))
        .filter(KnownCallers.RecordedCaller::canAuthenticate));
  }

  List<AuditGap> gaps() {
    // A copy's source can be in any tenant, but a path without a secret, such as a key's, has no copies.
    String path = request.followsCopies() && (request.path().isEmpty() || secrets.find(request.path()).isPresent())
        ? ""
        : request.path();
    return trail.gapsInUses(range.onPath(path).withOperation("secret"), indexReader);
  }

  List<SecretUse> describeUsesOfPath(String path, List<SecretUseSummary> uses) {
    if (uses.isEmpty()) {
      return List.of();
    }
    Map<Long, ValueExposureCheck.VersionExposure> versions = exposure.checkVersions(path, versions(uses));
    return uses.stream().map(use -> describeUse(use, isTenantExport(use)
        ? new ValueExposureCheck.VersionExposure(worstExportedState(path, use.identity()), null)
        : Objects.requireNonNull(versions.get(use.newestRecord().access().version())), null)).toList();
  }

  /** The worst state among all versions that an actor exported from the tenant at {@code pathPrefix}. */
  private State worstExportedState(String pathPrefix, String exporter) {
    Set<State> states = EnumSet.of(State.GONE);
    store.secrets().hasMatchingPath(pathPrefix, path -> {
      exposure.checkVersions(path, versions(exports.of(path, exporter::equals))).values()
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
    if (exposed.sharesOnlySettings()) {
      copies.countSetting(use, path);
    }
    SecretUse.Carried reusedValues = exposed.carried();
    // Key names are part of a secret's content, which auditors do not get.
    if (reusedValues != null && !access.isGranted(viewer, AccessRequest.read(path))) {
      reusedValues = new SecretUse.Carried(reusedValues.version(), reusedValues.keyCount(), List.of(),
          reusedValues.assumed());
    }
    return new SecretUse(path, use.identity(), exported || use.newestRecord().isRead(), exported,
        copy == null ? newest.version() : copy.number(), use.count(), Clocks.instant(use.firstTime()),
        Clocks.instant(use.newestRecord().position().time()),
        newest.policy(),
        policyFinder.findPolicy(use.newestRecord()).map(this::position).orElse(NO_POSITION),
        exposed.state(),
        callerOf(use).filter(caller -> mayRead(caller.principal(),
            isTenantExport(use) ? TenantRestore.representativePath(path) : path)).isPresent(),
        reusedValues, use.tokenOwner(), copy == null ? null : new SecretUse.Source(newest.path(), newest.version()), "",
        loginOf(use), Clocks.instantOrNull(use.keptUntil()));
  }

  /** The state is always current, because no change in the cluster takes a plaintext back. */
  SecretUse describeKeyUse(SecretUseSummary use) {
    AccessRecord newest = use.newestRecord().access();
    AccessRequest repeated = new AccessRequest(Objects.requireNonNull(Exposure.operationOf(use.newestRecord())),
        newest.path(), Permission.EXECUTE);
    return new SecretUse(newest.path(), use.identity(), true, false, 0, use.count(), Clocks.instant(use.firstTime()),
        Clocks.instant(use.newestRecord().position().time()), newest.policy(),
        policyFinder.findPolicy(use.newestRecord()).map(this::position).orElse(NO_POSITION), State.CURRENT,
        callerOf(use).filter(caller -> possibleAccess.isGranted(caller.principal(), repeated)).isPresent(), null,
        use.tokenOwner(), null, "", loginOf(use), null);
  }

  private static String loginOf(SecretUseSummary use) {
    return use.byPresenter() ? "" : use.newestRecord().access().login();
  }

  /** Ignores case, as a block does. */
  static Predicate<String> loginsMatching(String pattern) {
    String lower = pattern.toLowerCase(Locale.ROOT);
    return login -> LoginPattern.selects(lower, login.toLowerCase(Locale.ROOT));
  }

  static boolean isTenantExport(SecretUseSummary use) {
    return use.newestRecord().isExport() && use.newestRecord().access().version() == 0;
  }

  private static Set<Long> versions(Collection<SecretUseSummary> uses) {
    return uses.stream().map(use -> use.newestRecord().access().version()).collect(Collectors.toSet());
  }

  private Position position(ActivePolicy policy) {
    return new Position(store.state().position().clusterEpoch(), policy.sequence());
  }
}
