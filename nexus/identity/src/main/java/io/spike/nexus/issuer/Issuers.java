package io.spike.nexus.issuer;

import io.spike.api.BlockLoginRequest;
import io.spike.api.BlockLoginResponse;
import io.spike.api.ErrorCause;
import io.spike.api.Headers;
import io.spike.api.Issuer;
import io.spike.api.IssuerChange;
import io.spike.api.IssuerRole;
import io.spike.api.IssuerWarning;
import io.spike.api.LoginBlock;
import io.spike.api.Reason;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.Credential;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.Scope;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.log.RecordUpdater;
import io.spike.nexus.log.RecordUpdater.Cause;
import io.spike.nexus.log.RecordUpdater.Plan;
import io.spike.nexus.log.RefusedException;
import io.spike.nexus.tenant.OperatorLockout;
import io.spike.nexus.tenant.Tenants;
import io.spike.store.EventStore;
import io.spike.store.StoredIdBlocks;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.crypto.Crypto;
import io.spike.store.issuer.IssuerCommand;
import io.spike.store.issuer.IssuerHead;
import io.spike.store.log.LogPosition;
import io.spike.store.log.LogState;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Refusal;
import io.spike.store.tenant.Tenant;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes, reads, lists and deletes the external JWT issuers that are trusted for login. Thread-safe. */
public final class Issuers {

  private final EventStore store;
  private final Tenants tenants;
  private final LogReader reader;
  private final LogWriter writer;
  private final RecordUpdater updater;
  private final IssuerRegistry registry;
  private final AccountDirectory accounts;
  private final ProviderBlocks providerBlocks;
  private final LiftedBlocks liftedBlocks;
  private final IssuerSuccession succession;
  private final IssuerRules rules;
  private final Guard guard;
  private final InstantSource clock;

  /** Checks a write that may widen access against what this package does not know. */
  @FunctionalInterface
  public interface Guard {
    void requireAllowed(Call call, @Nullable Issuer old, Issuer next) throws Failure;
  }

  public Issuers(EventStore store, Tenants tenants, LogReader reader, LogWriter writer, IssuerRegistry registry,
      IssuerRules rules, Guard guard, InstantSource clock) {
    this.store = store;
    this.tenants = tenants;
    this.reader = reader;
    this.writer = writer;
    this.updater = new RecordUpdater(store, writer);
    this.registry = registry;
    this.accounts = new AccountDirectory(store, writer, registry);
    this.providerBlocks = new ProviderBlocks(store, registry);
    this.liftedBlocks = new LiftedBlocks(store, registry);
    this.succession = new IssuerSuccession(store, registry);
    this.rules = rules;
    this.guard = guard;
    this.clock = clock;
  }

  /**
   * Creates or replaces an issuer. A definition that changes nothing writes nothing, whatever {@code cas} is, so a retry
   * succeeds.
   *
   * @param cas the version that must be current, 0 for none
   * @param isComplete false to keep the {@link ExtendedSettings} that {@code sent} omits
   */
  public Result<Issuer> put(Call call, Issuer sent, OptionalLong cas, boolean isComplete) throws Exception {
    reader.catchUp(call.deadline());
    Issuer draft = validDraft(call, sent, findCurrent(call, sent), isComplete);
    return put(call, draft.tenant(), draft.name(), cas, draft.blockedSubjects(),
        old -> old == null
            ? new StoredIssuer(validDraft(call, sent, null, isComplete), Map.of())
            : old.with(validDraft(call, sent, old.definition(), isComplete)));
  }

  /** Null also without the tenant, so that an invalid definition is reported before a missing tenant. */
  private @Nullable Issuer findCurrent(Call call, Issuer sent) {
    return IssuerNames.isValidIssuerName(sent.name())
        ? registry.findReadable(tenantOf(call, sent.tenant()), sent.name(), GroupDirectory.LATEST)
            .map(TrustedIssuer::definition).orElse(null)
        : null;
  }

  private Issuer validDraft(Call call, Issuer sent, @Nullable Issuer old, boolean isComplete) throws Failure {
    Issuer decoded = SettingsInScopes.decode(sent, old);
    Issuer draft = inTenant(isComplete ? decoded : ExtendedSettings.keepStored(decoded, old),
        tenantOf(call, sent.tenant()));
    rules.validate(draft);
    if (draft.ignoreWarnAfter()) {
      requireLevel(FeatureLevel.DEFAULT_WARN_AFTER, "ignoring the claim warnafter needs");
    }
    return draft;
  }

