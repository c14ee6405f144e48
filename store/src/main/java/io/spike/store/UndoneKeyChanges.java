package io.spike.store;

import io.spike.store.entry.BlindedName;
import io.spike.store.entry.Entry;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.Subject;
import io.spike.store.log.LogPosition;
import io.spike.store.metadata.RecordKind;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.transit.TransitKey;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the transit and cipher keys that change if a log is cut off after an entry. Works on a sealed store too, but can
 * then give only the positions of a transit key's changes. Not thread-safe; the log must not change meanwhile.
 */
public final class UndoneKeyChanges {

  private final EventStore store;
  private final long lastKept;

  private record Stream(int tenant, BlindedName name) {

    static Stream of(Header header) {
      return new Stream(header.tenant(), header.stream());
    }
  }

  private UndoneKeyChanges(EventStore store, long lastKept) {
    this.store = store;
    this.lastKept = lastKept;
  }

  /** One clause for each affected key, without key material; empty only if no key is affected. */
  public static List<String> describe(EventStore store, long lastKept) {
    return new UndoneKeyChanges(store, lastKept).describe();
  }

  private List<String> describe() {
    List<String> effects = new ArrayList<>();
    Set<Stream> candidates = new HashSet<>();
    Map<Stream, List<Header>> undone = new LinkedHashMap<>();
    for (long at = 1; at <= store.state().sequence(); at++) {
      Entry entry = store.log().entryAtOrAfter(at);
      Header header = entry.header();
      at = header.sequence();
      if (mayCreateTransitKey(header)) {
        candidates.add(Stream.of(header));
      }
      if (at > lastKept && header.kind().subject() == Subject.NOTE && candidates.contains(Stream.of(header))) {
        undone.computeIfAbsent(Stream.of(header), _ -> new ArrayList<>()).add(header);
      } else if (at > lastKept) {
        describeCipherKey(entry).ifPresent(effects::add);
      }
    }
    undone.values().forEach(changes -> describeTransitKey(changes).ifPresent(effects::add));
    return effects;
  }

  /** A record's name is encrypted, but a new key is always followed by its tenant's key list, in one proposal. */
  private boolean mayCreateTransitKey(Header header) {
    return header.kind() == EntryKind.NOTE_WRITTEN && !header.isTemporary()
        && header.ordinal() < header.commandCount() - 1
        && store.log().entry(header.sequence() + 1).filter(next -> next.header().kind() == EntryKind.NOTE_WRITTEN)
            .isPresent();
  }

  private Optional<String> describeCipherKey(Entry entry) {
    return Optional.ofNullable(switch (entry.event()) {
      case TenantEvent.TenantCreated e -> owner(e.number()) + ": lost with the tenant, created";
      case TenantEvent.CipherKeyRotated e -> owner(e.tenant()) + ": loses version " + e.epoch() + ", created";
      case TenantEvent.CipherKeyImported e -> owner(e.tenant()) + ": loses the key that was imported";
      default -> null;
    }).map(effect -> "cipher key of " + effect + " at " + when(entry.header()));
  }

  private Optional<String> describeTransitKey(List<Header> changes) {
    Header first = changes.getFirst();
    Header last = changes.getLast();
    if (Objects.requireNonNull(store.state().tenants().get(first.tenant())).state() == Tenant.State.ERASED) {
      return Optional.empty();
    }
    String owner = owner(first.tenant());
    String unknown = "versions may be lost, or deleted ones return; changed " + (changes.size() == 1
        ? "at " + when(first)
        : changes.size() + " times from " + when(first) + " to " + when(last));
    if (!store.sealManager().isUnsealed() || !store.keys().isTenantLoaded(first.tenant())) {
      return Optional.of("transit key (name encrypted) of " + owner + ": " + unknown);
    }
    return RecordKind.TRANSIT_KEY.keyOf(store.history().descriptor(last.sequence()).orElseThrow().path())
        .flatMap(name -> {
          long kept = first.previousSequence();
          boolean isErased = kept != 0 && !store.log().hasPayload(kept, PayloadType.VALUE);
          String effect = compare(isErased ? firstNotErased(store, changes).sequence() : kept, last.sequence());
          if (isErased) {
            effect = "its state of that time was erased" + (effect.isEmpty() ? "" : "; " + effect);
          }
          return effect.isEmpty()
              ? Optional.empty()
              : Optional.of("transit key " + name + " of " + owner + ": " + effect);
        });
  }

  /** Of a transit key's later changes, the one that a restore repeats if the earlier state was erased. */
  public static Header firstNotErased(EventStore store, List<Header> changes) {
    return changes.stream().filter(change -> store.log().hasPayload(change.sequence(), PayloadType.VALUE)).findFirst()
        .orElseThrow();
  }

  private String compare(long keptSequence, long newestSequence) {
    try (TransitKey kept = read(keptSequence); TransitKey newest = read(newestSequence)) {
      List<Integer> lost = versions(newest, version -> !haveSameVersion(kept, newest, version));
      List<Integer> revived = versions(kept, version -> canDecrypt(kept, version)
          && !(haveSameVersion(kept, newest, version) && canDecrypt(newest, version)));
      List<String> effects = new ArrayList<>();
      if (!lost.isEmpty()) {
        effects.add((kept == null ? "is lost, with " : "loses ") + format(lost));
      }
      if (!revived.isEmpty()) {
        effects.add((newest == null ? "was deleted, and returns with " : "decrypts again with ") + format(revived));
      }
      if (kept != null && newest != null && !kept.settings().equals(newest.settings())) {
        effects.add("returns to its earlier settings");
      }
      return String.join("; ", effects);
    }
  }

  private @Nullable TransitKey read(long sequence) {
    return sequence == 0
        ? null
        : RecordKind.TRANSIT_KEY.decode(StoredTransitKeys.of(store).readContent(sequence)).orElse(null);
  }

  private static List<Integer> versions(@Nullable TransitKey key, IntPredicate isSelected) {
    return key == null
        ? List.of()
        : IntStream.rangeClosed(key.firstVersion(), key.latestVersion()).filter(isSelected).boxed().toList();
  }

  /** A key that is deleted and created again reuses its numbers. */
  private static boolean haveSameVersion(@Nullable TransitKey one, @Nullable TransitKey other, int version) {
    return one != null && other != null && one.hasVersion(version) && other.hasVersion(version)
        && one.created(version) == other.created(version);
  }

  private static boolean canDecrypt(@Nullable TransitKey key, int version) {
    return key != null && version >= key.settings().minDecryptionVersion();
  }

  private static String format(List<Integer> versions) {
    return versions.size() == 1
        ? "version " + versions.getFirst()
        : "versions " + versions.getFirst() + " to " + versions.getLast();
  }

  private String owner(int tenant) {
    return describeTenant(store, tenant);
  }

  /** By number if the store is sealed. */
  public static String describeTenant(EventStore store, int tenant) {
    Optional<String> name = store.sealManager().isUnsealed() ? store.tenants().name(tenant) : Optional.empty();
    return tenant == 0 ? "the system tenant" : "tenant " + name.orElse("#" + Integer.toUnsignedString(tenant));
  }

  /** An entry's position and time. */
  public static String when(Header header) {
    return new LogPosition(header.clusterEpoch(), header.sequence()) + " ("
        + Instant.ofEpochSecond(0, header.logTime()).truncatedTo(ChronoUnit.SECONDS) + ")";
  }
}
