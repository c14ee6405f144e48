package io.spike.store.log;

import io.spike.store.checkpoint.LogCommand;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.ClusterEvent;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.codec.EntryCodec;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.Entry;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Event;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadInfo;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.Subject;
import io.spike.store.entry.Usage;
import io.spike.store.metadata.MetadataHead;
import io.spike.store.proposal.Decision;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Proposal;
import io.spike.store.proposal.Proposal.EncryptedCommand;
import io.spike.store.proposal.Proposal.EncryptedPayload;
import io.spike.store.proposal.Refusal;
import io.spike.store.proposal.Revision;
import io.spike.store.rocks.Change;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.RowKeys;
import io.spike.store.scope.ScopeHead;
import io.spike.store.secret.Secret;
import io.spike.store.tenant.Tenant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The core of the replicated state machine: accepts or rejects each proposal of a committed Raft entry, and stages the
 * resulting log entries and state changes. Deterministic: uses only its arguments, with no clock or randomness.
 *
 * <p>One instance applies one batch. Checks run in this order: form, deduplication, expiry, staleness, precondition,
 * rules.
 */
final class Applier {

  /** How far a proposal's expiry may be ahead of log time, in nanoseconds. */
  static final long MAX_VALIDITY_NANOS = 10L * 60 * 1_000_000_000;

  private final int maxFeatureLevel;
  private final long leaderTime;
  private final DeduplicationWindow deduplication;
  private final Transaction batch;
  private final List<AppliedEntry> appliedEntries = new ArrayList<>();
  private LogState state;
  private LogCommand.@Nullable RecordStateRoot comparisonRequest;

  /** Starts a batch on this state; {@code maxFeatureLevel} is the highest feature level that this version supports. */
  Applier(int maxFeatureLevel, LogState state, long leaderTime, DeduplicationWindow deduplication, Transaction batch) {
    this.maxFeatureLevel = maxFeatureLevel;
    this.state = state;
    this.leaderTime = leaderTime;
    this.deduplication = deduplication;
    this.batch = batch;
  }

  LogState state() {
    return state;
  }

  /** The entries appended so far, in order. */
  List<AppliedEntry> appliedEntries() {
    return appliedEntries;
  }

  /** The batch's last request for a state comparison, whether or not it was accepted. */
  Optional<LogCommand.RecordStateRoot> comparisonRequest() {
    return Optional.ofNullable(comparisonRequest);
  }

  /** Decides one proposal on the state that its predecessors left; empty represents undecodable bytes. */
  Outcome apply(Optional<Proposal> proposal) {
    if (proposal.isEmpty() || !ProposalValidator.isWellFormed(proposal.get(), featureLevel())) {
      return refuse(new Refusal.Malformed());
    }
    return apply(proposal.get());
  }

  private int featureLevel() {
    Cluster cluster = state.cluster();
    return cluster == null ? FeatureLevel.FIRST : cluster.featureLevel();
  }

  private Outcome apply(Proposal proposal) {
    boolean control = ProposalValidator.isControl(proposal);
    if (proposal.commands().getFirst().command() instanceof LogCommand.RecordStateRoot request) {
      comparisonRequest = request;
    }
    Refusal notReady = checkReadiness(control, proposal);
    if (notReady != null) {
      return refuse(notReady);
    }
    if (control && usesOldKeyEpoch(proposal)) {
      return refuse(new Refusal.StaleEpoch());
    }
    Outcome earlier = control ? null : findDuplicateOutcome(proposal);
    if (earlier != null) {
      return earlier;
    }
    // After deduplication, so that the retry of a write from before the freeze learns that it succeeded.
    if (state.isFrozen()
        && !proposal.commands().stream().allMatch(each -> each.command().kind().isAcceptedWhileFrozen())) {
      return refuse(new Refusal.ClusterFrozen());
    }
    if (!control) {
      Refusal stale = checkExpiryAndStaleness(proposal);
      if (stale != null) {
        return refuse(stale);
      }
      Refusal inactive = checkTenantActive(proposal);
      if (inactive != null) {
        return refuse(inactive);
      }
      if (featureLevel() >= FeatureLevel.PRECONDITIONS && !proposal.precondition().stream().allMatch(this::isCurrent)) {
        return refuse(new Refusal.StaleRevision());
      }
    }
    return decideAll(proposal);
  }

  private Outcome decideAll(Proposal proposal) {
    LogState before = state;
    int mark = deduplication.mark();
    int firstApplied = appliedEntries.size();
    // A rejected command stages nothing, so only a multi-command proposal needs a transaction that can be discarded.
    Transaction transaction = proposal.commands().size() == 1 ? batch : new Transaction(batch::get, batch::scan);
    List<Long> versions = new ArrayList<>();
    for (int ordinal = 0; ordinal < proposal.commands().size(); ordinal++) {
      EncryptedCommand command = proposal.commands().get(ordinal);
      switch (decide(transaction, proposal, command)) {
        case Decision.Refused(Refusal refusal) -> {
          state = before;
          deduplication.rewind(mark);
          appliedEntries.subList(firstApplied, appliedEntries.size()).clear();
          return refuse(refusal);
        }
        case Decision.Accepted accepted -> {
          append(transaction, proposal, ordinal, accepted);
          versions.add(accepted.version());
        }
      }
    }
    if (transaction != batch) {
      batch.merge(transaction);
    }
    Header first = appliedEntries.get(firstApplied).entry().header();
    return new Outcome.Accepted(first.clusterEpoch(), first.sequence(), state.logTime(), List.copyOf(versions), false);
  }