  private void requireLevel(int level, String subject) throws Failure {
    if (store.state().requireCluster().featureLevel() < level) {
      throw Failure.notReady(Reason.UPGRADE_PENDING,
          subject + " feature level " + level + "; finish the upgrade first");
    }
  }

  /** Gives the valid definition to store, for the current one. */
  @FunctionalInterface
  private interface Draft {
    StoredIssuer replacing(@Nullable StoredIssuer old) throws Failure;
  }

  private Result<Issuer> put(Call call, String tenantName, String name, OptionalLong cas, List<String> blockedSubjects,
      Draft draft)
      throws Exception {
    int tenant = requireTenantWithKeys(tenantName);
    call.countAgainstRateLimit(Objects.requireNonNull(store.state().tenants().get(tenant)));
    Optional<TrustedIssuer> before = registry.find(tenantName, name);
    Result<Issuer> result = updater.update(Cause.request(call), () -> {
      IssuerHead head = store.issuers().head(tenant, name);
      Issuer old = head.exists() ? registry.loadFromEntry(head.lastSequence()).definition() : null;
      StoredIssuer stored = old == null ? null : withVaultFields(old);
      StoredIssuer next = draft.replacing(stored);
      Issuer requested = complete(call, next.definition(), old);
      if (old != null && requested.equals(old.with(old.roles(), 0)) && next.with(old).equals(stored)) {
        return Plan.unchanged(old);
      }
      long version = old == null ? 0 : old.version();
      if (cas.orElse(version) != version) {
        throw Failure.conflict(version);
      }
      requireAllowed(call, tenant, old, requested);
      requireNobodyLetIn(call, old, requested);
      requireFetchableKeys(old, requested);
      return planWrite(requested, call, tenant, head, old, next.with(requested));
    });
    for (String subject : blockedSubjects) {
      if (before.filter(issuer -> !issuer.ownBlocks().isBlocked(subject)).isPresent()
          && !accounts.otherSubjects(result.value(), subject).isEmpty()) {
        completeBlock(call, tenant, new BlockLoginRequest(tenantName, name, subject), true);
      }
    }
    return result.map(issuer -> ClientSecrets
        .redact(issuer.version() == 0 ? issuer.with(issuer.roles(), result.position().sequence()) : issuer));
  }

  /** Adds to a draft what the server keeps or supplies. */
  private Issuer complete(Call call, Issuer draft, @Nullable Issuer old) throws Exception {
    Issuer kept = BlockedLogins.keepStored(ClientSecrets.resolve(call, draft, old), old);
    if (old == null) {
      requireNoBlockHidden(draft);
      kept = BlockedLogins.with(kept, succession.blocksFor(draft));
    }
    BlockedLogins stored = new BlockedLogins(old == null ? List.of() : old.blocks());
    return withRoleIds(BlockedLogins.with(kept,
        draft.blockedSubjects().stream().filter(subject -> !stored.isBlocked(subject))
            .flatMap(subject -> accounts.otherSubjects(draft, subject).stream())
            .map(other -> new LoginBlock(other, null)).toList()),
        old);
  }

  /** With a system issuer named {@code person}, {@code person:NAME} is a login, so its block could not be lifted. */
  private void requireNoBlockHidden(Issuer created) throws Failure {
    if (created.tenant().isEmpty() && created.name().equals("person") && store.idBlocks().list(GroupDirectory.LATEST)
        .stream().anyMatch(block -> block.id().startsWith(StoredIdBlocks.personKey("")))) {
      throw Failure.badRequest("an issuer with this name would keep 'spike auth unblock person:NAME' from lifting the"
          + " blocks that 'spike auth blocked-ids' lists; choose another name");
    }
  }

  /** Changes an issuer's definition. */
  @FunctionalInterface
  public interface Change {
    StoredIssuer applyTo(StoredIssuer current) throws Failure;
  }

  /** Changes an existing issuer, and starts again if another writer was faster. */
  public Result<Issuer> update(Call call, String tenant, String name, Change change) throws Exception {
    Issuer existing = get(call, tenant, name).value();
    reader.catchUp(call.deadline());
    return put(call, existing.tenant(), name, OptionalLong.empty(), List.of(), old -> {
      if (old == null) {
        throw issuerNotFound();
      }
      StoredIssuer changed = change.applyTo(old.with(ClientSecrets.redact(old.definition())));
      Issuer draft = inTenant(changed.definition(), existing.tenant());
      rules.validate(draft);
      return changed.with(draft);
    });
  }

