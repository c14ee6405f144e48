package io.spike.nexus.secret;

import io.spike.store.EventStore;
import io.spike.store.entry.Entry;
import io.spike.store.projection.DecryptedDescriptor;
import io.spike.store.secret.Secret;
import io.spike.store.secret.SecretEvent;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Finds the change to undo among a secret's log entries. For one request. */
final class ChangeFinder {

  /** A deletion that this many entries have followed is no longer of interest. */
  private static final int MAX_ENTRIES_AFTER_DELETION = 100;

  private final EventStore store;
  private final MetadataReader metadata;
  private final long from;
  private long entriesRead;

  /** @param later the newest entry that an undo would revert although it was not selected; null if there is none */
  record Found(Entry first, @Nullable Entry later) {}

  /** @param from only entries after this sequence are considered */
  ChangeFinder(EventStore store, MetadataReader metadata, long from) {
    this.store = store;
    this.metadata = metadata;
    this.from = from;
  }

  /**
   * The latest delete of a version that was current, even if it has been undone. Otherwise, repeating an undo would go on
   * to an earlier deletion.
   */
  Optional<Found> findDeletion(int tenant, String path, Secret secret) {
    Entry later = null;
    long at = secret.lastSequence();
    for (int i = 0; at > from && i <= MAX_ENTRIES_AFTER_DELETION; i++) {
      Entry entry = read(at);
      if (entry.event() instanceof SecretEvent.SecretDeleted(List<Long> versions)
          && versions.contains(metadata.secretAt(tenant, path, at - 1).fallbackVersionNumber())) {
        return Optional.of(new Found(entry, later));
      }
      if (later == null && entry.event() instanceof SecretEvent.VersionAdded) {
        later = entry;
      }
      at = entry.header().previousSequence();
    }
    return Optional.empty();
  }

  /**
   * The changes up to a sequence or, without one, only the first change.
   *
   * @param actor selects the changes of one SPIFFE ID; empty for all
   */
  Optional<Found> findChanges(Secret secret, OptionalLong until, String actor) {
    Found found = null;
    Entry later = null;
    for (long at = secret.lastSequence(); at > from;) {
      Entry entry = read(at);
      if (!(entry.event() instanceof SecretEvent.SecretPruned)) {
        boolean isSelected = at <= until.orElse(at) && (actor.isEmpty() || actor.equals(actorOf(entry)));
        if (isSelected) {
          found = new Found(entry, later);
        }
        if (later == null && (!isSelected || until.isEmpty()) && !isUndeleteOfOlderVersions(entry, secret)) {
          later = entry;
        }
      }
      at = entry.header().previousSequence();
    }
    return Optional.ofNullable(found);
  }

  /** An undo that was interrupted before its write leaves such an entry, and must be able to continue. */
  private static boolean isUndeleteOfOlderVersions(Entry entry, Secret secret) {
    return entry.event() instanceof SecretEvent.SecretUndeleted(List<Long> versions)
        && versions.getLast() < secret.current();
  }

  String actorOf(Entry entry) {
    return store.history().descriptor(entry.header().sequence()).map(DecryptedDescriptor::actor).orElse("");
  }

  long entriesRead() {
    return entriesRead;
  }

  private Entry read(long sequence) {
    entriesRead++;
    return store.log().requireEntry(sequence);
  }
}
