package io.spike.store.restore;

import io.spike.store.EventStore;
import io.spike.store.StoredTransitKeys;
import io.spike.store.UndoneKeyChanges;
import io.spike.store.crypto.Crypto;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.metadata.MetadataCommand;
import io.spike.store.metadata.MetadataHead;
import io.spike.store.metadata.RecordKind;
import io.spike.store.metadata.StoredRecord;
import io.spike.store.metadata.StoredSecretId;
import io.spike.store.proposal.Mutation;
import io.spike.store.restore.LocalWriter.NotWrittenException;
import io.spike.store.secret.Secret;
import io.spike.store.secret.SecretCommand;
import io.spike.store.segment.SegmentEvent;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantEvent;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Repeats later erasures and destructions in the earlier state, whose copy already lacks their values. Use once. */
public final class LaterErasures {

  private static final int SYSTEM = 0;

  private final Rollback rollback;
  private final EventStore latest;
  private final EventStore earlier;
  private final LocalWriter writer;
  private final List<String> effects = new ArrayList<>();

  public LaterErasures(Rollback rollback, LocalWriter writer) {
    this.rollback = rollback;
    this.latest = rollback.latest();
    this.earlier = rollback.earlier();
    this.writer = writer;
  }

  /**
   * Returns one clause for each.
   *
   * @throws NotWrittenException if the earlier state must not be restored
   */
  public List<String> repeat() throws IOException, NotWrittenException {
    for (Tenant tenant : earlier.state().tenants().values()) {
      if (tenant.state() != Tenant.State.ERASED && !rollback.keepsTenant(tenant.number())) {
        eraseTenant(tenant.number());
      }
    }
    replaceErasedRecords();
    Set<EntryKind> removals = EnumSet.of(EntryKind.SECRET_DESTROYED, EntryKind.SECRET_DESTROYED_BY_ENTRY,
        EntryKind.SECRET_PRUNED);
    for (List<Header> stream : rollback.laterStreams(removals::contains)) {
      markDestroyed(stream.getLast());
    }
    return effects;
  }

  private void eraseTenant(int number) throws IOException, NotWrittenException {
    Header erasure = latest.log().requireEntry(Rollback.tenant(latest, number).lifecycle().erasureSequence()).header();
    String effect = rollback.describeTenant(number) + ": erased at " + UndoneKeyChanges.when(erasure);
    requireNone(Rollback.whyUnreadable(earlier, SYSTEM), effect);
    writer.write(SYSTEM, erasure,
        Mutation.of(earlier.tenants().name(number).orElseThrow(), new TenantEvent.TenantErased(number)));
    // The cluster finishes what has to wait for a root key rotation or for compaction.
    while (earlier.state().requireCluster().rotation() == null) {
      Optional<byte[]> step = earlier.tenantErasure().proposeNextRemoval(Rollback.tenant(earlier, number),
          LocalWriter.callerRepeating(erasure));
      if (step.isEmpty()) {
        break;
      }
      writer.apply(step.get());
    }
    effects.add(effect);
  }

  /** A transit key cannot be without content, so it takes its oldest state that was not erased. */
  private void replaceErasedRecords() throws IOException, NotWrittenException {
    long erasedUpTo = rollback.laterStreams(kind -> kind == EntryKind.LOG_COMPACTED).stream().flatMap(List::stream)
        .mapToLong(
            header -> SegmentEvent.replacedRecordsErasedUpTo(latest.log().requireEntry(header.sequence()).event()))
        .max().orElse(0);
    Map<Integer, Header> changedKeyLists = new TreeMap<>();
    for (List<Header> stream : rollback.laterStreams(kind -> kind == EntryKind.NOTE_WRITTEN)) {
      Header first = stream.getFirst();
      long kept = first.previousSequence();
      boolean mayBeErased = first.sequence() <= erasedUpTo || latest.log().replacesRecordErasedByRestore(first);
      if (!mayBeErased || kept > rollback.lastKept() || latest.log().entry(kept).isEmpty()
          || earlier.log().hasPayload(kept, PayloadType.VALUE)) {
        continue;
      }
      int tenant = first.tenant();
      String effect = " of " + rollback.describeTenant(tenant) + ": erased after its change at "
          + UndoneKeyChanges.when(first);
      requireNone(rollback.whyUnreadable(tenant), "transit key or secret IDs" + effect);
      String name = Rollback.nameAt(latest, first.sequence());
      Optional<String> key = RecordKind.TRANSIT_KEY.keyOf(name);
      if (key.isPresent()) {
        Header source = UndoneKeyChanges.firstNotErased(latest, stream);
        copyRecord(name, kept, source);
        effects
            .add("transit key " + key.get() + effect + ", so it takes its state of " + UndoneKeyChanges.when(source));
      }
      if (key.isPresent() || name.equals(RecordKind.TRANSIT_KEY_NAMES.name())) {
        changedKeyLists.put(tenant, first);
      }
      RecordKind.SECRET_IDS.keyOf(name)
          .ifPresent(bucket -> effects.add("some secret IDs of role " + StoredSecretId.roleOf(bucket) + effect));
    }
    for (Header cause : changedKeyLists.values()) {
      rebuildKeyList(cause);
    }
  }