  /**
  * Blocks a login with the other subjects of its account, or unblocks only that login, because an address can have had
  * several owners. Writes nothing if it is already in that state.
  */
  public Result<BlockLoginResponse> setBlocked(Call call, BlockLoginRequest login, boolean isBlocked) throws Exception {
    // Otherwise a pilot who names a system issuer's login would block that of its own issuer of the same name.
    if (!tenantOf(call, login.tenant()).equals(login.tenant())) {
      throw call.permissions().explainedDenial(
          "a pilot can block only the logins of its tenant's issuers; write tenants/TENANT/ISSUER:SUBJECT");
    }
    reader.catchUp(call.deadline());
    int tenant = requireTenantWithKeys(login.tenant());
    call.countAgainstRateLimit(Objects.requireNonNull(store.state().tenants().get(tenant)));
    updater.update(Cause.request(call), () -> planBlock(call, tenant, login, isBlocked, true));
    return completeBlock(call, tenant, login, isBlocked);
  }

  /**
   * The account may have logged in under a new subject just before the block's entry. An unblock is not repeated, which
   * would undo a block that has followed it.
   */
  private Result<BlockLoginResponse> completeBlock(Call call, int tenant, BlockLoginRequest login, boolean isBlocked)
      throws Exception {
    Result<Optional<BlockLoginResponse>> result;
    do {
      result = updater.update(Cause.sideEffect(call), () -> planBlock(call, tenant, login, isBlocked, isBlocked));
    } while (result.value().isEmpty());
    return result.map(Optional::orElseThrow);
  }

  /** Has a response only if there is nothing left to write. */
  private Plan<Optional<BlockLoginResponse>> planBlock(Call call, int tenant, BlockLoginRequest login,
      boolean isBlocked, boolean mayWrite) throws Exception {
    IssuerHead head = store.issuers().head(tenant, login.issuer());
    if (!head.exists()) {
      throw isBlocked || head.lastSequence() == 0
          ? issuerNotFound()
          : Failure.notFound("this issuer is deleted, but its blocks stay; unblock the login at another issuer of its"
              + " provider and tenant, or create it again first");
    }
    TrustedIssuer current = registry.loadFromEntry(head.lastSequence());
    Optional<String> elsewhere = isBlocked
        ? providerBlocks.describeExemptions(current.definition(), login.subject())
        : providerBlocks.describeOtherBlocks(new IssuerScopedName(login.tenant(), login.issuer(), login.subject()),
            call.principal().scope().isPresent());
    if (!isBlocked && !current.isRevoked(login.subject(), Instant.EPOCH)) {
      throw Failure
          .notFound(elsewhere.orElse("this login was never blocked; 'spike auth issuer get' lists the blocked ones"));
    }
    if (isBlocked && !current.canHaveSubject(login.subject())) {
      throw Failure.badRequest("an AppRole login is ISSUER:ROLE, and the issuer has no such role; to end one secret"
          + " ID, run 'spike auth secret-id revoke'");
    }
    if (isBlocked && current.isProject(login.subject())) {
      requireLevel(FeatureLevel.LASTING_BLOCKS, "blocking a project, rather than its SPIFFE ID, needs");
    }
    Optional<String> wider = CiService.namesOf(login.subject()).stream().skip(1).filter(current.ownBlocks()::isBlocked)
        .reduce((_, last) -> last);
    if (!isBlocked && wider.isPresent()) {
      throw Failure.badRequest("the block of " + wider.get() + " covers this job; unblock that instead");
    }
    Issuer old = current.definition();
    List<String> others = accounts.otherSubjects(old, login.subject());
    List<LoginBlock> changes = Stream.concat(Stream.of(login.subject()), isBlocked ? others.stream() : Stream.empty())
        .filter(subject -> current.isBlocked(subject) != isBlocked)
        .map(subject -> new LoginBlock(subject, isBlocked ? null : clock.instant())).toList();
    if (changes.isEmpty() || !mayWrite) {
      Optional<String> evasion = isBlocked ? accounts.warningAbout(old, List.of(login.subject())) : Optional.empty();
      return Plan.unchanged(Optional.of(new BlockLoginResponse(others.stream().filter(current::isBlocked).toList(),
          Stream.concat(evasion.stream(), elsewhere.stream()).toList(), "", null)));
    }
    Issuer requested = BlockedLogins.with(old.with(old.roles(), 0), changes);
    if (!isBlocked) {
      requireAllowed(call, tenant, old, requested);
    }
    return planWrite(Optional.empty(), call, tenant, head, old, withVaultFields(old).with(requested));
  }

