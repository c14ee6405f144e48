package io.spike.store.projection;

import io.spike.api.SecretAttributes;
import io.spike.api.SecretType;
import io.spike.api.secret.PendingPaths;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.Payload;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.Entry;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.Subject;
import io.spike.store.entry.Usage;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.log.StoredEntry;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.metadata.MetadataHead;
import io.spike.store.metadata.RecordKind;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantSetting;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * What the metadata of secrets adds to a tenant's usage: its bytes, and one secret for each path that has metadata but
 * no value. The replicated counters cannot hold this, because apply cannot decrypt which secret a metadata record
 * belongs to.
 *
 * <p>A tenant is counted on first use. After that, the apply thread only marks what has changed and readers count it
 * again, so that neither unsealing nor writes wait for it. Thread-safe.
 */
public final class MetadataUsage extends SynchronousProjection {

  /** Bytes of the message that a payload wraps the text in, at most. */
  private static final int FRAMING_BYTES = 8;

  private final LogStore log;
  private final KeyRing keys;
  private final EntryDecryptor decryptor;
  private final Map<Integer, TenantCounts> countsByTenant = new ConcurrentHashMap<>();

  MetadataUsage(LogStore log, KeyRing keys, EntryDecryptor decryptor, SkippedEntries skipped) {
    super(skipped);
    this.log = log;
    this.keys = keys;
    this.decryptor = decryptor;
  }

  @Override
  public String name() {
    return "metadata-use";
  }

  /**
   * The padded size that metadata counts with; 0 for the marker that deleted metadata leaves. What an undelete adds is not counted, so
   * that a full tenant can still recover a version.
   */
  public static long bytes(String path, MetadataFields metadata) {
    MetadataFields counted = metadata.withExpiries(Map.of());
    MetadataFields marker = MetadataFields.removed(metadata.removed());
    return counted.equals(metadata.removed() == 0 ? marker : marker.withDerivedFrom(metadata.derivedFrom()))
        || isPendingBinding(path, counted)
            ? 0
            : Payload.sizeOf(counted.encode().length + FRAMING_BYTES);
  }

  /** The rotation controller's binding outlasts its pending values. */
  private static boolean isPendingBinding(String path, MetadataFields metadata) {
    return path.startsWith(PendingPaths.FOLDER) && metadata.equals(MetadataFields.removed(metadata.removed())
        .withAttributes(
            new SecretAttributes(SecretType.WORKLOAD, metadata.attributes().spiffeId(), Map.of(), Map.of(), null, null))
        .withUpdateTime(metadata.created()).withUpdateTime(metadata.updated()));
  }

  /** What metadata of this size adds for a path. */
  public static Usage usage(long bytes, boolean hasValue) {
    return new Usage(bytes > 0 && !hasValue ? 1 : 0, 0, bytes, 0);
  }

  /**
   * The sum over a folder of a tenant; nothing while the tenant's keys are not here.
   *
   * @param prefix a folder inside the tenant with its trailing slash; empty for the whole tenant
   */
  public Usage usageUnder(int tenant, String prefix) {
    return countsOf(tenant).map(counts -> counts.usageUnder(prefix)).orElse(Usage.NONE);
  }

  /** What the metadata of one path inside a tenant adds. */
  public Usage usageAt(int tenant, String path) {
    return countsOf(tenant).map(counts -> counts.usageAt(path)).orElse(Usage.NONE);
  }

  /** The paths inside a tenant that begin with {@code prefix} and have or once had metadata, in order. */
  public List<String> paths(int tenant, String prefix) {
    return countsOf(tenant).map(counts -> counts.paths(prefix)).orElse(List.of());
  }

  /** The first of a tenant's {@link #paths} that sorts after this one. */
  public Optional<String> pathAfter(int tenant, String path) {
    return countsOf(tenant).flatMap(counts -> counts.pathAfter(path));
  }

  private Optional<TenantCounts> countsOf(int tenant) {
    // Registered before the keys are checked, so that a seal in between still finds it.
    TenantCounts counts = countsByTenant.computeIfAbsent(tenant, TenantCounts::new);
    if (keys.isUnavailable(tenant) || keys.of(tenant).isEmpty()) {
      countsByTenant.remove(tenant);
      return Optional.empty();
    }
    return Optional.of(counts);
  }

  void clear() {
    countsByTenant.clear();
  }

  @Override
  void updateFrom(LogState now) {
    clear();
  }

