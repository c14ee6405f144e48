package io.spike.nexus.token;

import io.spike.api.RevokeTokensResponse;
import io.spike.identity.Roles;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.access.Principal;
import io.spike.nexus.access.Scope;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.issuer.AccountDirectory;
import io.spike.nexus.issuer.IssuerNames;
import io.spike.nexus.issuer.IssuerRegistry;
import io.spike.nexus.issuer.TrustedIssuer;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.log.RecordUpdater;
import io.spike.nexus.log.RecordUpdater.Cause;
import io.spike.nexus.log.RecordUpdater.Plan;
import io.spike.nexus.tenant.Tenants;
import io.spike.store.EventStore;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.metadata.EntryLifetime;
import io.spike.store.metadata.RecordKind;
import io.spike.store.metadata.TokenCutoff;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantPath;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Revokes all tokens of an identity by giving it a new {@link TokenCutoff}. Thread-safe. */
public final class TokenRevocations {

  /** A token that cannot be renewed lasts at most half as long. The rest is for a node whose clock was ahead when it issued one. */
  private static final long ID_CUTOFF_NANOS = Tokens.MAX_TTL.multipliedBy(2).toNanos();
  /** They must fit into one proposal. Only an address that several accounts have used can have over 100. */
  private static final int MAX_OTHER_SUBJECTS = 999;

  private final EventStore store;
  private final LogReader reader;
  private final RecordUpdater updater;
  private final IssuerRegistry issuers;
  private final AccountDirectory accounts;
  private final Roles trustRoots;
  private final InstantSource clock;
  private final PilotRevocationLimiter limiter;

  public TokenRevocations(EventStore store, LogReader reader, LogWriter writer, IssuerRegistry issuers,
      Roles trustRoots, InstantSource clock) {
    this.store = store;
    this.reader = reader;
    this.updater = new RecordUpdater(store, writer);
    this.issuers = issuers;
    this.accounts = new AccountDirectory(store, writer, issuers);
    this.trustRoots = trustRoots;
    this.clock = clock;
    this.limiter = new PilotRevocationLimiter(clock);
  }

  /** The path under which the revocation is authorized and audited. It names the ID's tenant, whose auditors then see it. */
  public String resource(SpiffeId id) {
    return IssuerNames.resource(tenantOf(id), "token/" + id.trustDomain() + id.path());
  }

  /** Empty for an ID with a built-in role, even if its trust root looks like a tenant's. */
  String tenantOf(SpiffeId id) {
    Principal holder = Principal.of(trustRoots, id);
    return holder.roles().isEmpty() && TenantPath.NAME.matcher(holder.tenant()).matches() ? holder.tenant() : "";
  }

  /** Revokes the tokens of this ID, whether an SVID or a login obtained them. */
  public Result<RevokeTokensResponse> revoke(Call call, SpiffeId id) throws Exception {
    String tenant = tenantOf(id);
    prepare(call, tenant, "a pilot can revoke only the tokens of its tenant's SPIFFE IDs");
    if (call.principal().scope().isPresent()) {
      limiter.acquire(countRequest(call, tenant).number());
    }
    List<String> warnings = warningAboutOldNodes("that issuers gave this ID");
    return advance(call, () -> List.of(StoredCutoff.read(store, id)),
        new EntryLifetime(Clocks.nanos(clock) + ID_CUTOFF_NANOS, ID_CUTOFF_NANOS))
        .map(time -> new RevokeTokensResponse(time, List.of(), warnings, null, null, warnings.isEmpty()));
  }

  private List<String> warningAboutOldNodes(String tokens) {
    return store.state().requireCluster().featureLevel() >= FeatureLevel.LASTING_BLOCKS
        ? List.of()
        : List.of("nodes that are not upgraded yet still accept the tokens " + tokens + "; name each login too");
  }