  /** The issuer that {@link #put} would return, with the old version, and the changes to review. */
  public record DryRun(Issuer issuer, List<IssuerChange> changes) {}

  /** Fetches nothing, because an auditor may call it. */
  public Result<DryRun> dryRunPut(Call call, Issuer sent, OptionalLong cas, boolean isComplete) throws Exception {
    if (call.mode().asOf() != null) {
      throw Failure.badRequest("a dry run supports only the current state; run it without " + Headers.AS_OF);
    }
    return reader.read(call, _ -> {
      Issuer old = findCurrent(call, sent);
      Issuer draft = validDraft(call, sent, old, isComplete);
      int tenant = requireTenantWithKeys(draft.tenant());
      long version = old == null ? 0 : old.version();
      Issuer requested = complete(call, draft, old);
      requested = requested.with(requested.roles(), version);
      if (!requested.equals(old)) {
        if (cas.orElse(version) != version) {
          throw Failure.conflict(version);
        }
        requireAllowed(call, tenant, old, requested);
        requireNobodyLetIn(call, old, requested);
        if (!IssuerNarrowing.onlyRevokes(old, requested)) {
          requireOpenToCaller(call, store.state(), tenant);
        }
      }
      return new DryRun(ClientSecrets.redact(requested),
          Stream.concat(IssuerNarrowing.changes(old, requested).stream(),
              liftedBlocks.changes(old, requested).stream()).toList());
    });
  }

  /** The issuers of an unsealed tenant, without client secrets. The caller authorizes the read. */
  public List<Issuer> definitions(int tenant) {
    return registry.list(tenant).stream().map(ClientSecrets::redact).toList();
  }

  /** For an issuer that the caller has just read. */
  public StoredIssuer withVaultFields(Issuer issuer) {
    return StoredIssuer.read(store, issuer.version()).with(issuer);
  }

  /** Whether the caller is a pilot who can block its logins, but can neither unblock them nor change its settings. */
  public boolean needsSuperuser(Call call, Issuer issuer) {
    return call.principal().scope().isPresent() && issuer.roles().stream().anyMatch(rules::isPrivileged);
  }

  /** The warnings about an issuer that the caller has just read or written. */
  public List<IssuerWarning> warnings(Issuer issuer) {
    return Stream.of(IssuerWarnings.ofRoles(issuer, rules.trustRoots()), IssuerWarnings.ofProvider(issuer, registry),
        new ImportWarnings(issuer).find(),
        accounts.warningAbout(issuer, issuer.blockedSubjects()).stream()
            .map(text -> new IssuerWarning(issuer.name(), IssuerWarning.BLOCK_WITHOUT_ACCOUNT, text)).toList())
        .flatMap(List::stream).toList();
  }

  /** Whether a stored role can give a login this ID; false while its tenant is sealed. */
  public boolean canYield(Issuer issuer, IssuerRole role, SpiffeId id) {
    try {
      return registry.find(issuer.tenant(), issuer.name()).filter(trusted -> trusted.canYield(role, id)).isPresent();
    } catch (TenantClosedException _) {
      return false;
    }
  }

  /** The issuers whose blocks the upgrade will extend to this one. The caller authorizes the read. */
  public List<String> sourcesOfPendingBlocks(Issuer target) {
    return providerBlocks.sourcesOfPendingBlocks(target).stream().map(Issuer::name).toList();
  }

  /** The names of the system issuers whose blocks hold at a tenant's issuers. The caller authorizes the read. */
  public List<String> systemIssuersBlockingIn(String tenant) {
    return registry.listReadable(tenant, GroupDirectory.LATEST).stream()
        .flatMap(issuer -> issuer.inheritedBlocks().stream()).filter(InheritedBlocks::blocksAnyone)
        .map(each -> each.source().definition()).filter(source -> source.tenant().isEmpty()).map(Issuer::name)
        .distinct().sorted().toList();
  }

  private void requireAllowed(Call call, int tenant, @Nullable Issuer old, Issuer requested) throws Exception {
    IssuerRules.requireOutsidersExcluded(old, requested);
    if (old == null && store.issuers().definitionSequences(tenant).size() >= IssuerRules.MAX_ISSUERS) {
      throw Failure.badRequest("a tenant is limited to " + IssuerRules.MAX_ISSUERS + " issuers; delete one first");
    }
    Optional<String> reason = call.principal().scope()
        .flatMap(_ -> rules.superuserOnlyReason(old, requested, registry.systemIssuers()));
    if (reason.isPresent()) {
      throw call.permissions().explainedDenial(reason.get());
    }
  }