  private void copyRecord(String name, long replaced, Header source) throws IOException, NotWrittenException {
    // Unlike a revocation, the content may be of any newer format.
    writer.requireFeatureLevel(latest.state().requireCluster().featureLevel());
    byte[] content = RecordKind.TRANSIT_KEY.keyOf(name).isPresent()
        ? StoredTransitKeys.of(latest).readContent(source.sequence())
        : latest.metadata().readContent(source.sequence());
    try {
      writer.write(source.tenant(), source, Mutation.of(name, new MetadataCommand.WriteMetadata(replaced), content));
    } finally {
      Crypto.wipe(content);
    }
  }

  private void rebuildKeyList(Header cause) throws IOException, NotWrittenException {
    int tenant = cause.tenant();
    List<BlindedName> records = new ArrayList<>();
    earlier.log().forEachMetadataRecord(tenant, records::add);
    NavigableSet<String> names = new TreeSet<>();
    for (BlindedName record : records) {
      long head = MetadataHead.decode(earlier.log().metadataHead(tenant, record).orElseThrow());
      RecordKind.TRANSIT_KEY.keyOf(Rollback.nameAt(earlier, head)).ifPresent(name -> {
        try (StoredTransitKeys.Slot slot = StoredTransitKeys.of(earlier).find(tenant, name)) {
          if (slot.key() != null) {
            names.add(name);
          }
        }
      });
    }
    long list = earlier.metadata().sequence(tenant, RecordKind.TRANSIT_KEY_NAMES.name());
    writer.write(tenant, cause,
        new StoredRecord<>(RecordKind.TRANSIT_KEY_NAMES, "", list, Optional.empty()).replace(names, ""));
  }

  private void markDestroyed(Header removal) throws IOException, NotWrittenException {
    int tenant = removal.tenant();
    List<Secret.Version> gone = earlier.log().secret(tenant, removal.stream()).stream()
        .flatMap(secret -> secret.versions().stream())
        .filter(version -> version.hasValue() && !earlier.log().hasPayload(version.sequence(), PayloadType.VALUE))
        .toList();
    if (gone.isEmpty()) {
      return;
    }
    List<Long> numbers = gone.stream().map(Secret.Version::number).toList();
    boolean isReadable = Rollback.whyUnreadable(earlier, tenant).isEmpty();
    String path = isReadable ? Rollback.nameAt(earlier, gone.getFirst().sequence()) : "(name encrypted)";
    boolean isWritable = isReadable && Rollback.tenant(earlier, tenant).state() == Tenant.State.ACTIVE;
    if (isWritable) {
      writer.write(tenant, removal, Mutation.of(path, new SecretCommand.DestroyVersions(numbers)));
    }
    effects.add("secret " + path + " of " + rollback.describeTenant(tenant) + ": version "
        + numbers.stream().map(String::valueOf).collect(Collectors.joining(", "))
        + " destroyed at " + UndoneKeyChanges.when(removal) + (isWritable ? "" : "; its metadata will not say so"));
  }

  private static void requireNone(Optional<String> obstacle, String effect) throws NotWrittenException {
    if (obstacle.isPresent()) {
      throw new NotWrittenException(effect + "; " + obstacle.get());
    }
  }
}
