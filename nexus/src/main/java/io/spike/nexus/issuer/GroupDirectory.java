package io.spike.nexus.issuer;

import io.spike.identity.SpiffeId;
import io.spike.nexus.access.Credential;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.call.Call;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.log.RefusedException;
import io.spike.nexus.tenant.Tenants;
import io.spike.store.EventStore;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.metadata.GroupMembership;
import io.spike.store.metadata.MetadataCommand;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Refusal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/**
 * Keeps each identity's groups as of its newest login. Requests and audit reports both take groups from here, so they
 * cannot disagree. Thread-safe.
 */
public final class GroupDirectory {

  static final long LATEST = Long.MAX_VALUE;

  private final EventStore store;
  private final LogWriter writer;
  private final IssuerRegistry issuers;

  public GroupDirectory(EventStore store, LogWriter writer, IssuerRegistry issuers) {
    this.store = store;
    this.writer = writer;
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
    return read(issuers.readableTenant(tenant)
        .map(number -> store.metadata().sequence(number, GroupMembership.recordName(id.toString()), upTo)).orElse(0L));
  }

  private List<GroupMembership> read(long sequence) {
    try {
      return sequence == 0 ? List.of() : GroupMembership.decode(store.metadata().readContent(sequence));
    } catch (DecryptionException e) {
      throw new IllegalStateException("metadata in entry " + sequence + ": " + e.getMessage(), e);
    }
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
    String name = GroupMembership.recordName(caller.id().toString());
    while (true) {
      long sequence = store.metadata().sequence(tenant, name);
      List<GroupMembership> memberships = new ArrayList<>(read(sequence));
      // A membership that has ended still shows which JWTs are outdated.
      memberships.removeIf(each -> issuers.findReadable(caller.tenant(), each.issuer(), LATEST).isEmpty());
      GroupMembership old = memberships.stream().filter(each -> each.issuer().equals(login.issuer())).findFirst()
          .orElse(null);
      Instant confirmedAt = claimed.issuedAt();
      if (old != null) {
        boolean isUnchanged = old.groups().equals(claimed.names());
        boolean isOlder = confirmedAt.isBefore(old.confirmedAt());
        if (isOlder && !isUnchanged) {
          return false;
        }
        // A newer JWT is written even with the same groups; otherwise one from between the two would pass for the newest.
        if (isUnchanged && isActive(caller.id(), caller.tenant(), old, LATEST)
            && (isOlder
                || (confirmedAt.equals(old.confirmedAt()) && old.subject().equalsIgnoreCase(login.subject())))) {
          return true;
        }
        confirmedAt = isOlder ? old.confirmedAt() : confirmedAt;
        memberships.remove(old);
      }
      memberships.add(new GroupMembership(login.issuer(), login.role(), claimed.names(), confirmedAt, login.subject()));
      if (tryWrite(call, tenant,
          Mutation.of(name, new MetadataCommand.WriteMetadata(sequence), GroupMembership.encode(memberships)))) {
        return true;
      }
    }
  }

  /** Returns false if another login has changed the record. */
  private boolean tryWrite(Call call, int tenant, Mutation mutation) throws Exception {
    call.requireTenantAccess(Objects.requireNonNull(store.state().tenants().get(tenant)));
    try {
      // Not the client's request ID: by repeating one, it could have the write skipped and keep its old groups.
      Outcome.Accepted written = writer.write(UUID.randomUUID().toString(), List.of(mutation), call.deadline(),
          view -> new LogWriter.Authorized(tenant, call.permissions().authorize(view)));
      Await.on(store.log().await(written.sequence()), call.deadline());
      return true;
    } catch (RefusedException e) {
      if (!(e.refusal() instanceof Refusal.VersionConflict)) {
        throw e;
      }
      Await.on(store.log().await(e.sequence()), call.deadline());
      return false;
    }
  }
}