  private Decision decide(Transaction transaction, Proposal proposal, EncryptedCommand command) {
    Decision decision = command.command()
        .decide(new CommandView(state, transaction, proposal, command, nextLogTime(), maxFeatureLevel));
    Tenant tenant = state.tenants().get(proposal.tenant());
    if (!(decision instanceof Decision.Accepted accepted) || tenant == null
        || tenant.settings().values().isEmpty() && command.scopes().isEmpty()) {
      return decision;
    }
    Subject subject = accepted.event().kind().subject();
    int addedBytes = command.payload(PayloadType.VALUE).map(payload -> payload.info().size()).orElse(0);
    byte[] head = transaction.get(Family.HEADS, RowKeys.head(proposal.tenant(), subject, command.stream()));
    Usage change = accepted.event().usageChange(addedBytes, head,
        sequence -> entry(transaction, sequence).payload(PayloadType.VALUE).map(PayloadInfo::size).orElse(0));
    int value = subject == Subject.SECRET ? addedBytes : 0;
    boolean forRotation = proposal.forRotation() && featureLevel() >= FeatureLevel.ROTATION_HEADROOM;
    Refusal refusal = UsageLimits.findExceededLimit(0, tenant.settings(), usage(transaction, proposal.tenant(), 0),
        change, value, forRotation);
    for (int scope : command.scopes()) {
      byte[] scopeHead = transaction.get(Family.HEADS,
          RowKeys.head(proposal.tenant(), Subject.SCOPE, ScopeHead.stream(scope)));
      if (refusal == null && scopeHead != null) {
        refusal = UsageLimits.findExceededLimit(scope, ScopeHead.decode(scopeHead).limits(),
            usage(transaction, proposal.tenant(), scope),
            change, value, forRotation);
      }
    }
    return refusal == null ? decision : Decision.refuse(refusal);
  }

  private static Usage usage(Transaction transaction, int tenant, int scope) {
    byte[] storedUsage = transaction.get(Family.HEADS, RowKeys.head(0, Subject.USE, Usage.stream(tenant, scope)));
    return storedUsage == null ? Usage.NONE : Usage.decode(storedUsage);
  }

  /** Starts the new cluster epoch of a restored log; no proposal can. {@code request} is the same on all nodes. */
  void beginEpoch(BlindedName request) {
    Cluster cluster = state.requireCluster();
    ClusterEvent event = ClusterEvent.epochAfter(cluster, state.sequence());
    append(batch, new Proposal(0, BlindedName.NONE, request, 0, 0, 0, cluster.rootEpoch(),
        List.of(new EncryptedCommand(event, BlindedName.NONE, 0, List.of(), List.of()))), 0,
        new Decision.Accepted(event, 0, 0));
  }

  private Outcome refuse(Refusal refusal) {
    return new Outcome.Refused(refusal, state.sequence(), nextLogTime());
  }

  // ---- preconditions

  private @Nullable Refusal checkReadiness(boolean control, Proposal proposal) {
    Cluster cluster = state.cluster();
    if (proposal.commands().getFirst().command().kind() == EntryKind.INITIALIZED) {
      return cluster == null ? null : new Refusal.AlreadyInitialized();
    }
    if (cluster == null || !cluster.shardsDistributed() && !control) {
      return new Refusal.NotReady();
    }
    if (cluster.sealed() && !control) {
      return new Refusal.ClusterSealed();
    }
    Tenant tenant = state.tenants().get(proposal.tenant());
    if (tenant == null) {
      return new Refusal.TenantUnknown();
    }
    return tenant.state() == Tenant.State.ERASED ? new Refusal.TenantErased() : null;
  }

  /** A tenant that is not active accepts only audit entries and, if it is suspended, revocations. */
  private @Nullable Refusal checkTenantActive(Proposal proposal) {
    Tenant tenant = state.tenants().get(proposal.tenant());
    if (tenant == null || proposal.commands().getFirst().command().kind().subject() == Subject.AUDIT) {
      return null;
    }
    return switch (tenant.state()) {
      case ACTIVE -> null;
      case SUSPENDED -> featureLevel() >= FeatureLevel.REVOCATIONS
          && proposal.commands().stream().allMatch(each -> each.command().canRevokeAccess())
              ? null
              : new Refusal.TenantSuspended();
      case SEALED -> new Refusal.TenantSealed();
      case ERASED -> new Refusal.TenantErased();
    };
  }

