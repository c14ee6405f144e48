package io.spike.nexus.block;

import io.spike.api.BlockedIdsResponse;
import io.spike.api.BlockedIdsResponse.BlockedId;
import io.spike.identity.Role;
import io.spike.identity.Roles;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.Credential;
import io.spike.nexus.access.Principal;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.log.RecordUpdater;
import io.spike.nexus.log.RecordUpdater.Cause;
import io.spike.nexus.log.RecordUpdater.Plan;
import io.spike.nexus.subject.PersonIds;
import io.spike.nexus.subject.SubjectName;
import io.spike.store.EventStore;
import io.spike.store.StoredIdBlocks;
import io.spike.store.metadata.IdBlockChange;
import io.spike.store.metadata.RecordKind;
import io.spike.store.metadata.StoredRecord;
import io.spike.store.projection.DecryptedDescriptor;
import io.spike.store.proposal.Caller;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Blocks, unblocks and lists SPIFFE IDs. Thread-safe. */
public final class IdBlocks {

  /** What ends a certificate that cannot be blocked. */
  public static final String REPLACE_CA_COMMAND = "spike init replace-ca";

  private static final int SYSTEM = 0;

  private final EventStore store;
  private final LogReader reader;
  private final RecordUpdater updater;
  private final Roles trustRoots;
  private final InstantSource clock;

  public IdBlocks(EventStore store, LogReader reader, LogWriter writer, Roles trustRoots, InstantSource clock) {
    this.store = store;
    this.reader = reader;
    this.updater = new RecordUpdater(store, writer);
    this.trustRoots = trustRoots;
    this.clock = clock;
  }

  /** Accepts a SPIFFE ID or {@code person:NAME}. */
  public SpiffeId parse(String text) throws Failure {
    if (text.contains(":") && !text.contains("*")
        && SubjectName.parse(text, trustRoots.trustDomain(), _ -> false) instanceof SubjectName.Id(SpiffeId id)) {
      return id;
    }
    throw Failure.badRequest("name one exact SPIFFE ID, or a person as person:NAME");
  }

  /** False for the roles that lead to the root key. Keepers, Raft peers and sealed nodes accept them, and read no blocks. */
  public static boolean canBlock(Principal holder) {
    return Credential.TOKEN_ROLES.containsAll(holder.roles());
  }

  /** Returns false if the ID was blocked already. */
  public Result<Boolean> block(Call call, SpiffeId id) throws Exception {
    if (!canBlock(Principal.of(trustRoots, id))) {
      throw Failure.badRequest("a Nexus, Keeper, bootstrap, recover or restore identity cannot be blocked, because"
          + " Keepers and sealed nodes cannot read blocks; replace the CA with '" + REPLACE_CA_COMMAND
          + "', or delete the identity's entry in SPIRE");
    }
    if (id.equals(Credential.ANONYMOUS.id())) {
      throw Failure.badRequest("this ID stands for callers without a credential; block a login or a certificate's ID");
    }
    Caller caller = call.permissions().authorize(store.state());
    if (List.of(caller.spiffeId(), caller.presenter()).contains(id.toString())) {
      throw Failure.badRequest("you cannot block your own SPIFFE ID; use a superuser's certificate with another name,"
          + " or replace the CA with '" + REPLACE_CA_COMMAND + "'");
    }
    return setBlocked(call, id.toString(), true);
  }

  /** Returns false if the ID was unblocked already. */
  public Result<Boolean> unblock(Call call, SpiffeId id) throws Exception {
    return setBlocked(call, id.toString(), false);
  }

  /** The entry is a side effect, so that the request keeps an access record with its own operation name. */
  private Result<Boolean> setBlocked(Call call, String id, boolean isBlocked) throws Exception {
    reader.catchUp(call.deadline());
    return updater.update(Cause.sideEffect(call), () -> {
      StoredRecord<IdBlockChange> head = store.metadata().read(SYSTEM, RecordKind.ID_BLOCKS, "");
      Optional<IdBlockChange> last = store.idBlocks().latestChange(id);
      if (last.isEmpty() && !isBlocked) {
        throw Failure.notFound("this SPIFFE ID was never blocked; 'spike auth blocked-ids' lists the blocked ones");
      }
      if (last.filter(change -> change.isBlocked() == isBlocked).isPresent()) {
        return Plan.unchanged(false);
      }
      // A node with a slow clock must not revive tokens from before the block.
      long time = Math.max(Clocks.nanos(clock), last.map(IdBlockChange::time).orElse(0L));
      return new Plan<>(true,
          List.of(head.replace(new IdBlockChange(id, isBlocked, time), (isBlocked ? "blocked " : "unblocked ") + id)),
          view -> new LogWriter.Authorized(SYSTEM, call.permissions().authorize(view), isBlocked));
    });
  }

  /** What a block of this ID does not prevent. */
  public List<String> limitsOfBlock(SpiffeId id) {
    Principal holder = Principal.of(trustRoots, id);
    boolean isOperator = holder.has(Role.SUPERUSER) || holder.has(Role.AUDITOR);
    List<String> limits = new ArrayList<>();
    if (PersonIds.subjectOf(id.toString(), trustRoots.trustDomain()).isPresent()) {
      limits.add("a certificate for a role has another ID; if this person has one, such as "
          + trustRoots.ids(Role.SUPERUSER).getFirst() + id.path().substring(id.path().lastIndexOf('/'))
          + ", block that too");
    }
    if (isOperator) {
      limits.add("a sealed node cannot read blocks, so it still shows this ID the cluster's status and the log's"
          + " unencrypted fields, but no secret, path or caller; to end that too, or if its holder had the CA's key"
          + " or a recover certificate, replace the CA with '" + REPLACE_CA_COMMAND + "'");
    }
    if (!id.trustDomain().equals(trustRoots.trustDomain())) {
      limits.add("this ID is not in the cluster's trust domain, " + trustRoots.trustDomain() + "; check its spelling");
    }
    return limits;
  }

  public Result<BlockedIdsResponse> list(Call call) throws Exception {
    return reader.read(call, view -> new BlockedIdsResponse(
        store.idBlocks().list(view.position().sequence()).stream().map(this::describe).toList(), null));
  }

  private BlockedId describe(StoredIdBlocks.Block block) {
    Optional<DecryptedDescriptor> author = store.history().descriptor(block.sequence());
    return new BlockedId(block.id(), Clocks.instant(store.log().requireEntry(block.sequence()).header().logTime()),
        author.map(DecryptedDescriptor::actor).orElse(""), author.map(DecryptedDescriptor::login).orElse(""));
  }
}
