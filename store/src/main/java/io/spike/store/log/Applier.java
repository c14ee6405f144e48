package io.spike.store.log;

import io.spike.store.entry.PayloadInfo;
import io.spike.store.entry.Usage;
import io.spike.store.checkpoint.LogCommand;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.ClusterEvent;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.codec.EntryCodec;
import io.spike.store.entry.Blinded;
import io.spike.store.entry.Entry;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Event;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.Subject;
import io.spike.store.metadata.MetadataHead;
import io.spike.store.proposal.Decision;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Proposal.EncryptedCommand;
import io.spike.store.proposal.Proposal.EncryptedPayload;
import io.spike.store.proposal.Proposal;
import io.spike.store.proposal.Refusal;
import io.spike.store.proposal.Revision;
import io.spike.store.rocks.Change;
import io.spike.store.rocks.Family;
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

  /** How far valid-until may be ahead of log time, in nanoseconds. */
  static final long MAX_AHEAD = 10L * 60 * 1_000_000_000;

  private final int newest;
  private final long stamp;
  private final Window window;
  private final Transaction batch;
  private final List<Applied> applied = new ArrayList<>();
  private LogState state;
  private LogCommand.@Nullable RecordStateRoot comparison;

  /** Starts a batch on this state; {@code newest} is the highest feature level that this version supports. */
  Applier(int newest, LogState state, long stamp, Window window, Transaction batch) {
    this.newest = newest;
    this.state = state;
    this.stamp = stamp;
    this.window = window;
    this.batch = batch;
  }

  LogState state() {
    return state;
  }

  /** The entries appended so far, in order. */
  List<Applied> applied() {
    return applied;
  }

  /** The batch's last request for a state comparison, whether or not it was accepted. */
  Optional<LogCommand.RecordStateRoot> comparison() {
    return Optional.ofNullable(comparison);
  }

  /** Decides one proposal on the state that its predecessors left; empty represents undecodable bytes. */
  Outcome apply(Optional<Proposal> proposal) {
    if (proposal.isEmpty() || !ProposalForm.isWellFormed(proposal.get(), level())) {
      return refused(new Refusal.Malformed());
    }
    return apply(proposal.get());
  }

  private int level() {
    Cluster cluster = state.cluster();
    return cluster == null ? FeatureLevel.FIRST : cluster.featureLevel();
  }

  private Outcome apply(Proposal proposal) {
    boolean control = ProposalForm.isControl(proposal);
    if (proposal.commands().getFirst().command() instanceof LogCommand.RecordStateRoot mutation) {
      comparison = mutation;
    }
    Refusal notReady = readiness(control, proposal);
    if (notReady != null) {
      return refused(notReady);
    }
    if (control && isEncryptedUnderAnOlderKey(proposal)) {
      return refused(new Refusal.StaleEpoch());
    }
    if (!control) {
      Outcome earlier = repeated(proposal);
      if (earlier != null) {
        return earlier;
      }
      Refusal stale = expiryAndStaleness(proposal);
      if (stale != null) {
        return refused(stale);
      }
      Refusal closed = closed(proposal);
      if (closed != null) {
        return refused(closed);
      }
      if (level() >= FeatureLevel.PRECONDITIONS && !proposal.precondition().stream().allMatch(this::isCurrent)) {
        return refused(new Refusal.StaleRevision());
      }
    }
    return decideAll(proposal);
  }

  private Outcome decideAll(Proposal proposal) {
    LogState before = state;
    int mark = window.mark();
    int firstApplied = applied.size();
    // A rejected command stages nothing, so only a multi-command proposal needs a transaction that can be discarded.
    Transaction inside = proposal.commands().size() == 1 ? batch : new Transaction(batch::get);
    List<Long> versions = new ArrayList<>();
    for (int ordinal = 0; ordinal < proposal.commands().size(); ordinal++) {
      EncryptedCommand command = proposal.commands().get(ordinal);
      switch (decide(inside, proposal, command)) {
        case Decision.Refused(Refusal refusal) -> {
          state = before;
          window.rewind(mark);
          applied.subList(firstApplied, applied.size()).clear();
          return refused(refusal);
        }
        case Decision.Accepted accepted -> {
          append(inside, proposal, ordinal, accepted);
          versions.add(accepted.version());
        }
      }
    }
    if (inside != batch) {
      batch.merge(inside);
    }
    Header first = applied.get(firstApplied).entry().header();
    return new Outcome.Accepted(first.clusterEpoch(), first.sequence(), state.logTime(), List.copyOf(versions), false);
  }

  private Decision decide(Transaction inside, Proposal proposal, EncryptedCommand command) {
    Decision decision = command.command()
        .decide(new CommandView(state, inside, proposal, command, nextLogTime(), newest));
    Tenant tenant = state.tenants().get(proposal.tenant());
    if (!(decision instanceof Decision.Accepted accepted) || tenant == null
        || tenant.settings().values().isEmpty() && command.scopes().isEmpty()) {
      return decision;
    }
    Subject subject = accepted.event().kind().subject();
    int addedBytes = command.payload(PayloadType.VALUE).map(payload -> payload.info().size()).orElse(0);
    byte[] head = inside.get(Family.HEADS, Keys.head(proposal.tenant(), subject, command.stream()));
    Usage change = accepted.event().usageChange(addedBytes, head,
        sequence -> entry(inside, sequence).payload(PayloadType.VALUE).map(PayloadInfo::size).orElse(0));
    int value = subject == Subject.SECRET ? addedBytes : 0;
    Refusal refusal = UsageLimits.refusal(0, tenant.settings(), usage(inside, proposal.tenant(), 0), change, value);
    for (int scope : command.scopes()) {
      byte[] limited = inside.get(Family.HEADS,
          Keys.head(proposal.tenant(), Subject.SCOPE, ScopeHead.stream(scope)));
      if (refusal == null && limited != null) {
        refusal = UsageLimits.refusal(scope, ScopeHead.decode(limited).limits(),
            usage(inside, proposal.tenant(), scope),
            change, value);
      }
    }
    return refusal == null ? decision : Decision.refuse(refusal);
  }

  private static Usage usage(Transaction inside, int tenant, int scope) {
    byte[] use = inside.get(Family.HEADS, Keys.head(0, Subject.USE, Usage.stream(tenant, scope)));
    return use == null ? Usage.NONE : Usage.decode(use);
  }

  /** Starts the new cluster epoch of a restored log; no proposal can. {@code request} is the same on all nodes. */
  void beginEpoch(Blinded request) {
    Cluster cluster = state.initialized();
    ClusterEvent event = ClusterEvent.epochAfter(cluster, state.sequence());
    append(batch, new Proposal(0, Blinded.NONE, request, 0, 0, 0, cluster.rootEpoch(),
        List.of(new EncryptedCommand(event, Blinded.NONE, 0, List.of(), List.of()))), 0,
        new Decision.Accepted(event, 0, 0));
  }

  private Outcome refused(Refusal refusal) {
    return new Outcome.Refused(refusal, state.sequence(), nextLogTime());
  }

  // ---- preconditions

  private @Nullable Refusal readiness(boolean control, Proposal proposal) {
    Cluster cluster = state.cluster();
    if (proposal.commands().getFirst().command().kind() == EntryKind.INITIALIZED) {
      return cluster == null ? null : new Refusal.AlreadyInitialized();
    }
    if (cluster == null || !cluster.distributed() && !control) {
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

  /** A tenant that is not active accepts only audit entries. */
  private @Nullable Refusal closed(Proposal proposal) {
    Tenant tenant = state.tenants().get(proposal.tenant());
    if (tenant == null || proposal.commands().getFirst().command().kind().subject() == Subject.AUDIT) {
      return null;
    }
    return switch (tenant.state()) {
      case ACTIVE -> null;
      case SUSPENDED -> new Refusal.TenantSuspended();
      case SEALED -> new Refusal.TenantSealed();
      case ERASED -> new Refusal.TenantErased();
    };
  }

  private boolean isCurrent(Revision revision) {
    byte[] head = batch.get(Family.HEADS, Keys.head(revision.tenant(), revision.subject(), revision.stream()));
    if (head == null) {
      return revision.sequence() == 0;
    }
    return revision.sequence() == (revision.subject() == Subject.SECRET
        ? Secret.decode(head).last()
        : MetadataHead.decode(head));
  }

  /**
   * Control proposals are encrypted with their tenant's key, or need none and have epoch 0. One under an older key is
   * rejected however long it waited, since re-encryption would miss it.
   */
  private boolean isEncryptedUnderAnOlderKey(Proposal proposal) {
    Tenant tenant = state.tenants().get(proposal.tenant());
    int epoch = proposal.commands().getFirst().keyEpoch();
    return tenant != null && epoch != 0 && epoch != tenant.keyEpoch();
  }

  private @Nullable Outcome repeated(Proposal proposal) {
    byte[] record = batch.get(Family.REQUESTS,
        Keys.request(proposal.tenant(), proposal.actor(), proposal.request()));
    if (record == null) {
      return null;
    }
    Outcome.Accepted earlier = Window.outcome(record, sequence -> entry(batch, sequence));
    byte[] then = batch.get(Family.PAYLOADS, Keys.payload(earlier.sequence(), PayloadType.REQUEST));
    EncryptedPayload now = proposal.commands().getFirst().payload(PayloadType.REQUEST).orElseThrow();
    return then != null && sameContent(then, now.stored()) ? earlier : refused(new Refusal.RequestReused());
  }

  /** Two unencrypted payloads have the same content if they differ only in their 32-byte salt. */
  private static boolean sameContent(byte[] a, byte[] b) {
    int content = 1 + 4 + 32;
    return a.length == b.length && Arrays.equals(a, content, a.length, b, content, b.length);
  }

  private static Header entry(Transaction rows, long sequence) {
    byte[] stored = rows.get(Family.ENTRIES, Keys.entry(sequence));
    if (stored == null) {
      throw new IllegalStateException("entry " + sequence + " is missing from the log");
    }
    return EntryCodec.header(stored);
  }

  private @Nullable Refusal expiryAndStaleness(Proposal proposal) {
    long logTime = nextLogTime();
    if (proposal.validUntil() < logTime) {
      return new Refusal.Expired();
    }
    if (proposal.validUntil() - logTime > MAX_AHEAD) {
      return new Refusal.TooEarly();
    }
    if (proposal.tenantAuthorization() < state.authorization(proposal.tenant())
        || proposal.systemAuthorization() < state.authorization(0)) {
      return new Refusal.StaleAuthorization();
    }
    Tenant tenant = state.tenants().get(proposal.tenant());
    boolean current = tenant != null
        && proposal.commands().stream().allMatch(c -> c.keyEpoch() == tenant.keyEpoch());
    return current ? null : new Refusal.StaleEpoch();
  }

  private long nextLogTime() {
    return Math.max(state.logTime() + 1, stamp);
  }

  // ---- the entry and what it changes

  private void append(Transaction inside, Proposal proposal, int ordinal, Decision.Accepted accepted) {
    EncryptedCommand command = proposal.commands().get(ordinal);
    Event event = accepted.event();
    long sequence = state.sequence() + 1;
    long logTime = nextLogTime();
    byte[] oldHead = inside.get(Family.HEADS,
        Keys.head(proposal.tenant(), event.kind().subject(), command.stream()));
    Cluster cluster = state.cluster();
    Header header = new Header(event.clusterEpoch(cluster == null ? 1 : cluster.clusterEpoch()), sequence,
        oldHead == null ? 0 : event.last(oldHead), proposal.tenant(), event.kind(), command.stream(), proposal.actor(),
        proposal.request(), ordinal, proposal.commands().size(), logTime, stamp, proposal.validUntil(),
        proposal.tenantAuthorization(), proposal.systemAuthorization(), command.keyEpoch(), proposal.rootEpoch(),
        accepted.version(), accepted.generation(), 0, command.scopes(),
        command.payloads().stream().map(EncryptedPayload::info).toList());
    Entry entry = new Entry(header, event);
    byte[] stored = EntryCodec.encode(entry);
    Evolver.Step step = Evolver.evolve(state, entry, stored, command.payloads(),
        command.command().reencryptedPayloads(), inside,
        window);
    step.changes().forEach(inside::stage);
    inside.stage(Change.put(Family.ENTRIES, Keys.entry(sequence), stored));
    TreeFill.nodes(inside, sequence, step.leaf()).forEach(inside::stage);
    state = step.state();
    applied.add(new Applied(entry, command.payloads()));
  }
}
