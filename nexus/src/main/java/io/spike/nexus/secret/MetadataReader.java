package io.spike.nexus.secret;

import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.ReadView;
import io.spike.store.EventStore;
import io.spike.store.StoredMetadata;
import io.spike.store.crypto.UnopenableException;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.secret.Secret;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What holds for secrets besides their versions, as this node has it: somebody may have changed it a moment ago. Thread-safe. */
public final class MetadataReader {

  private static final InstantSource CLOCK = InstantSource.system();
  private static final int MAX_KEPT = 1000;

  private final EventStore store;
  /** What notes say, by the entries that hold them; those that were not asked for lately go. */
  private final Map<Long, MetadataFields> read = new LinkedHashMap<>(16, 0.75f, true) {
    private static final long serialVersionUID = 1L;

    @Override
    protected boolean removeEldestEntry(Map.Entry<Long, MetadataFields> eldest) {
      return size() > MAX_KEPT;
    }
  };

  /** Of this store. */
  public MetadataReader(EventStore store) {
    this.store = store;
  }

  /**
   * What a note says.
   *
   * @param sequence of its entry, 0 where there is none
   */
  public record Known(long sequence, MetadataFields terms) {}

  /** Those of the secret at a path inside a tenant. */
  public Known ofSecret(int tenant, String path) {
    return known(tenant, MetadataFields.name(path));
  }

  /** Those of all secrets of a tenant. */
  public Known ofAll(int tenant) {
    return known(tenant, MetadataFields.ALL);
  }

  private Known known(int tenant, String name) {
    StoredMetadata notes = store.notes();
    long sequence = notes.sequence(tenant, name);
    if (sequence == 0) {
      return new Known(0, MetadataFields.NONE);
    }
    MetadataFields says;
    synchronized (read) {
      says = read.get(sequence);
    }
    if (says == null) {
      // Nobody waits meanwhile: a list may open one note after the other.
      says = opened(notes, sequence);
      synchronized (read) {
        read.put(sequence, says);
      }
    }
    return new Known(sequence, says);
  }

  private static MetadataFields opened(StoredMetadata notes, long sequence) {
    try {
      return MetadataFields.decode(notes.text(sequence));
    } catch (UnopenableException e) {
      throw new IllegalStateException("note of entry " + sequence + ": " + e.getMessage(), e);
    }
  }

  /** When a version ends by itself, nanoseconds since 1970; 0: never. */
  public static long end(Secret.Version version, MetadataFields own, MetadataFields all) {
    Long said = own.ends().get(version.number());
    if (said != null) {
      return said;
    }
    long length = length(version.created(), own, all);
    return length == 0 ? 0 : version.created() + length;
  }

  /** How long a version of that time is there; 0: for ever. The shorter one counts where both are said. */
  public static long length(long created, MetadataFields own, MetadataFields all) {
    long ofAll = all.lifetime(created);
    long ofThis = own.lifetime(created);
    return ofAll < 0 ? 0 : ofAll == 0 || ofThis == 0 ? ofAll + ofThis : Math.min(ofAll, ofThis);
  }

  /**
   * A secret as {@code view} has it, and its readers do: versions that have ended by themselves are deleted ones. An earlier moment is
   * told as the log has it.
   */
  Optional<Secret> secret(ReadView view, int tenant, String path) {
    return secret(view, tenant, path, new HashMap<>());
  }

  /**
   * The same for one of many.
   *
   * @param ofAll what holds for all secrets of a tenant, by its number, as far as it was looked up for those before; takes what is missing
   */
  Optional<Secret> secret(ReadView view, int tenant, String path, Map<Integer, MetadataFields> ofAll) {
    Optional<Secret> secret = view.secret(tenant, path);
    // Nothing ends where nothing is live.
    return view.isPast() || secret.filter(Secret::isLive).isEmpty()
        ? secret
        : secret.map(there -> withoutEnded(there, ofSecret(tenant, path).terms,
            ofAll.computeIfAbsent(tenant, number -> ofAll(number).terms)));
  }

  private Secret withoutEnded(Secret secret, MetadataFields own, MetadataFields all) {
    long now = now();
    List<Secret.Version> versions = secret.versions().stream().map(version -> {
      long end = end(version, own, all);
      return version.live() && end != 0 && end <= now
          ? new Secret.Version(version.number(), version.sequence(), version.created(), end, 0)
          : version;
    }).toList();
    if (versions.equals(secret.versions())) {
      return secret;
    }
    List<Long> live = versions.stream().filter(Secret.Version::live).map(Secret.Version::number).toList();
    return new Secret(secret.generation(), live.contains(secret.current()) ? secret.current() : 0,
        live.isEmpty() ? 0 : live.getFirst(), secret.highest(), secret.maxVersions(), secret.created(),
        secret.updated(), secret.named(), secret.last(), versions);
  }

  /** The version that readers get now who ask for none. */
  Optional<Secret.Version> current(int tenant, String path) {
    return store.secret(tenant, path).flatMap(secret -> secret.live(0))
        .filter(version -> !hasEnded(tenant, path, version));
  }

  /** Neither this node's clock nor the log's time is behind it. */
  private long now() {
    return Math.max(store.state().logTime(), Clocks.nanos(CLOCK));
  }

  /** Whether a version has ended by itself by now. */
  boolean hasEnded(int tenant, String path, Secret.Version version) {
    return hasEnded(tenant, path, version, now());
  }

  /** Whether a version has ended by itself at {@code now}. */
  public boolean hasEnded(int tenant, String path, Secret.Version version, long now) {
    MetadataFields own = ofSecret(tenant, path).terms;
    MetadataFields all = ofAll(tenant).terms;
    return Optional.of(end(version, own, all)).filter(end -> end != 0 && end <= now).isPresent();
  }
}
