package io.spike.store.secret;

import org.jspecify.annotations.Nullable;
import java.util.function.LongUnaryOperator;
import io.spike.store.entry.Usage;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Event;
import io.spike.store.entry.Fields;
import io.spike.store.entry.MutableState;
import io.spike.store.entry.Header;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The changes to a secret's versions that the log records. A version is dropped when a write exceeds the secret's limit
 * on versions. The history period is the 30 days for which the value of a dropped or soft-deleted version is kept.
 */
public sealed interface SecretEvent extends Event {

  /** A secret has a new version, whose number is in the header. */
  sealed interface VersionAdded extends SecretEvent {

    /** How many versions the secret keeps from here on. */
    int maxVersions();

    /** Numbers of the versions that this dropped, ascending. */
    List<Long> dropped();
  }

  /** Values of a secret were permanently removed. */
  sealed interface ValuesRemoved extends SecretEvent {

    /** The secret's retained versions whose values this removed, ascending. */
    List<Long> versions();

    /** Further entries whose values are removed, ascending; may include those of {@link #versions}. */
    List<Long> entries();
  }

  /**
   * A new version, whose number is in the header.
   *
   * @param maxVersions number of versions kept
   * @param dropped numbers of the versions that this write dropped, ascending
   */
  record SecretWritten(int maxVersions, List<Long> dropped) implements VersionAdded {

    @Override
    public EntryKind kind() {
      return EntryKind.SECRET_WRITTEN;
    }

    @Override
    public byte[] encodeData() {
      return Fields.putNumbers(ByteBuffer.allocate(4 + Fields.size(dropped)).putInt(maxVersions), dropped).array();
    }
  }

  /** These versions are soft-deleted as of this entry's log time; ascending, empty if there was nothing to delete. */
  record SecretDeleted(List<Long> versions) implements SecretEvent {

    @Override
    public EntryKind kind() {
      return EntryKind.SECRET_DELETED;
    }

    @Override
    public byte[] encodeData() {
      return Fields.putNumbers(ByteBuffer.allocate(Fields.size(versions)), versions).array();
    }
  }

  /** These versions are visible again; ascending, never empty. */
  record SecretUndeleted(List<Long> versions) implements SecretEvent {

    @Override
    public EntryKind kind() {
      return EntryKind.SECRET_UNDELETED;
    }

    @Override
    public byte[] encodeData() {
      return Fields.putNumbers(ByteBuffer.allocate(Fields.size(versions)), versions).array();
    }
  }

  /**
   * Values were permanently removed on request.
   *
   * @param versions empty if the secret has none of the requested versions
   * @param entries the entries that wrote the versions named by number, even if the secret has dropped them; empty if
   *     the entry names none
   */
  record SecretDestroyed(List<Long> versions, List<Long> entries) implements ValuesRemoved {

    /** For versions that the secret still has. */
    public SecretDestroyed(List<Long> versions) {
      this(versions, List.of());
    }

    @Override
    public EntryKind kind() {
      return entries.isEmpty() ? EntryKind.SECRET_DESTROYED : EntryKind.SECRET_DESTROYED_BY_ENTRY;
    }

    @Override
    public byte[] encodeData() {
      int size = Fields.size(versions) + (entries.isEmpty() ? 0 : Fields.size(entries));
      ByteBuffer out = Fields.putNumbers(ByteBuffer.allocate(size), versions);
      return (entries.isEmpty() ? out : Fields.putNumbers(out, entries)).array();
    }
  }

  /**
   * Values were permanently removed after being unreadable for the history period.
   *
   * @param versions those of the versions that the secret still has
   * @param entries the entries that wrote all of the versions; never empty
   */
  record SecretPruned(List<Long> versions, List<Long> entries) implements ValuesRemoved {

    @Override
    public EntryKind kind() {
      return EntryKind.SECRET_PRUNED;
    }

    @Override
    public byte[] encodeData() {
      ByteBuffer out = ByteBuffer.allocate(Fields.size(versions) + Fields.size(entries));
      return Fields.putNumbers(Fields.putNumbers(out, versions), entries).array();
    }
  }

  /**
   * A version imported from another deployment; its original number is in the header. Times are as that deployment
   * reported them, in nanoseconds since 1970-01-01T00:00:00Z; the log time is the time of the import.
   *
   * @param maxVersions number of versions kept
   * @param created when the version was originally written
   * @param secretCreated when the secret was originally created
   * @param dropped numbers of the versions that this import dropped, ascending
   */
  record SecretImported(int maxVersions, long created, long secretCreated, List<Long> dropped)
      implements
        VersionAdded {

    @Override
    public EntryKind kind() {
      return EntryKind.SECRET_IMPORTED;
    }

    @Override
    public byte[] encodeData() {
      ByteBuffer out = ByteBuffer.allocate(4 + 8 + 8 + Fields.size(dropped)).putInt(maxVersions);
      return Fields.putNumbers(out.putLong(created).putLong(secretCreated), dropped).array();
    }
  }

  @Override
  default long lastSequence(byte[] head) {
    return Secret.decode(head).lastSequence();
  }

  @Override
  default Usage usageChange(int addedBytes, byte @Nullable [] head, LongUnaryOperator valueBytes) {
    Secret old = head == null ? null : Secret.decode(head);
    List<Secret.Version> removed = switch (this) {
      case VersionAdded e -> old == null ? List.of() : old.withValues(e.dropped());
      case ValuesRemoved e -> Secret.requireExisting(old).withValues(e.versions());
      case SecretDeleted _,SecretUndeleted _ -> List.of();
    };
    long bytes = -removed.stream().mapToLong(version -> valueBytes.applyAsLong(version.sequence())).sum();
    int before = old == null ? 0 : old.valueCount();
    int after = before - removed.size();
    if (this instanceof VersionAdded) {
      after++;
      bytes += addedBytes;
    }
    return new Usage(Integer.signum(after) - Integer.signum(before), after - before, bytes, 0);
  }

  @Override
  default void evolve(Header header, MutableState state) {
    byte[] head = state.head();
    Secret old = head == null ? null : Secret.decode(head);
    state.putHead(Secret.evolve(old, header, this).encode());
    if (this instanceof ValuesRemoved e) {
      // A version that is named by number and by entry is one change.
      SortedSet<Long> entries = new TreeSet<>(e.entries());
      Secret.requireExisting(old).versions(e.versions()).forEach(version -> entries.add(version.sequence()));
      entries.forEach(state::removeValue);
      if (!entries.isEmpty()) {
        state.recordRemoval();
      }
    }
  }

  static SecretEvent read(EntryKind kind, ByteBuffer in) {
    return switch (kind) {
      case SECRET_WRITTEN -> new SecretWritten(in.getInt(), Fields.readNumbers(in));
      case SECRET_DELETED -> new SecretDeleted(Fields.readNumbers(in));
      case SECRET_UNDELETED -> new SecretUndeleted(Fields.readNumbers(in));
      case SECRET_DESTROYED -> new SecretDestroyed(Fields.readNumbers(in));
      case SECRET_DESTROYED_BY_ENTRY -> new SecretDestroyed(Fields.readNumbers(in), Fields.readNumbers(in));
      case SECRET_PRUNED -> new SecretPruned(Fields.readNumbers(in), Fields.readNumbers(in));
      case SECRET_IMPORTED -> new SecretImported(in.getInt(), in.getLong(), in.getLong(), Fields.readNumbers(in));
      default -> throw new IllegalArgumentException("kind " + kind + " is not a secret event");
    };
  }
}