  /** Neither past a block, nor to someone else's grant. */
  private void requireNobodyLetIn(Call call, @Nullable Issuer old, Issuer requested) throws Failure {
    if (!IssuerNarrowing.onlyRevokes(old, requested)) {
      liftedBlocks.requireInheritanceKept(requested);
      guard.requireAllowed(call, old, requested);
    }
  }

  private static void requireOpenToCaller(Call call, LogState view, int tenant) throws Failure {
    if (call.principal().scope().isEmpty() && OperatorLockout.isClosedToOperators(view, tenant)) {
      throw Failure.badRequest(OperatorLockout.ISSUER_WRITE_DENIED).because(ErrorCause.ISSUER_OF_CLOSED_TENANT);
    }
  }

  private static void requireFetchableKeys(@Nullable Issuer old, Issuer requested) throws Failure {
    Optional<KeyLocation> location = KeyLocation.of(requested);
    if (location.isPresent() && (old == null || !location.equals(KeyLocation.of(old)))) {
      try {
        var _ = location.get().fetch();
      } catch (IOException e) {
        throw Failure.badRequest("cannot fetch the issuer's keys: " + e.getMessage());
      }
    }
  }

  private <R> Plan<R> planWrite(R result, Call call, int tenant, IssuerHead head, @Nullable Issuer old,
      StoredIssuer requested) {
    boolean onlyRevokes = IssuerNarrowing.onlyRevokes(old, requested.definition());
    Mutation mutation = store.issuers().replace(requested.definition().name(), head,
        new StoredIssuer(requested.definition(), requested.vaultRoles(),
            succession.predecessorsOf(head, requested.definition())).encode());
    return new Plan<>(result, List.of(mutation), view -> {
      Caller caller = call.permissions().authorize(view);
      if (!onlyRevokes) {
        requireOpenToCaller(call, view, tenant);
      }
      return new LogWriter.Authorized(tenant, caller, onlyRevokes);
    });
  }

  /** A role keeps its ID, and so its tokens, only while it accepts the same JWTs and yields the same identities. */
  static Issuer withRoleIds(Issuer sent, @Nullable Issuer old) throws Failure {
    Issuer draft = sent.isAppRole() ? AppRoleRules.withRoleIds(sent, old) : sent;
    List<IssuerRole> reusableRoles = old != null && old.issuer().equals(draft.issuer())
        && (draft.allowMissingIss() || !old.allowMissingIss())
        && IssuerNames.subjectClaimName(old).equals(IssuerNames.subjectClaimName(draft))
        && Set.copyOf(draft.audiences()).containsAll(old.audiences()) && old.boundClaims().equals(draft.boundClaims())
            ? old.roles()
            : List.of();
    return draft.with(draft.roles().stream().sorted(Comparator.comparing(IssuerRole::name))
        .map(role -> role.withId(reusableRoles.stream()
            .filter(previous -> previous.name().equals(role.name()) && previous.spiffeId().equals(role.spiffeId())
                && previous.boundClaims().equals(role.boundClaims())
                && previous.groupsClaim().equals(role.groupsClaim())
                && Set.copyOf(previous.groupsFilter()).equals(Set.copyOf(role.groupsFilter())))
            .map(IssuerRole::id).findFirst().orElseGet(Issuers::newRoleId)))
        .toList(), 0);
  }

  /** Random, so that no ID repeats after a deletion or a restore; 53 bits, so that every JSON parser keeps it. */
  static long newRoleId() {
    return (ByteBuffer.wrap(Crypto.random(Long.BYTES)).getLong() >>> 11) | 1;
  }

  public Result<Issuer> get(Call call, String tenant, String name) throws Exception {
    String owner = tenantOf(call, tenant);
    return reader.read(call, view -> {
      long sequence = store.issuers().definitionSequence(requireTenantWithKeys(owner), name,
          view.position().sequence());
      if (sequence == 0) {
        throw issuerNotFound();
      }
      return ClientSecrets.redact(registry.loadFromEntry(sequence).definition());
    });
  }

  public Result<List<Issuer>> list(Call call, String tenant) throws Exception {
    return reader.read(call,
        _ -> registry.list(requireTenantWithKeys(tenantOf(call, tenant))).stream().map(ClientSecrets::redact).toList());
  }

