package io.spike.nexus.issuer;

import io.spike.api.Issuer;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.log.RecordUpdater.Cause;
import io.spike.nexus.log.RecordUpdater.Plan;
import io.spike.nexus.log.RecordUpdater;
import io.spike.nexus.tenant.Tenants;
import io.spike.store.EventStore;
import io.spike.store.metadata.RecordKind;
import io.spike.store.metadata.RoleStatus;
import io.spike.store.metadata.StoredRecord;
import io.spike.store.metadata.TokenCutoff;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Mutation;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Records which of the roles that bind a group each login has lost. Tokens are stateless, so it cannot know who has held
 * a role, and records everyone who lacks the group. Thread-safe.
 */
public final class RoleDirectory {

  private final EventStore store;
  private final RecordUpdater updater;
  private final IssuerRegistry issuers;
  private final GroupDirectory groups;
  private final AccountDirectory accounts;
  private final InstantSource clock;
  private final String nodeId;

  public RoleDirectory(EventStore store, LogWriter writer, IssuerRegistry issuers, InstantSource clock, String nodeId) {
    this.store = store;
    this.updater = new RecordUpdater(store, writer);
    this.issuers = issuers;
    this.groups = new GroupDirectory(store, writer, issuers);
    this.accounts = new AccountDirectory(store, writer, issuers);
    this.clock = clock;
    this.nodeId = nodeId;
  }

  /** The names of the roles whose groups the login lacked as of the entry at {@code upTo}. */
  List<String> lostRoles(IssuerScopedName login, long upTo) {
    return RoleStatus.lostRoles(statuses(login, upTo));
  }

  List<RoleStatus> statuses(IssuerScopedName login, long upTo) {
    return issuers.readableTenant(login.tenant())
        .flatMap(tenant -> read(tenant, login.issuer(), login.name(), upTo).value()).orElse(List.of());
  }

  private StoredRecord<List<RoleStatus>> read(int tenant, String issuer, String subject, long upTo) {
    return store.metadata().read(tenant, RecordKind.LOGIN_ROLES, TokenCutoff.loginKey(issuer, subject), upTo);
  }

  /** Throws if the JWT is older than the loss of the login's role. This node must have caught up. */
  public void requireAdmitted(TrustedIssuer issuer, TrustedIssuer.Identity login) throws InvalidJwtException, Failure {
    if (!login.role().boundClaims().isEmpty()) {
      var _ = prepare(issuer.definition(), login, accounts.earlierSubjects(issuer.definition(), login)).apply();
    }
  }

  /**
   * Records the roles that the login of {@code call} has lost or gained. Its subject must be linked to its account.
   *
   * @return the cutoff for its token's role
   * @throws InvalidJwtException as {@link #requireAdmitted} does
   */
  public TokenCutoff record(Call call, TrustedIssuer.Identity login) throws Exception {
    if (login.role().boundClaims().isEmpty() && login.roles().hasGroupsByRole().isEmpty()) {
      return TokenCutoff.NONE;
    }
    Issuer issuer = accounts.currentIssuer(call.principal().credential(), login).definition();
    Map<String, Boolean> subjects = accounts.earlierSubjects(issuer, login);
    while (true) {
      TokenCutoff cutoff = record(call, login, subjects);
      // A concurrent login under a new subject has either seen these records, or linked that subject before them.
      Map<String, Boolean> linked = accounts.earlierSubjects(issuer, login);
      if (linked.equals(subjects)) {
        return cutoff;
      }
      subjects = linked;
    }
  }

  private TokenCutoff record(Call call, TrustedIssuer.Identity login, Map<String, Boolean> subjects) throws Exception {
    return updater.update(Cause.sideEffect(call), () -> {
      Issuer issuer = accounts.currentIssuer(call.principal().credential(), login).definition();
      RoleStatusUpdate update = prepare(issuer, login, subjects);
      TokenCutoff cutoff = update.apply();
      List<Mutation> mutations = update.mutations();
      if (mutations.isEmpty()) {
        return Plan.unchanged(cutoff);
      }
      int tenant = tenantOf(issuer);
      call.countAgainstRateLimit(Objects.requireNonNull(store.state().tenants().get(tenant)));
      // A gain admits nobody whom the issuer does not, and a suspended tenant's pilots must be able to log in.
      return new Plan<>(cutoff, mutations,
          view -> new LogWriter.Authorized(tenant, call.permissions().authorize(view), true));
    }).value();
  }

  /** Records the losses that a rejected login shows, because the person may have no other role to log in with. */
  public void recordRejection(Issuer issuer, TrustedIssuer.Identity login, String address) throws Exception {
    if (!login.roles().hasGroupsByRole().containsValue(false)) {
      return;
    }
    // Reports would take the rejected ID as one that the person has used.
    Caller caller = new Caller(nodeId, "a rejected login lacked a group", address);
    updater.update(Cause.sideEffect(Call.deadlineFromNow()), () -> {
      // Any account at the provider may claim another person's name.
      Optional<String> subject = accounts.ownedSubject(issuer, login);
      if (subject.isEmpty()) {
        return Plan.unchanged(false);
      }
      TrustedIssuer.Identity owner = new TrustedIssuer.Identity(login.id(), login.role(), subject.get(),
          login.account(), login.projectId(),
          login.groups(), login.roles());
      RoleStatusUpdate update = prepare(issuer, owner, accounts.earlierSubjects(issuer, owner));
      update.applyLosses();
      return new Plan<>(true, update.mutations(), _ -> new LogWriter.Authorized(tenantOf(issuer), caller, true));
    });
  }

  private RoleStatusUpdate prepare(Issuer issuer, TrustedIssuer.Identity login, Map<String, Boolean> earlierSubjects)
      throws Failure {
    int tenant = tenantOf(issuer);
    Instant newestLogin = login.roles().idsWithGroups().stream()
        .flatMap(id -> groups.newestLogin(id, tenant, issuer.name()).stream()).max(Comparator.naturalOrder())
        .orElse(Instant.EPOCH);
    RoleStatusUpdate update = new RoleStatusUpdate(login, issuer.roles(),
        read(tenant, issuer.name(), login.subject(), GroupDirectory.LATEST), newestLogin, Clocks.nanos(clock));
    earlierSubjects.forEach((subject, isReassigned) -> update
        .addEarlierSubject(read(tenant, issuer.name(), subject, GroupDirectory.LATEST), isReassigned));
    return update;
  }

  private int tenantOf(Issuer issuer) throws Failure {
    return store.tenants().number(issuer.tenant()).orElseThrow(Tenants::notFound);
  }
}
