package io.spike.nexus.issuer;

import io.spike.identity.SpiffeId;
import io.spike.nexus.access.Credential;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.call.Call;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.log.RecordUpdater;
import io.spike.nexus.log.RecordUpdater.Cause;
import io.spike.nexus.log.RecordUpdater.Plan;
import io.spike.nexus.tenant.Tenants;
import io.spike.store.EventStore;
import io.spike.store.metadata.EntryLifetime;
import io.spike.store.metadata.GroupMembership;
import io.spike.store.metadata.RecordKind;
import io.spike.store.metadata.StoredRecord;
import io.spike.store.proposal.Mutation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Keeps each identity's groups as of its newest login. Requests and audit reports both take groups from here, so they
 * cannot disagree. Thread-safe.
 */
public final class GroupDirectory {

  static final long LATEST = Long.MAX_VALUE;

  private final EventStore store;
  private final RecordUpdater updater;
  private final IssuerRegistry issuers;

  public GroupDirectory(EventStore store, LogWriter writer, IssuerRegistry issuers) {
    this.store = store;
    this.updater = new RecordUpdater(store, writer);
    this.issuers = issuers;
  }

  /** The current groups of a token, as policies name them. */
  public List<String> groupsOf(SpiffeId id, String tenant, Credential.Login login) {
    return issuers.findReadable(tenant, login.issuer(), LATEST).filter(issuer -> issuer.hasGroupsRole(login.role(), id))
        .flatMap(_ -> find(id, tenant, login.issuer(), LATEST)).filter(found -> isActive(id, tenant, found, LATEST))
        .map(found -> grantees(tenant, found)).orElse(List.of());
  }

  static List<String> grantees(String tenant, GroupMembership membership) {
    return membership.groups().stream()
        .map(group -> new IssuerScopedName(tenant, membership.issuer(), group).toGrantee()).toList();
  }

  /** A membership ends with a block, or with its role, so that a new issuer of the same name inherits none. */
  boolean isActive(SpiffeId id, String tenant, GroupMembership membership, long upTo) {
    return issuers.findReadable(tenant, membership.issuer(), upTo)
        .filter(issuer -> issuer.hasGroupsRole(membership.role(), id) && !issuer.isBlocked(membership.subject()))
        .isPresent();
  }

  Optional<GroupMembership> find(SpiffeId id, String tenant, String issuer, long upTo) {
    return list(id, tenant, upTo).stream().filter(each -> each.issuer().equals(issuer)).findFirst();
  }

  /** The ID's memberships at one tenant's issuers, active or not, as of the entry at {@code upTo}. */
  List<GroupMembership> list(SpiffeId id, String tenant, long upTo) {
    return issuers.readableTenant(tenant)
        .flatMap(number -> store.metadata().read(number, RecordKind.GROUPS, GroupMembership.key(id.toString()), upTo)
            .value())
        .orElse(List.of());
  }

  /** When the newest JWT with which this ID logged in at the issuer was issued. */
  Optional<Instant> newestLogin(SpiffeId id, int tenant, String issuer) {
    return store.metadata().read(tenant, RecordKind.NEWEST_LOGIN, GroupMembership.key(id.toString())).value()
        .orElse(List.of()).stream().filter(each -> each.issuer().equals(issuer)).map(GroupMembership::confirmedAt)
        .findFirst();
  }

  /**
   * Records the groups of the login that {@code call} is performing. This node must have caught up.
   *
   * @return false if a newer JWT had other groups, which this one must not bring back
   */
  public boolean record(Call call, ClaimedGroups claimed) throws Exception {
    Credential caller = call.principal().credential();
    Credential.Login login = Objects.requireNonNull(caller.login());
    int tenant = store.tenants().number(caller.tenant()).orElseThrow(Tenants::notFound);
    String key = GroupMembership.key(caller.id().toString());
    return updater.update(Cause.sideEffect(call), () -> {
      StoredRecord<List<GroupMembership>> newest = store.metadata().read(tenant, RecordKind.NEWEST_LOGIN, key);
      StoredRecord<List<GroupMembership>> history = store.metadata().read(tenant, RecordKind.GROUPS, key);
      List<GroupMembership> memberships = new ArrayList<>(
          newest.value().filter(_ -> newest.sequence() > history.sequence()).or(history::value).orElse(List.of()));
      // A membership that has ended still shows which JWTs are outdated.
      memberships.removeIf(each -> issuers.findReadable(caller.tenant(), each.issuer(), LATEST).isEmpty());
      GroupMembership old = memberships.stream().filter(each -> each.issuer().equals(login.issuer())).findFirst()
          .orElse(null);
      Instant confirmedAt = claimed.issuedAt();
      if (old != null) {
        boolean isUnchanged = old.groups().equals(claimed.names());
        boolean isOlder = confirmedAt.isBefore(old.confirmedAt());
        if (!isUnchanged && (isOlder || (newest.value().isEmpty() && predatesRestore(confirmedAt)))) {
          return Plan.unchanged(false);
        }
        // A newer JWT is written even with the same groups; otherwise one from between the two would pass for the newest.
        if (isUnchanged && isActive(caller.id(), caller.tenant(), old, LATEST)
            && (isOlder
                || (confirmedAt.equals(old.confirmedAt()) && old.subject().equalsIgnoreCase(login.subject())))) {
          return Plan.unchanged(true);
        }
        confirmedAt = isOlder ? old.confirmedAt() : confirmedAt;
        memberships.remove(old);
      }
      memberships.add(new GroupMembership(login.issuer(), login.role(), claimed.names(), confirmedAt, login.subject()));
      call.requireTenantAccess(Objects.requireNonNull(store.state().tenants().get(tenant)));
      return new Plan<>(true, mutations(newest, history, memberships), RecordUpdater.authorizedBy(call, tenant));
    }).value();
  }

  /** A restore to a position may lack the newest login of that time. */
  private boolean predatesRestore(Instant issuedAt) {
    return store.log().entry(store.log().origin().restoreSequence())
        .filter(restore -> issuedAt.getEpochSecond() < Clocks.instant(restore.header().leaderTime()).getEpochSecond())
        .isPresent();
  }

  /** Only a change, or the first login of a day, adds a permanent entry. */
  private List<Mutation> mutations(StoredRecord<List<GroupMembership>> newest,
      StoredRecord<List<GroupMembership>> history, List<GroupMembership> next) {
    // Every login writes this one, so its check-and-set orders them all.
    Mutation temporary = newest.replace(next, "", EntryLifetime.UNTIL_REPLACED);
    List<GroupMembership> recorded = history.value().orElse(List.of());
    return newest.sequence() != 0 && next.stream().allMatch(each -> recorded.stream().anyMatch(each::repeats))
        ? List.of(temporary)
        : List.of(temporary, history.replace(next, ""));
  }
}
