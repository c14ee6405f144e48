package io.spike.nexus.secret;

import io.spike.api.AsOf;
import io.spike.api.Renewal;
import io.spike.nexus.call.Call;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.ReadView;
import io.spike.store.EventStore;
import io.spike.store.PointInTimeView;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.entry.Header;
import io.spike.store.log.StoreClosedException;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.metadata.RecordKind;
import io.spike.store.metadata.StoredLoginTest;
import io.spike.store.secret.Secret;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads secrets together with their metadata from this node's store, now or as of an earlier moment. Thread-safe. */
public final class MetadataReader {

  private static final int MAX_CACHED = 1000;
  private static final int MAX_CACHED_CERTIFICATES = 10_000;

  private final EventStore store;
  private final InstantSource clock;
  /** Decrypted records by the sequence of their entry, least recently used first. Entries never change. */
  private final Map<Long, MetadataFields> cache = newCache(MAX_CACHED);
  /** Likewise for the certificates in versions. */
  private final Map<Long, Optional<Renewal>> certificateCache = newCache(MAX_CACHED_CERTIFICATES);

  public MetadataReader(EventStore store, InstantSource clock) {
    this.store = store;
    this.clock = clock;
  }

  private static <V> Map<Long, V> newCache(int maxSize) {
    return Collections.synchronizedMap(new LinkedHashMap<>(16, 0.75f, true) {
      private static final long serialVersionUID = 1L;

      @Override
      protected boolean removeEldestEntry(Map.Entry<Long, V> eldest) {
        return size() > maxSize;
      }
    });
  }

  /** The time against which expiry is evaluated: the later of this node's clock and the log's. */
  public long now() {
    return Math.max(store.state().logTime(), Clocks.nanos(clock));
  }

  /**
   * Whether native requests still get an older version if the newest is deleted. Upgraded nodes must agree with the
   * others until the level rises, which also leaves time to repair the secrets that rely on it.
   */
  boolean fallsBack() {
    var cluster = store.state().cluster();
    return cluster != null && cluster.featureLevel() < FeatureLevel.NO_VERSION_FALLBACK;
  }

  public Snapshot latest() {
    return new Snapshot(null, 0);
  }

  /** The state at the position that the read requests. */
  Snapshot snapshotFor(Call call, ReadView view) {
    return snapshotFor(view, call.mode().asOf());
  }

  Snapshot snapshotFor(ReadView view, @Nullable AsOf moment) {
    return view.isPast() ? asOf(store.history().asOf(view.position().sequence()), moment) : latest();
  }

  /**
   * An earlier state.
   *
   * @param moment if it is a time, expiry is evaluated at that time and not at that of the last entry before it
   */
  public Snapshot asOf(PointInTimeView past, @Nullable AsOf moment) {
    return new Snapshot(past,
        moment instanceof AsOf.When(Instant time) ? Clocks.nanos(time) : logTime(past.sequence()));
  }

  SecretState secretAt(int tenant, String path, long sequence) {
    return asOf(store.history().asOf(sequence), null).secret(tenant, path);
  }

  /** The time of the entry at {@code sequence}; 0 before the first entry. */
  public long logTime(long sequence) {
    return sequence == 0 ? 0 : store.auditLog().newReader().timeOf(sequence);
  }

  /** Whether a metadata entry only served as the precondition of an earlier command, as below feature level 5. */
  public boolean isPreconditionOnly(Header header) {
    return header.ordinal() > 0 && metadataAt(header.sequence()).equals(metadataAt(header.previousSequence()));
  }

  /** The metadata in the entry at {@code sequence}; 0 stands for none. */
  MetadataFields metadataAt(long sequence) {
    if (sequence == 0) {
      return MetadataFields.NONE;
    }
    MetadataFields fields = cache.get(sequence);
    if (fields == null) {
      // Decrypt outside the lock: a listing may need many records.
      fields = store.metadata().readSecretMetadata(sequence);
      cache.put(sequence, fields);
    }
    return fields;
  }

  private Optional<Renewal> certificatesIn(Secret.Version version) {
    Optional<Renewal> found = certificateCache.get(version.sequence());
    if (found == null) {
      try {
        found = LeafCertificates.read(store, version);
      } catch (StoreClosedException e) {
        throw e;
      } catch (IllegalStateException _) {
        // One damaged value must not fail a listing. The status reports it.
        return Optional.empty();
      }
      certificateCache.put(version.sequence(), found);
    }
    return found;
  }

  /** Lookups for one request, on one thread. Each tenant's defaults are read once. Paths are inside the tenant. */
  public final class Snapshot {

    private final @Nullable PointInTimeView past;
    private final long pastTime;
    private final Map<Integer, Long> defaultsSequences = new HashMap<>();

    private Snapshot(@Nullable PointInTimeView past, long pastTime) {
      this.past = past;
      this.pastTime = pastTime;
    }

    public SecretState secret(int tenant, String path) {
      // Metadata first: an update derived from metadata older than the versions is then refused by the log.
      long sequence = metadataSequence(tenant, RecordKind.SECRET_METADATA.name(path));
      return state(tenant, sequence,
          (past == null ? store.secrets().find(tenant, path) : past.secret(tenant, path)).orElse(null));
    }

    /** The same without versions, which saves reading them. */
    public SecretState secretWithoutVersions(int tenant, String path) {
      return state(tenant, metadataSequence(tenant, RecordKind.SECRET_METADATA.name(path)), null);
    }

    /** The tenant's settings for all its secrets. */
    public MetadataFields defaults(int tenant) {
      return metadataAt(defaultsSequence(tenant));
    }

    private long defaultsSequence(int tenant) {
      return defaultsSequences.computeIfAbsent(tenant,
          _ -> metadataSequence(tenant, RecordKind.TENANT_DEFAULTS.name()));
    }

    private SecretState state(int tenant, long sequence, @Nullable Secret stored) {
      return new SecretState(stored, sequence, metadataAt(sequence), defaultsSequence(tenant), defaults(tenant),
          past == null ? now() : pastTime, store.log().origin(), new RelatedRecords() {
            @Override
            public boolean isImported(Secret.Version version, long entry) {
              // No other writer of metadata gives a reason.
              return store.secrets().isImported(version)
                  && store.history().descriptor(entry).filter(descriptor -> !descriptor.reason().isEmpty()).isPresent();
            }

            @Override
            public SecretState secret(String path) {
              return Snapshot.this.secret(tenant, path);
            }

            @Override
            public Optional<Renewal> certificates(Secret.Version version) {
              return certificatesIn(version);
            }

            @Override
            public Optional<StoredLoginTest> loginTest(String path) {
              return past != null
                  ? Optional.empty()
                  : Optional.of(store.metadata().read(tenant, RecordKind.ROTATION_TEST, path).value()
                      .orElse(StoredLoginTest.NONE));
            }
          }, fallsBack());
    }

    private long metadataSequence(int tenant, String name) {
      return past == null
          ? store.metadata().sequence(tenant, name)
          : store.metadata().sequence(tenant, name, past.sequence());
    }
  }
}