  private boolean isCurrent(Revision revision) {
    byte[] head = batch.get(Family.HEADS, RowKeys.head(revision.tenant(), revision.subject(), revision.stream()));
    if (head == null) {
      return revision.sequence() == 0;
    }
    return revision.sequence() == (revision.subject() == Subject.SECRET
        ? Secret.decode(head).lastSequence()
        : MetadataHead.decode(head));
  }

  /**
   * Control proposals are encrypted with their tenant's key, or need none and have epoch 0. One under an older key is
   * rejected however long it waited, since re-encryption would miss it.
   */
  private boolean usesOldKeyEpoch(Proposal proposal) {
    Tenant tenant = state.tenants().get(proposal.tenant());
    int epoch = proposal.commands().getFirst().keyEpoch();
    return tenant != null && epoch != 0 && epoch != tenant.keyEpoch();
  }

  private @Nullable Outcome findDuplicateOutcome(Proposal proposal) {
    byte[] record = batch.get(Family.REQUESTS,
        RowKeys.request(proposal.tenant(), proposal.actor(), proposal.request()));
    if (record == null) {
      return null;
    }
    Outcome.Accepted earlier = DeduplicationWindow.decodeOutcome(record, batch);
    byte[] storedFingerprint = batch.get(Family.PAYLOADS, RowKeys.payload(earlier.sequence(), PayloadType.REQUEST));
    EncryptedPayload newFingerprint = proposal.commands().getFirst().payload(PayloadType.REQUEST).orElseThrow();
    return storedFingerprint != null && hasSameContent(storedFingerprint, newFingerprint.stored())
        ? earlier
        : refuse(new Refusal.RequestReused());
  }

  /** Two unencrypted payloads have the same content if they differ only in their 32-byte salt. */
  private static boolean hasSameContent(byte[] a, byte[] b) {
    int content = 1 + 4 + 32;
    return a.length == b.length && Arrays.equals(a, content, a.length, b, content, b.length);
  }

  private static Header entry(Transaction rows, long sequence) {
    byte[] stored = rows.get(Family.ENTRIES, RowKeys.entry(sequence));
    if (stored == null) {
      throw new IllegalStateException("entry " + sequence + " is missing from the log");
    }
    return EntryCodec.header(stored);
  }

  private @Nullable Refusal checkExpiryAndStaleness(Proposal proposal) {
    long logTime = nextLogTime();
    if (proposal.validUntil() < logTime) {
      return new Refusal.Expired();
    }
    if (proposal.validUntil() - logTime > MAX_VALIDITY_NANOS) {
      return new Refusal.TooEarly();
    }
    if (proposal.tenantAuthorization() < state.authorizationSequence(proposal.tenant())
        || proposal.systemAuthorization() < state.authorizationSequence(0)) {
      return new Refusal.StaleAuthorization();
    }
    Tenant tenant = state.tenants().get(proposal.tenant());
    boolean current = tenant != null
        && proposal.commands().stream().allMatch(c -> c.keyEpoch() == tenant.keyEpoch());
    return current ? null : new Refusal.StaleEpoch();
  }

  private long nextLogTime() {
    return Math.max(state.logTime() + 1, leaderTime);
  }

  // ---- the entry and what it changes

  private void append(Transaction transaction, Proposal proposal, int ordinal, Decision.Accepted accepted) {
    EncryptedCommand command = proposal.commands().get(ordinal);
    Event event = accepted.event();
    long sequence = state.sequence() + 1;
    long logTime = nextLogTime();
    byte[] oldHead = transaction.get(Family.HEADS,
        RowKeys.head(proposal.tenant(), event.kind().subject(), command.stream()));
    Cluster cluster = state.cluster();
    Header header = new Header(event.clusterEpoch(cluster == null ? 1 : cluster.clusterEpoch()), sequence,
        oldHead == null ? 0 : event.lastSequence(oldHead), proposal.tenant(), event.kind(), command.stream(),
        proposal.actor(),
        proposal.request(), ordinal, proposal.commands().size(), logTime, leaderTime, proposal.validUntil(),
        proposal.tenantAuthorization(), proposal.systemAuthorization(), command.keyEpoch(), proposal.rootEpoch(),
        accepted.version(), accepted.generation(), accepted.deletionTime(), command.scopes(),
        command.payloads().stream().map(EncryptedPayload::info).toList());
    Entry entry = new Entry(header, event);
    byte[] stored = EntryCodec.encode(entry);
    EntryApplier.EntryEffects effects = EntryApplier.evolve(state, entry, stored, command.payloads(),
        command.command().reencryptedPayloads(), transaction,
        deduplication);
    effects.changes().forEach(transaction::stage);
    accepted.rows().forEach(transaction::stage);
    transaction.stage(Change.put(Family.ENTRIES, RowKeys.entry(sequence), stored));
    MerkleTreeWriter.appendLeaf(transaction, sequence, effects.leaf()).forEach(transaction::stage);
    state = effects.state();
    appliedEntries.add(new AppliedEntry(entry, command.payloads()));
  }
}