  /** Revokes the tokens of this login, and those from under the other subjects that its account has used. */
  public Result<RevokeTokensResponse> revoke(Call call, IssuerScopedName login, boolean refusesEarlierJwts)
      throws Exception {
    prepare(call, login.tenant(),
        "a pilot can revoke only the tokens of its tenant's issuers; write tenants/TENANT/ISSUER:SUBJECT");
    countRequest(call, login.tenant());
    TrustedIssuer issuer = issuers.find(login.tenant(), login.issuer())
        .orElseThrow(() -> Failure.notFound("there is no such issuer; see 'spike auth issuer list', and write a"
            + " tenant's login as tenants/TENANT/ISSUER:SUBJECT"));
    if (!issuer.canHaveSubject(login.name())) {
      throw Failure.badRequest("an AppRole login is ISSUER:ROLE, and the issuer has no such role");
    }
    List<String> others = accounts.otherSubjects(issuer.definition(), login.name()).stream()
        .collect(Collectors.toCollection(() -> new TreeSet<>(String.CASE_INSENSITIVE_ORDER))).stream()
        .limit(MAX_OTHER_SUBJECTS).toList();
    List<IssuerScopedName> logins = Stream.concat(Stream.of(login.name()), others.stream())
        .map(subject -> new IssuerScopedName(login.tenant(), login.issuer(), subject)).toList();
    boolean isProject = issuer.isProject(login.name());
    if (isProject && refusesEarlierJwts) {
      throw Failure.badRequest("earlier JWTs can be refused only for one subject; to keep out a project, block it");
    }
    // The JWTs are refused first, so that none of them gets a token after the tokens' cutoff.
    Instant jwtsRefusedUntil = refusesEarlierJwts ? refuseEarlierJwts(call, issuer, logins) : null;
    return advance(call, RecordKind.LOGIN_CUTOFF, logins).map(time -> new RevokeTokensResponse(time, others,
        isProject
            ? warningAboutOldNodes("of this project's jobs")
            : accounts.warningAboutOlderTokens(issuer.definition()).stream().toList(),
        null, jwtsRefusedUntil));
  }

  private Instant refuseEarlierJwts(Call call, TrustedIssuer issuer, List<IssuerScopedName> logins) throws Exception {
    if (issuer.definition().isAppRole()) {
      throw Failure.badRequest("an AppRole login has no JWTs to refuse; use 'spike auth secret-id revoke', and then"
          + " revoke only its tokens");
    }
    return advance(call, RecordKind.JWT_CUTOFF, logins).value();
  }

  private Result<Instant> advance(Call call, RecordKind<TokenCutoff> kind, List<IssuerScopedName> logins)
      throws Exception {
    return advance(call, () -> {
      List<StoredCutoff> all = new ArrayList<>();
      for (IssuerScopedName login : logins) {
        all.add(StoredCutoff.read(store, kind, login));
      }
      return all;
    }, EntryLifetime.PERMANENT);
  }

  private void prepare(Call call, String tenant, String reasonForOtherTenant) throws Exception {
    if (call.principal().scope().map(Scope::tenant).filter(own -> !own.equals(tenant)).isPresent()) {
      throw call.permissions().explainedDenial(reasonForOtherTenant);
    }
    reader.catchUp(call.deadline());
  }

  private Tenant countRequest(Call call, String name) throws Failure, TenantClosedException {
    Tenant tenant = store.tenants().number(name).map(store.state().tenants()::get).orElseThrow(Tenants::notFound);
    if (tenant.state() == Tenant.State.ERASED) {
      throw new TenantClosedException(tenant.state());
    }
    call.countAgainstRateLimit(tenant);
    return tenant;
  }

  /** The entries are a side effect, so that the request keeps an access record with its own operation name. */
  private Result<Instant> advance(Call call, Callable<List<StoredCutoff>> current, EntryLifetime lifetime)
      throws Exception {
    return updater.update(Cause.sideEffect(call), () -> {
      List<StoredCutoff> old = current.call();
      long now = Clocks.nanos(clock);
      return new Plan<>(Clocks.instant(old.getFirst().value().next(now).time()),
          old.stream().map(each -> each.record().replace(each.value().next(now), "", lifetime)).toList(),
          view -> new LogWriter.Authorized(old.getFirst().tenant(), call.permissions().authorize(view), true));
    });
  }
}