  @Override
  void updateFrom(StoredEntry next) {
    switch (next.entry().event()) {
      case TenantEvent.TenantErased e -> countsByTenant.remove(e.tenant());
      case TenantEvent.TenantChanged e when e.changes().values().containsKey(TenantSetting.SEALED) ->
        countsByTenant.remove(e.tenant());
      default -> {
        TenantCounts counts = countsByTenant.get(next.header().tenant());
        if (counts != null) {
          counts.markStale(next.header());
        }
      }
    }
  }

  /** The counts of one tenant. */
  private final class TenantCounts {

    private final int tenant;
    /** Streams of metadata records that must be counted again. */
    private final Set<BlindedName> stale = ConcurrentHashMap.newKeySet();
    /** Maps a secret's stream to that of its metadata record. */
    private final Map<BlindedName, BlindedName> metadataStreams = new ConcurrentHashMap<>();
    private final NavigableMap<String, Usage> byPath = new TreeMap<>();
    /** Sums for the prefixes requested so far. */
    private final Map<String, Usage> sums = new HashMap<>();
    private boolean loaded;

    TenantCounts(int tenant) {
      this.tenant = tenant;
    }

    /** Takes no lock: this runs on the apply thread, after the entry's rows were written. */
    void markStale(Header header) {
      BlindedName stream = switch (header.kind().subject()) {
        case NOTE -> header.stream();
        case SECRET -> metadataStreams.get(header.stream());
        default -> null;
      };
      if (stream != null && !header.isTemporary()) {
        stale.add(stream);
      }
    }

    synchronized Usage usageUnder(String prefix) {
      refresh();
      return sums.computeIfAbsent(prefix, _ -> byPath.tailMap(prefix).entrySet().stream()
          .takeWhile(each -> each.getKey().startsWith(prefix)).map(Map.Entry::getValue)
          .reduce(Usage.NONE, Usage::plus));
    }

    synchronized Usage usageAt(String path) {
      refresh();
      return byPath.getOrDefault(path, Usage.NONE);
    }

    synchronized List<String> paths(String prefix) {
      refresh();
      return byPath.tailMap(prefix).keySet().stream().takeWhile(path -> path.startsWith(prefix)).toList();
    }

    synchronized Optional<String> pathAfter(String path) {
      refresh();
      return Optional.ofNullable(byPath.higherKey(path));
    }

    private void refresh() {
      if (!loaded) {
        List<BlindedName> all = new ArrayList<>();
        log.forEachMetadataRecord(tenant, all::add);
        all.forEach(this::count);
        loaded = true;
      }
      for (BlindedName stream : List.copyOf(stale)) {
        // Removed first: a change during the count marks it again.
        stale.remove(stream);
        try {
          count(stream);
        } catch (RuntimeException e) {
          stale.add(stream);
          throw e;
        }
      }
    }

    private void count(BlindedName stream) {
      Optional<Entry> entry = log.metadataHead(tenant, stream).map(MetadataHead::decode).flatMap(log::entry);
      if (entry.isEmpty() || entry.get().header().isTemporary()) {
        // The entries of a secret's metadata are permanent.
        return;
      }
      Header header = entry.get().header();
      long sequence = header.sequence();
      try {
        Optional<String> path = RecordKind.SECRET_METADATA
            .keyOf(decryptor.descriptor(header, payload(sequence, PayloadType.DESCRIPTOR)).getPath());
        Optional<TenantKeys> tenantKeys = keys.of(tenant);
        if (path.isPresent() && tenantKeys.isPresent()) {
          BlindedName secret = tenantKeys.get().blindPath(Subject.SECRET, path.get());
          metadataStreams.put(secret, stream);
          set(path.get(),
              usage(
                  bytes(path.get(),
                      MetadataFields.decode(decryptor.value(header, payload(sequence, PayloadType.VALUE)))),
                  log.hasValue(tenant, secret)));
        }
      } catch (DecryptionException e) {
        if (!keys.isUnavailable(tenant) && keys.of(tenant).isPresent()) {
          skip(header, e);
        }
      }
    }

    private byte[] payload(long sequence, PayloadType type) throws DecryptionException {
      return log.payload(sequence, type).orElseThrow(() -> new DecryptionException("the payload was removed"));
    }

    private void set(String path, Usage usage) {
      Usage old = byPath.put(path, usage);
      Usage change = usage.minus(old == null ? Usage.NONE : old);
      Consumer<String> add = prefix -> sums.computeIfPresent(prefix, (_, sum) -> sum.plus(change));
      add.accept("");
      for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1)) {
        add.accept(path.substring(0, slash + 1));
      }
    }
  }
}
