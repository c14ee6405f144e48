package io.spike.store.metadata;

import com.google.protobuf.InvalidProtocolBufferException;
import io.spike.store.crypto.UnopenableException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What holds for a secret besides its versions, or, under {@link #ALL}, for all of a tenant. Immutable. Times and durations are
 * nanoseconds, times since 1970.
 *
 * @param maxVersions how many versions are kept; 0: as elsewhere
 * @param casRequired whether a write must say which version it expects
 * @param lifetimes how long versions are there, from when on; ascending, the last one counts today
 * @param labels that somebody gave it
 * @param removed the highest version that was removed together with all that was known of the secret, 0 for none
 * @param ends when single versions end, by number, whatever lifetimes say; 0: never
 * @param created when this was first written
 * @param updated when it was written last
 */
public record MetadataFields(int maxVersions, boolean casRequired, List<Lifetime> lifetimes,
    SortedMap<String, String> labels, long removed, SortedMap<Long, Long> ends, long created, long updated) {

  /** The name of the note about all secrets of a tenant. */
  public static final String ALL = "secrets";
  /** Where nothing was ever said. */
  public static final MetadataFields NONE = new MetadataFields(0, false, List.of(), new TreeMap<>(), 0, new TreeMap<>(),
      0,
      0);

  private static final String SECRET = "secret/";

  /**
   * Versions that are written from {@code since} on end after {@code length}.
   *
   * @param length 0: never; negative: never, whatever is said of single secrets
   */
  public record Lifetime(long since, long length) {}

  /** The name of the note about the secret at a path inside its tenant. */
  public static String name(String path) {
    return SECRET + path;
  }

  /** The path of the secret that the note of this name is about; empty for any other note. */
  public static Optional<String> path(String name) {
    return name.startsWith(SECRET) ? Optional.of(name.substring(SECRET.length())) : Optional.empty();
  }

  /** How long a version that was written at {@code time} is there; 0: for ever, negative: as {@link Lifetime} says. */
  public long lifetime(long time) {
    long length = 0;
    for (Lifetime each : lifetimes) {
      length = each.since <= time ? each.length : length;
    }
    return length;
  }

  /** The text of the note: protobuf, the same bytes for the same terms. */
  public byte[] encode() {
    var out = io.spike.store.proto.SecretTerms.newBuilder().setMaxVersions(maxVersions).setCasRequired(casRequired)
        .setRemoved(removed).setCreated(created).setUpdated(updated);
    lifetimes.forEach(each -> out.addLifetimesBuilder().setSince(each.since).setLength(each.length));
    labels.forEach((name, value) -> out.addLabelsBuilder().setName(name).setValue(value));
    ends.forEach((version, time) -> out.addEndsBuilder().setVersion(version).setTime(time));
    return out.build().toByteArray();
  }

  /** Reads what {@link #encode} wrote. */
  public static MetadataFields decode(byte[] content) throws UnopenableException {
    try {
      var in = io.spike.store.proto.SecretTerms.parseFrom(content);
      List<Lifetime> lifetimes = new ArrayList<>();
      in.getLifetimesList().forEach(each -> lifetimes.add(new Lifetime(each.getSince(), each.getLength())));
      SortedMap<String, String> labels = new TreeMap<>();
      in.getLabelsList().forEach(each -> labels.put(each.getName(), each.getValue()));
      SortedMap<Long, Long> ends = new TreeMap<>();
      in.getEndsList().forEach(each -> ends.put(each.getVersion(), each.getTime()));
      return new MetadataFields(in.getMaxVersions(), in.getCasRequired(), List.copyOf(lifetimes), labels,
          in.getRemoved(),
          ends, in.getCreated(), in.getUpdated());
    } catch (InvalidProtocolBufferException e) {
      throw new UnopenableException("the note is not about a secret: " + e.getMessage());
    }
  }

  /** The same with other labels. */
  public MetadataFields withLabels(Map<String, String> others) {
    return new MetadataFields(maxVersions, casRequired, lifetimes, new TreeMap<>(others), removed, ends, created,
        updated);
  }

  /** The same that keeps so many versions. */
  public MetadataFields withMaxVersions(int most) {
    return new MetadataFields(most, casRequired, lifetimes, labels, removed, ends, created, updated);
  }

  /** The same with another rule for writes. */
  public MetadataFields withCasRequired(boolean required) {
    return new MetadataFields(maxVersions, required, lifetimes, labels, removed, ends, created, updated);
  }

  /** The same with another lifetime from {@code now} on. */
  public MetadataFields withLifetime(long now, long length) {
    if (lifetime(Long.MAX_VALUE) == length) {
      return this;
    }
    List<Lifetime> all = new ArrayList<>(lifetimes);
    all.add(new Lifetime(now, length));
    return new MetadataFields(maxVersions, casRequired, List.copyOf(all), labels, removed, ends, created, updated);
  }

  /** The same with these ends instead of those known. */
  public MetadataFields withEnds(Map<Long, Long> others) {
    return new MetadataFields(maxVersions, casRequired, lifetimes, labels, removed, new TreeMap<>(others), created,
        updated);
  }

  /** The same as of now. */
  public MetadataFields at(long now) {
    return new MetadataFields(maxVersions, casRequired, lifetimes, labels, removed, ends, created == 0 ? now : created,
        now);
  }

  /** Nothing but that all versions up to {@code highest} were removed. */
  public static MetadataFields removed(long highest) {
    return new MetadataFields(0, false, List.of(), new TreeMap<>(), highest, new TreeMap<>(), 0, 0);
  }

  /** Without labels, which people write. */
  @Override
  public String toString() {
    return "SecretTerms[" + labels.size() + " labels]";
  }
}
