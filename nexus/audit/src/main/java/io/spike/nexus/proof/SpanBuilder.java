package io.spike.nexus.proof;

import io.spike.api.AuditSpan;
import io.spike.api.ErrorCode;
import io.spike.nexus.call.Failure;
import io.spike.nexus.log.VisibleEntries;
import io.spike.store.EventStore;
import io.spike.store.audit.AuditEvent;
import io.spike.store.audit.RetentionState.AuditKind;
import io.spike.store.checkpoint.CheckpointState;
import io.spike.store.entry.Entry;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Header;
import io.spike.store.history.AuditLogReader;
import io.spike.store.history.LoggedEntry;
import io.spike.store.merkle.MerkleTree;
import io.spike.store.tenant.Tenant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Builds the proof of consecutive log entries for one caller. Needs an unsealed store. Not thread-safe. */
public final class SpanBuilder {

  /** In base64, this is the largest file that {@code spike audit verify} reads. */
  private static final long MAX_BYTES = 48 << 20;

  private final EventStore store;
  private final AuditLogReader log;
  private final VisibleEntries visible;
  private final EntryDiscloser discloser;
  private final SortedSet<Long> leaves = new TreeSet<>();
  private final List<AuditSpan.Entry> entries = new ArrayList<>();
  /** For each tenant in the span, the kinds of its records there that have expired. */
  private final Map<Integer, Set<AuditKind>> expiredByTenant = new HashMap<>();
  private final SortedMap<Long, LoggedEntry> support = new TreeMap<>();
  private long bytes;

  public SpanBuilder(EventStore store, AuditLogReader log, VisibleEntries visible) {
    this.store = store;
    this.log = log;
    this.visible = visible;
    this.discloser = new EntryDiscloser(store, visible::includes, /* withPolicyText= */ false);
  }

  /** Adds the next entry, which the caller may see. */
  public void add(LoggedEntry logged) throws Failure {
    Header header = logged.header();
    entries.add(discloser.disclose(logged));
    leaves.add(header.sequence() - 1);
    // After disclosure, so that a concurrent seal or expiry cannot leave an unexplained omission.
    for (int tenant : discloser.tenantsOf(logged)) {
      requireUnsealed(tenant, header.sequence());
      Set<AuditKind> expired = expiredByTenant.computeIfAbsent(tenant, _ -> EnumSet.noneOf(AuditKind.class));
      EntryKind kind = header.kind() == EntryKind.ACCESS_BATCH ? EntryKind.ACCESS_RECORDED : header.kind();
      Stream.of(AuditKind.values()).filter(records -> records.isStoredIn(kind)
          && store.log().retention(tenant).removedUpTo(records) >= header.sequence()).forEach(expired::add);
    }
    bytes += EntryDiscloser.size(entries.getLast());
    if (bytes > MAX_BYTES) {
      throw Failure.badRequest("the span has more than " + (MAX_BYTES >> 20) + " MiB of records; prove entries "
          + (leaves.first() + 1) + " to " + (header.sequence() - 1) + " and the rest separately");
    }
  }

  /** A span must disclose the content of all its entries, or it proves nothing. */
  private void requireUnsealed(int number, long sequence) throws Failure {
    Tenant tenant = store.state().tenants().get(number);
    if (tenant != null && tenant.state() == Tenant.State.SEALED) {
      throw Failure.of(ErrorCode.TENANT_SEALED, "entry " + sequence + " belongs to tenant "
          + store.tenants().name(number).orElse("") + ", which is sealed; unseal the tenant to create this proof");
    }
  }

  /** Adds the entries outside of the span that a verifier needs: those that name its tenants or removed its records. */
  public void addSupport() {
    expiredByTenant.forEach((number, expired) -> {
      Tenant tenant = Objects.requireNonNull(store.state().tenants().get(number));
      addSupport(tenant.firstSequence());
      addSupport(tenant.lifecycle().erasureSequence());
      expired.forEach(records -> addSupport(newestRemoval(number, records)));
    });
  }

  private void addSupport(long sequence) {
    if (sequence != 0 && !leaves.contains(sequence - 1)) {
      log.entry(sequence).filter(visible::includes).ifPresent(logged -> support.put(sequence, logged));
    }
  }

  /** Records expire oldest first, so the newest removal accounts for all earlier ones. */
  private long newestRemoval(int tenant, AuditKind records) {
    Entry entry = store.log().requireEntry(store.log().retention(tenant).lastSequence());
    while (!(entry.event() instanceof AuditEvent.RecordsRemoved removal && removal.records() == records)) {
      entry = store.log().requireEntry(entry.header().previousSequence());
    }
    return entry.header().sequence();
  }

  /** The newest entry in the proof. */
  long lastSequence() {
    return Math.max(leaves.last() + 1, support.isEmpty() ? 0 : support.lastKey());
  }

  /** Builds the proof under a checkpoint that covers {@link #lastSequence}. */
  public AuditSpan build(CheckpointState checkpoint) {
    MerkleTree tree = log.tree();
    List<AuditSpan.Support> proofs = new ArrayList<>();
    support.forEach((sequence, logged) -> proofs.add(new AuditSpan.Support(logged.bytes(),
        tree.inclusionProof(sequence - 1, checkpoint.treeSize()), discloser.disclose(logged).parts())));
    return new AuditSpan(AuditSpan.formatFor(entries, proofs), Prover.logKeyId(store), checkpoint.checkpoint(),
        leaves.first() + 1, tree.multiProof(leaves, checkpoint.treeSize()), entries, proofs,
        AuditSpan.hasBatches(entries) ? Integer.toUnsignedLong(visible.onlyTenant()) : 0);
  }
}