  /**
   * The issuers, by name, through which logins work in a Vault namespace: those that the caller may list, and the one through which it
   * logged in.
   */
  public SortedMap<String, Issuer> visibleIssuers(Call call, String namespace) throws Exception {
    reader.catchUp(call.deadline());
    SortedMap<String, Issuer> visible = new TreeMap<>();
    for (String tenant : List.of(namespace, "")) {
      // A tenant's administrator is authorized for the system tenant's path too, which then means its own tenant.
      if (tenantOf(call, tenant).equals(tenant) && store.tenants().number(tenant).isPresent()
          && call.permissions().allowsIgnoringTenantState(Operation.ISSUER_LIST, IssuerNames.resource(tenant, ""),
              store.state())) {
        registry.list(requireTenantWithKeys(tenant))
            .forEach(issuer -> visible.putIfAbsent(issuer.name(), ClientSecrets.redact(issuer)));
      }
    }
    Credential callerCredential = call.principal().credential();
    if (callerCredential.login() != null
        && (callerCredential.tenant().isEmpty() || callerCredential.tenant().equals(namespace))) {
      registry.find(callerCredential.tenant(), callerCredential.login().issuer()).map(TrustedIssuer::definition)
          .ifPresent(issuer -> visible.putIfAbsent(issuer.name(), ClientSecrets.redact(issuer)));
    }
    return visible;
  }

  public LogPosition delete(Call call, String tenant, String name) throws Exception {
    reader.catchUp(call.deadline());
    int number = requireTenantWithKeys(tenantOf(call, tenant));
    Optional<TrustedIssuer> deleted = registry.find(tenantOf(call, tenant), name);
    if (deleted.isPresent()) {
      if (!deleted.get().definition().blockedSubjects().isEmpty()
          && store.state().requireCluster().featureLevel() < FeatureLevel.LASTING_BLOCKS) {
        throw Failure
            .badRequest("below feature level " + FeatureLevel.LASTING_BLOCKS + ", deleting this issuer would lift"
                + " its blocks; delete its roles until the upgrade is finished, or run 'spike auth unblock' first");
      }
      copyInheritedBlocks(call, number, deleted.get().definition());
    }
    try {
      Outcome.Accepted accepted = writer.write(call, call.requestId(),
          List.of(Mutation.of(name, new IssuerCommand.DeleteIssuer())),
          view -> new LogWriter.Authorized(number, call.permissions().authorize(view), true));
      return new LogPosition(accepted.clusterEpoch(), accepted.sequence());
    } catch (RefusedException e) {
      throw e.refusal() instanceof Refusal.VersionConflict ? issuerNotFound() : e;
    }
  }

  /** So that the blocks stay listed, and can be lifted. Other tenants get no copy, because they would learn the addresses. */
  private void copyInheritedBlocks(Call call, int tenant, Issuer source) throws Exception {
    for (InheritedBlocks inherited : providerBlocks.inheritedIn(source.tenant(), source).toList()) {
      updater.update(Cause.sideEffect(call), () -> {
        IssuerHead head = store.issuers().head(tenant, inherited.target().name());
        if (!head.exists()) {
          return Plan.unchanged(false);
        }
        TrustedIssuer target = registry.loadWithInheritedBlocks(tenant, head.lastSequence(), GroupDirectory.LATEST);
        List<LoginBlock> added = providerBlocks.blocksToCopy(source, target);
        Issuer old = target.definition();
        return added.isEmpty()
            ? Plan.unchanged(false)
            : planWrite(true, call, tenant, head, old,
                withVaultFields(old).with(BlockedLogins.with(old.with(old.roles(), 0), added)));
      });
    }
  }

  int requireTenantWithKeys(String name) throws Failure, TenantClosedException {
    int number = tenants.requireNumber(name);
    Tenant tenant = store.state().tenants().get(number);
    if (tenant != null) {
      TenantClosedException.requireKeys(tenant.state());
    }
    return number;
  }

  /** A tenant's administrator or auditor need not name the tenant, and was not authorized for another one. */
  private static String tenantOf(Call call, String named) {
    return call.principal().scope().map(Scope::tenant).orElse(named);
  }

  private static Issuer inTenant(Issuer issuer, String tenant) {
    return issuer.toBuilder().tenant(tenant).version(0).build();
  }

  private static Failure issuerNotFound() {
    return Failure.notFound("there is no such issuer");
  }
}
