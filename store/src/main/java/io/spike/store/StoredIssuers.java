package io.spike.store;

import io.spike.store.cluster.FeatureLevel;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.SealedException;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Subject;
import io.spike.store.issuer.IssuerCommand;
import io.spike.store.issuer.IssuerDifference;
import io.spike.store.issuer.IssuerHead;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.proposal.Mutation;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads the stored definitions of trusted JWT issuers. Thread-safe; throws {@link SealedException} without the tenant's
 * keys.
 */
public final class StoredIssuers {

  private final LogStore log;
  private final SealManager sealManager;
  private final StoredMetadata metadata;
  private volatile @Nullable Heads newestHeads;

  /** The issuers by tenant, read after the log had reached a state. */
  private record Heads(LogState state, Map<Integer, List<IssuerHead>> byTenant) {}

  StoredIssuers(LogStore log, SealManager sealManager, StoredMetadata metadata) {
    this.log = log;
    this.sealManager = sealManager;
    this.metadata = metadata;
  }

  public IssuerHead head(int tenant, String name) {
    return log.issuer(tenant,
        SealManager.requireKeys(sealManager.requireUnsealed(), tenant).blindPath(Subject.ISSUER, name));
  }

  /** Reports and plans ask for them once for each row, and each time would need a scan of the database. */
  @SuppressWarnings("ReferenceEquality") // a snapshot can replace a state with an equal one
  private List<IssuerHead> heads(int tenant) {
    LogState state = log.state();
    Heads heads = newestHeads;
    if (heads == null || heads.state != state) {
      heads = new Heads(state, new ConcurrentHashMap<>());
      newestHeads = heads;
    }
    return heads.byTenant.computeIfAbsent(tenant, log::issuers);
  }

  /** The entries that hold the definitions of a tenant's current issuers. Needs no keys. */
  public List<Long> definitionSequences(int tenant) {
    return heads(tenant).stream().filter(IssuerHead::exists).map(IssuerHead::lastSequence).toList();
  }

  /** The same as of the entry at {@code upTo}. */
  public List<Long> definitionSequences(int tenant, long upTo) {
    return heads(tenant).stream().map(head -> definitionSequence(head, upTo)).filter(sequence -> sequence != 0)
        .toList();
  }

  /** The entries that deleted a tenant's issuers, unless their names are in use again. Needs no keys. */
  public List<Long> deletionSequences(int tenant) {
    return heads(tenant).stream().filter(head -> !head.exists()).map(IssuerHead::lastSequence).toList();
  }

  /** The definition in the entry at {@code sequence}: JSON text. */
  byte[] definition(long sequence) {
    byte[] stored = metadata.decrypt(sequence);
    Deque<IssuerDifference> differences = new ArrayDeque<>();
    long at = sequence;
    for (var next = IssuerDifference.decode(stored); next.isPresent(); next = IssuerDifference.decode(stored)) {
      differences.push(next.get());
      at = log.requireEntry(at).header().previousSequence();
      stored = metadata.decrypt(at);
    }
    for (IssuerDifference difference : differences) {
      stored = difference.applyTo(stored);
    }
    return stored;
  }

  /** Creates or replaces an issuer, unless its head has changed. */
  public Mutation replace(String name, IssuerHead head, byte[] definition) {
    long previous = head.lastSequence();
    IssuerCommand command = new IssuerCommand.WriteIssuer(previous);
    if (log.state().requireCluster().featureLevel() < FeatureLevel.RECORD_REMOVAL) {
      return Mutation.of(name, command, definition);
    }
    byte[] value = head.exists()
        ? IssuerDifference.encodeSmallest(definition(previous),
            IssuerDifference.decode(metadata.decrypt(previous)).map(IssuerDifference::cost).orElse(0), definition)
        : definition;
    // A retry may have another difference, so the definition, which includes the name, identifies the request.
    return new Mutation.Planned(name, command, value, Crypto.sha256(definition), List.of());
  }

  /** The entry with the issuer's definition as of the entry at {@code upTo}; 0 if it did not exist then. */
  public long definitionSequence(int tenant, String name, long upTo) {
    return definitionSequence(head(tenant, name), upTo);
  }

  private long definitionSequence(IssuerHead head, long upTo) {
    long sequence = head.lastSequence();
    while (sequence > upTo) {
      sequence = log.requireEntry(sequence).header().previousSequence();
    }
    return sequence != 0 && log.requireEntry(sequence).header().kind() == EntryKind.ISSUER_WRITTEN ? sequence : 0;
  }
}
