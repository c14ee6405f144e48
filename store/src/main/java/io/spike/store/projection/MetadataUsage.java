package io.spike.store.projection;

import io.spike.store.crypto.Payload;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.entry.Blinded;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.Subject;
import io.spike.store.entry.Usage;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.log.StoredEntry;
import io.spike.store.metadata.MetadataHead;
import io.spike.store.metadata.MetadataFields;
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
public final class MetadataUsage extends KeyedProjection {

  /** Bytes of the message that a payload wraps the text in, at most. */
  private static final int FRAMING = 8;

  private final LogStore log;
  private final KeyRing keys;
  private final EntryDecryptor decryptor;
  private final Map<Integer, Ledger> ledgers = new ConcurrentHashMap<>();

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
  public static long bytes(MetadataFields metadata) {
    MetadataFields counted = metadata.withExpiries(Map.of());
    return counted.equals(MetadataFields.removed(metadata.removed()))
        ? 0
        : Payload.sizeOf(counted.encode().length + FRAMING);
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
  public Usage below(int tenant, String prefix) {
    return ledger(tenant).map(ledger -> ledger.below(prefix)).orElse(Usage.NONE);
  }

  /** What the metadata of one path inside a tenant adds. */
  public Usage at(int tenant, String path) {
    return ledger(tenant).map(ledger -> ledger.at(path)).orElse(Usage.NONE);
  }

  /** The paths inside a tenant that begin with {@code prefix} and have or once had metadata, in order. */
  public List<String> paths(int tenant, String prefix) {
    return ledger(tenant).map(ledger -> ledger.paths(prefix)).orElse(List.of());
  }

  private Optional<Ledger> ledger(int tenant) {
    // Registered before the keys are checked, so that a seal in between still finds it.
    Ledger ledger = ledgers.computeIfAbsent(tenant, Ledger::new);
    if (keys.isClosed(tenant) || keys.of(tenant).isEmpty()) {
      ledgers.remove(tenant);
      return Optional.empty();
    }
    return Optional.of(ledger);
  }

  void clear() {
    ledgers.clear();
  }

  @Override
  void learn(LogState now) {
    clear();
  }

  @Override
  void learn(StoredEntry next) {
    switch (next.entry().event()) {
      case TenantEvent.TenantErased e -> ledgers.remove(e.tenant());
      case TenantEvent.TenantChanged e when e.changes().values().containsKey(TenantSetting.SEALED) ->
        ledgers.remove(e.tenant());
      default -> {
        Ledger ledger = ledgers.get(next.header().tenant());
        if (ledger != null) {
          ledger.changed(next.header());
        }
      }
    }
  }

  /** The counts of one tenant. */
  private final class Ledger {

    private final int tenant;
    /** Streams of metadata records that must be counted again. */
    private final Set<Blinded> stale = ConcurrentHashMap.newKeySet();
    /** Maps a secret's stream to that of its metadata record. */
    private final Map<Blinded, Blinded> metadataStreams = new ConcurrentHashMap<>();
    private final NavigableMap<String, Usage> byPath = new TreeMap<>();
    /** Sums for the prefixes requested so far. */
    private final Map<String, Usage> sums = new HashMap<>();
    private boolean loaded;

    Ledger(int tenant) {
      this.tenant = tenant;
    }

    /** Takes no lock: this runs on the apply thread, after the entry's rows were written. */
    void changed(Header header) {
      Blinded stream = switch (header.kind().subject()) {
        case NOTE -> header.stream();
        case SECRET -> metadataStreams.get(header.stream());
        default -> null;
      };
      if (stream != null) {
        stale.add(stream);
      }
    }

    synchronized Usage below(String prefix) {
      refresh();
      return sums.computeIfAbsent(prefix, _ -> byPath.tailMap(prefix).entrySet().stream()
          .takeWhile(each -> each.getKey().startsWith(prefix)).map(Map.Entry::getValue)
          .reduce(Usage.NONE, Usage::plus));
    }

    synchronized Usage at(String path) {
      refresh();
      return byPath.getOrDefault(path, Usage.NONE);
    }

    synchronized List<String> paths(String prefix) {
      refresh();
      return byPath.tailMap(prefix).keySet().stream().takeWhile(path -> path.startsWith(prefix)).toList();
    }

    private void refresh() {
      if (!loaded) {
        List<Blinded> all = new ArrayList<>();
        log.forEachMetadataRecord(tenant, all::add);
        all.forEach(this::count);
        loaded = true;
      }
      for (Blinded stream : List.copyOf(stale)) {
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

    private void count(Blinded stream) {
      long sequence = MetadataHead.decode(log.metadataHead(tenant, stream).orElseThrow());
      Header header = log.requireEntry(sequence).header();
      try {
        Optional<String> path = MetadataFields
            .path(decryptor.descriptor(header, payload(sequence, PayloadType.DESCRIPTOR)).getPath());
        Optional<TenantKeys> own = keys.of(tenant);
        if (path.isPresent() && own.isPresent()) {
          Blinded secret = own.get().stream(Subject.SECRET, path.get());
          metadataStreams.put(secret, stream);
          set(path.get(),
              usage(bytes(MetadataFields.decode(decryptor.value(header, payload(sequence, PayloadType.VALUE)))),
                  log.hasValue(tenant, secret)));
        }
      } catch (DecryptionException e) {
        if (!keys.isClosed(tenant) && keys.of(tenant).isPresent()) {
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
