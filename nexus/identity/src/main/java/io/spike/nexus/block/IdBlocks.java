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
import io.spike.nexus.subject.SubjectName;
import io.spike.store.EventStore;
import io.spike.store.StoredIdBlocks;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.metadata.IdBlockChange;
import io.spike.store.metadata.RecordKind;
import io.spike.store.metadata.StoredRecord;
import io.spike.store.projection.DecryptedDescriptor;
import io.spike.store.proposal.Caller;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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

  /** The ID under which a request is audited, by its text alone; empty unless that is an ID or a certificate's holder. */
  public Optional<SpiffeId> findId(String text) {
    try {
      return switch (SubjectName.parse(text, trustRoots.trustDomain(), _ -> false)) {
        case SubjectName.Id(SpiffeId id) -> Optional.of(id);
        case SubjectName.Holder holder -> Optional.of(holder.id());
        default -> Optional.empty();
      };
    } catch (Failure _) {
      return Optional.empty();
    }
  }

  /** See {@link #canBlock(Principal)}. */
  public boolean canBlock(SpiffeId id) {
    return canBlock(Principal.of(trustRoots, id));
  }

  /** False for the roles that lead to the root key. Keepers, Raft peers and sealed nodes accept them, and read no blocks. */
  public static boolean canBlock(Principal holder) {
    return Credential.TOKEN_ROLES.containsAll(holder.roles());
  }

  /** The key that stands for a person's IDs under the roles of tenants and folders; empty for others, and below level 8. */
  public Optional<String> personKey(SubjectName name) {
    return name instanceof SubjectName.Holder holder && holder.isPerson()
        && store.state().requireCluster().featureLevel() >= FeatureLevel.LASTING_BLOCKS
            ? Optional
                .of(StoredIdBlocks.personKey(holder.id().path().substring(holder.id().path().lastIndexOf('/') + 1)))
            : Optional.empty();
  }

  /** Blocks none if one cannot be blocked. Returns false if all were blocked already. */
  public Result<Boolean> block(Call call, SubjectName name, List<SpiffeId> ids) throws Exception {
    for (SpiffeId id : ids) {
      requireBlockable(call, id);
    }
    Result<Boolean> result = new Result<>(false, store.state().position());
    for (String id : keysOf(name, ids)) {
      boolean hasChanged = result.value();
      result = setBlocked(call, id, true).map(isChanged -> isChanged || hasChanged);
    }
    return result;
  }

  private List<String> keysOf(SubjectName name, List<SpiffeId> ids) {
    return Stream.concat(ids.stream().map(SpiffeId::toString), personKey(name).stream()).toList();
  }

  private void requireBlockable(Call call, SpiffeId id) throws Exception {
    if (!canBlock(id)) {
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
  }

  /** Returns those that have ever been blocked, of which there must be one. */
  public Result<List<SpiffeId>> unblock(Call call, SubjectName name, List<SpiffeId> ids) throws Exception {
    reader.catchUp(call.deadline());
    Optional<String> wider = StoredIdBlocks.coveringKey(ids.getFirst().toString())
        .filter(store.idBlocks()::isKnownToBeBlocked);
    if (wider.isPresent()) {
      throw Failure.badRequest("the block of " + wider.get() + " covers this ID; unblock that instead");
    }
    List<SpiffeId> known = ids.stream().filter(id -> store.idBlocks().latestChange(id.toString()).isPresent()).toList();
    if (known.isEmpty()) {
      throw Failure.notFound("this SPIFFE ID was never blocked; 'spike auth blocked-ids' lists the blocked ones");
    }
    Result<Boolean> result = new Result<>(false, store.state().position());
    for (String id : keysOf(name, known)) {
      result = setBlocked(call, id, false);
    }
    return result.map(_ -> known);
  }

  /** The entry is a side effect, so that the request keeps an access record with its own operation name. */
  private Result<Boolean> setBlocked(Call call, String id, boolean isBlocked) throws Exception {
    reader.catchUp(call.deadline());
    return updater.update(Cause.sideEffect(call), () -> {
      StoredRecord<IdBlockChange> head = store.metadata().read(SYSTEM, RecordKind.ID_BLOCKS, "");
      Optional<IdBlockChange> last = store.idBlocks().ownChange(id);
      if (last.filter(IdBlockChange::isBlocked).isPresent() == isBlocked) {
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
    if (!canBlock(holder)) {
      limits
          .add(id + " has been used, and cannot be blocked; unless that certificate has expired, replace the CA with '"
              + REPLACE_CA_COMMAND + "'");
    }
    if (isOperator) {
      limits.add("a sealed node cannot read blocks, so it still shows this ID the cluster's status and the log's"
          + " unencrypted fields, but no secret, path or caller; to end that too, or if its owner had the CA's key"
          + " or a recover certificate, replace the CA with '" + REPLACE_CA_COMMAND + "'");
    }
    if (holder.roles().isEmpty() && !id.trustDomain().equals(trustRoots.trustDomain())) {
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
