package io.spike.store.secret;

import io.spike.store.entry.Fields;
import io.spike.store.entry.Header;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The stored current state of a secret: its versions and the log entries that hold their encrypted values. Its stream
 * is the log entries about it. Immutable. Times are nanoseconds since 1970-01-01T00:00:00Z.
 *
 * <p>Version numbers follow the rules of Go SPIKE, except that a number is never reused.
 *
 * @param generation counts the incarnations of this path, from 1
 * @param current the live version that reads return, 0 for none
 * @param oldest the oldest version as Go SPIKE reports it: the lowest live number as of the last delete or pruning, 0
 *     for none
 * @param highest the largest number ever assigned
 * @param maxVersions number of versions kept
 * @param created when the first version was written, by the clock of the deployment that wrote it
 * @param updated when the current version last changed, likewise
 * @param firstSequence sequence of the entry whose descriptor holds the path
 * @param lastSequence sequence of the stream's newest entry
 * @param versions the versions kept, including soft-deleted ones, ascending
 */
public record Secret(long generation, long current, long oldest, long highest, int maxVersions, long created,
    long updated, long firstSequence, long lastSequence, List<Version> versions) {

  private static final int FORMAT = 1;
  private static final int VERSION_BYTES = 5 * 8;
  private static final int FIRST_SEQUENCE_OFFSET = 2 + 8 * 4 + 4 + 8 * 2;

  /**
   * One version.
   *
   * @param number from 1
   * @param sequence the entry that wrote it
   * @param created log time of that entry, or the original time for an imported version
   * @param softDeletedAt when it was soft-deleted, 0 if it is not
   * @param destroyedAt when its value was permanently removed, 0 if it still exists
   */
  public record Version(long number, long sequence, long created, long softDeletedAt, long destroyedAt) {

    /** Whether readers may see it. */
    public boolean live() {
      return softDeletedAt == 0 && destroyedAt == 0;
    }

    /** Whether its value still exists, live or soft-deleted. */
    public boolean hasValue() {
      return destroyedAt == 0;
    }

    /** Whether undelete can bring it back. */
    public boolean isSoftDeleted() {
      return softDeletedAt != 0 && destroyedAt == 0;
    }

    private Version withDeleted(long time) {
      return new Version(number, sequence, created, time, destroyedAt);
    }

    private Version withDestroyed(long time) {
      return new Version(number, sequence, created, softDeletedAt, time);
    }
  }

  /** Whether any version is readable. */
  public boolean isLive() {
    return current != 0;
  }

  /** How many of its versions have their value. */
  int valueCount() {
    return Math.toIntExact(versions.stream().filter(Version::hasValue).count());
  }

  /** The versions with these numbers, found in a single pass. */
  public List<Version> versions(Collection<Long> numbers) {
    if (numbers.isEmpty()) {
      return List.of();
    }
    Set<Long> selected = Set.copyOf(numbers);
    return versions.stream().filter(version -> selected.contains(version.number)).toList();
  }

  /** The versions with these numbers that still have their value. */
  List<Version> withValues(Collection<Long> numbers) {
    return versions(numbers).stream().filter(Version::hasValue).toList();
  }

  /** The version with this number, even if soft-deleted. Linear search. */
  public Optional<Version> version(long number) {
    return versions.stream().filter(v -> v.number == number).findFirst();
  }

  /** The live version with this number; 0 means current. */
  public Optional<Version> live(long number) {
    return version(number == 0 ? current : number).filter(Version::live);
  }

  /**
   * The state after the next entry of this stream; must handle every event that was ever accepted.
   *
   * @param secret the state so far, null before the first entry
   */
  public static Secret evolve(@Nullable Secret secret, Header header, SecretEvent event) {
    return switch (event) {
      case SecretEvent.SecretWritten e ->
        new NewVersion(header, header.logTime(), header.logTime(), e.maxVersions(), e.dropped())
            .addTo(secret);
      case SecretEvent.SecretImported e ->
        new NewVersion(header, e.created(), e.secretCreated(), e.maxVersions(), e.dropped())
            .addTo(secret);
      case SecretEvent.SecretDeleted e -> requireExisting(secret).withSoftDeleted(header, e.versions());
      case SecretEvent.SecretUndeleted e -> requireExisting(secret).withUndeleted(header, e.versions());
      case SecretEvent.ValuesRemoved e -> requireExisting(secret).withDestroyed(header, e.versions());
    };
  }

  static Secret requireExisting(@Nullable Secret secret) {
    if (secret == null) {
      throw new IllegalArgumentException("the first event of a secret must write a version");
    }
    return secret;
  }

  /** A newly written or imported version, with its creation time and that of the secret if this version creates it. */
  private record NewVersion(Header header, long created, long secretCreated, int maxVersions, List<Long> dropped) {

    Secret addTo(@Nullable Secret secret) {
      Version version = new Version(header.version(), header.sequence(), created, 0, 0);
      if (secret == null) {
        return new Secret(header.generation(), version.number, version.number, version.number, maxVersions,
            secretCreated, created, header.sequence(), header.sequence(), List.of(version));
      }
      Set<Long> droppedNumbers = Set.copyOf(dropped);
      List<Version> kept = new ArrayList<>(secret.versions.size() + 1);
      for (Version old : secret.versions) {
        if (!droppedNumbers.contains(old.number)) {
          kept.add(old);
        }
      }
      kept.add(version);
      long oldest = dropped.isEmpty() ? secret.oldest : kept.getFirst().number;
      return new Secret(header.generation(), version.number, oldest, version.number, maxVersions, secret.created,
          created, secret.firstSequence, header.sequence(), List.copyOf(kept));
    }
  }

  private Secret withSoftDeleted(Header header, List<Long> numbers) {
    return withUnreadableVersions(header, numbers, version -> version.withDeleted(header.logTime()));
  }

  private Secret withDestroyed(Header header, List<Long> numbers) {
    return withUnreadableVersions(header, numbers, version -> version.withDestroyed(header.logTime()));
  }

  private Secret withUnreadableVersions(Header header, List<Long> numbers, UnaryOperator<Version> change) {
    Set<Long> selected = Set.copyOf(numbers);
    List<Version> next = versions.stream().map(v -> selected.contains(v.number) ? change.apply(v) : v).toList();
    boolean affectsCurrent = numbers.contains(current);
    long newCurrent = affectsCurrent ? highestLive(next) : current;
    return new Secret(generation, newCurrent, lowestLive(next), highest, maxVersions, created,
        affectsCurrent ? header.logTime() : updated, firstSequence, header.sequence(), next);
  }

  private Secret withUndeleted(Header header, List<Long> numbers) {
    Set<Long> selected = Set.copyOf(numbers);
    List<Version> next = versions.stream().map(v -> selected.contains(v.number) ? v.withDeleted(0) : v).toList();
    long restored = numbers.getLast();
    return new Secret(generation, Math.max(restored, current), lowestLive(next), highest, maxVersions, created,
        restored > current ? header.logTime() : updated, firstSequence, header.sequence(), next);
  }

  private static long highestLive(List<Version> versions) {
    return versions.stream().filter(Version::live).mapToLong(Version::number).max().orElse(0);
  }

  private static long lowestLive(List<Version> versions) {
    return versions.stream().filter(Version::live).mapToLong(Version::number).min().orElse(0);
  }

  /** The stored form, as specified in docs/reference/verify.md. */
  public byte[] encode() {
    ByteBuffer out = ByteBuffer.allocate(2 + 8 * 4 + 4 + 8 * 4 + 4 + VERSION_BYTES * versions.size());
    out.putShort((short) FORMAT).putLong(generation).putLong(current).putLong(oldest)
        .putLong(highest);
    out.putInt(maxVersions).putLong(created).putLong(updated).putLong(firstSequence)
        .putLong(lastSequence).putInt(versions.size());
    for (Version v : versions) {
      out.putLong(v.number()).putLong(v.sequence()).putLong(v.created()).putLong(v.softDeletedAt())
          .putLong(v.destroyedAt());
    }
    return out.array();
  }

  /** The {@link Secret#firstSequence} of a stored head, without reading the rest. */
  public static long firstSequence(byte[] stored) {
    ByteBuffer in = ByteBuffer.wrap(stored);
    Fields.requireFormat(in, FORMAT, "secret head");
    return in.getLong(FIRST_SEQUENCE_OFFSET);
  }

  /** Reads what {@link #encode} wrote; throws {@link IllegalArgumentException} for an unknown format. */
  public static Secret decode(byte[] stored) {
    ByteBuffer in = ByteBuffer.wrap(stored);
    Fields.requireFormat(in, FORMAT, "secret head");
    long generation = in.getLong();
    long current = in.getLong();
    long oldest = in.getLong();
    long highest = in.getLong();
    int maxVersions = in.getInt();
    long created = in.getLong();
    long updated = in.getLong();
    long firstSequence = in.getLong();
    long lastSequence = in.getLong();
    List<Version> versions = new ArrayList<>();
    for (int n = in.getInt(); n > 0; n--) {
      versions.add(new Version(in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong()));
    }
    return new Secret(generation, current, oldest, highest, maxVersions, created, updated, firstSequence, lastSequence,
        List.copyOf(versions));
  }
}
