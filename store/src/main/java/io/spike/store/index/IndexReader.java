package io.spike.store.index;

import io.spike.store.audit.AccessRecord;
import io.spike.store.crypto.RowCipher;
import io.spike.store.crypto.SealedException;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.crypto.UnopenableException;
import io.spike.store.projection.Unsealed;
import io.spike.store.rocks.SortedRows;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds records in the {@linkplain AuditIndex audit index}. Serves one query on one thread. */
public final class IndexReader {

  private static final int SYSTEM = 0;
  /** Number of records decrypted together. */
  private static final int TOGETHER = 200;
  /** Maximum overflow records that a query examines per lane. */
  static final int MAX_OVERFLOWS = 1000;
  /** Keeps a page of uses below about 10 MB. */
  static final int MAX_USES = 20_000;

  private final SortedRows rows;
  private final Unsealed open;
  private final Set<Integer> tenants;
  /** Tenants whose records were unavailable when the query began. */
  private final Set<Integer> lacking;
  private final Names names;
  private final Map<Integer, Optional<RowCipher>> ciphers = new HashMap<>();

  /** For one query; {@code tenants} has all tenant numbers, {@code behind} those with unindexed entries. */
  IndexReader(SortedRows rows, Unsealed open, Set<Integer> tenants, Set<Integer> behind) {
    this.lacking = new HashSet<>(behind);
    tenants.stream().filter(open::isClosed).forEach(lacking::add);
    this.rows = rows;
    this.tenants = tenants;
    this.open = open;
    this.names = new Names(open.keys().of(SYSTEM).orElseThrow(() -> new SealedException("the keys are not loaded")));
  }

  /**
   * Passes records to {@code taker}, newest first, until it returns false.
   *
   * @param after start after this record; null to start with the newest
   * @param most maximum records to scan, matching or not
   * @return the cursor for the next call; null at the end
   */
  public Indexed.@Nullable Place walk(AuditFilter filter, Indexed.@Nullable Place after, int most,
      Predicate<Indexed> taker) {
    return filter.request().isEmpty()
        ? walk(lane(filter), filter, after, most, taker)
        : ofRequest(filter, after, most, taker);
  }

  /** Whether a tenant's records were unavailable at any time since the query began. */
  public boolean lacks(int tenant) {
    return lacking.contains(tenant) || open.isClosed(tenant);
  }

  /** Passes {@code taker} the gap records that are not older than {@code since}, newest first. */
  public void gaps(long since, Consumer<Indexed> taker) {
    Indexed.Place last = null;
    do {
      last = walk(Optional.of(Lane.GAPS), since(since), last, TOGETHER, gap -> {
        taker.accept(gap);
        return true;
      });
    } while (last != null);
  }

  /**
   * The time of the newest overflow record that may count denials which {@code filter} selects; empty if there is none. The search is
   * bounded: if it gives up, a match is assumed where it stopped.
   */
  public OptionalLong overflow(AuditFilter filter) {
    return Overflows.lanes(filter, open.tenants(), names).stream()
        .flatMap(lane -> Stream.ofNullable(walk(Optional.of(lane), since(filter.since()), null, MAX_OVERFLOWS,
            overflow -> !overlaps(overflow, filter))))
        .mapToLong(Indexed.Place::time).max();
  }

  /** A record that ends after {@code until} may begin before it, so the search cannot start there. */
  private static boolean overlaps(Indexed overflow, AuditFilter filter) {
    return (filter.until() == 0 || overflow.what().time() < filter.until())
        && filter.holdsEntry(overflow.place().sequence(), overflow.tenant());
  }

  private static AuditFilter since(long since) {
    return new AuditFilter(null, "", "", "", "", "", "", "", "", since, 0, 0, 0);
  }

  private Indexed.@Nullable Place walk(Optional<Lane> lane, AuditFilter filter, Indexed.@Nullable Place after, int most,
      Predicate<Indexed> taker) {
    Indexed.Place last = after;
    for (int looked = 0; looked < most;) {
      int together = Math.min(TOGETHER, most - looked);
      Chunk chunk = lane.isPresent()
          ? byTime(lane.get(), filter, last, together)
          : byPosition(filter, last, together);
      for (Indexed record : records(chunk.places)) {
        last = record.place();
        if (filter.holds(record, open.tenants()) && !taker.test(record)) {
          return last;
        }
      }
      last = chunk.last;
      if (last == null) {
        return null;
      }
      looked += TOGETHER;
    }
    return last;
  }

  /** Each tenant blinds a request id differently, so one lane for each is merged. */
  private Indexed.@Nullable Place ofRequest(AuditFilter filter, Indexed.@Nullable Place after, int most,
      Predicate<Indexed> taker) {
    List<Indexed.Place> places = new ArrayList<>();
    Indexed.Place end = null;
    for (int tenant : filter.tenant() == null ? tenants : Set.copyOf(List.of(SYSTEM, filter.tenant()))) {
      Optional<TenantKeys> keys = open.keys().of(tenant);
      if (keys.isPresent()) {
        Chunk chunk = byTime(new Lane(Lane.REQUEST, keys.get().request(filter.request()).high()), filter, after, most);
        places.addAll(chunk.places);
        if (chunk.last != null && (end == null || Indexed.Place.NEWEST_FIRST.compare(chunk.last, end) < 0)) {
          end = chunk.last;
        }
      }
    }
    places.sort(Indexed.Place.NEWEST_FIRST);
    for (Indexed record : records(places)) {
      if (end != null && Indexed.Place.NEWEST_FIRST.compare(record.place(), end) > 0) {
        break;
      }
      if (filter.holds(record, open.tenants()) && !taker.test(record.ofRequest(filter.request()))) {
        return record.place();
      }
    }
    return end;
  }

  List<Indexed> ofEntry(long sequence) {
    List<Indexed.Place> places = new ArrayList<>();
    byte[] prefix = RecordBlock.prefix(sequence);
    rows.scan(prefix, prefix, (key, row) -> places.addAll(RecordBlock.places(key, row)));
    return records(places.reversed());
  }

  /** The most selective lane for the filter; empty if scanning by position is better. */
  private Optional<Lane> lane(AuditFilter filter) {
    if (!filter.path().isEmpty()) {
      return Optional.of(new Lane(Lane.PATH, names.of(Lane.PATH, filter.path())));
    }
    if (!filter.actor().isEmpty()) {
      return Optional.of(new Lane(Lane.ACTOR, names.of(Lane.ACTOR, filter.actor())));
    }
    List<String> folders = Lane.folders(filter.prefix());
    if (!folders.isEmpty()) {
      return Optional.of(new Lane(Lane.FOLDER, names.of(Lane.FOLDER, folders.getLast())));
    }
    if (filter.from() > 0 || filter.to() > 0) {
      return Optional.empty();
    }
    Integer tenant = filter.tenant();
    return Optional.of(tenant == null ? Lane.ALL : Lane.ofTenant(open.tenants().name(tenant).orElse(""), names));
  }

  /**
   * The next records of a scan.
   *
   * @param places positions of the candidates
   * @param last the last position scanned; null at the end
   */
  private record Chunk(List<Indexed.Place> places, Indexed.@Nullable Place last) {

    /** {@code next} must hold at least {@code most} records unless the scan is at its end. */
    static Chunk of(List<Looked> next, int most) {
      List<Looked> looked = next.subList(0, Math.min(most, next.size()));
      return new Chunk(looked.stream().filter(Looked::wanted).map(Looked::place).toList(),
          looked.size() < most ? null : looked.getLast().place);
    }
  }

  /** @param wanted whether its entry may match */
  private record Looked(Indexed.Place place, boolean wanted) {}

  private Chunk byTime(Lane lane, AuditFilter filter, Indexed.@Nullable Place after, int most) {
    List<Looked> looked = new ArrayList<>();
    // Several entries may have records in the same time bucket; they are sorted together.
    List<Looked> moment = new ArrayList<>();
    long newest = after != null ? after.time() : filter.until() > 0 ? filter.until() - 1 : Long.MAX_VALUE;
    rows.scan(lane.prefix(), lane.from(newest), (key, row) -> {
      List<Indexed.Place> places = Lane.places(key, row);
      if (!moment.isEmpty()
          && Lane.moment(moment.getFirst().place.time()) != Lane.moment(places.getFirst().time())) {
        settle(moment, looked);
      }
      boolean wanted = filter.holdsEntry(places.getFirst().sequence(), Lane.tenant(row));
      for (Indexed.Place place : places) {
        if (place.time() <= newest && place.time() >= filter.since()
            && (after == null || Indexed.Place.NEWEST_FIRST.compare(after, place) < 0)) {
          moment.add(new Looked(place, wanted));
        }
      }
      return looked.size() < most && Lane.moment(places.getFirst().time()) >= Lane.moment(filter.since());
    });
    settle(moment, looked);
    return Chunk.of(looked, most);
  }

  private static void settle(List<Looked> moment, List<Looked> looked) {
    moment.sort(Comparator.comparing(Looked::place, Indexed.Place.NEWEST_FIRST));
    looked.addAll(moment);
    moment.clear();
  }

  private Chunk byPosition(AuditFilter filter, Indexed.@Nullable Place after, int most) {
    List<Looked> looked = new ArrayList<>();
    byte[] all = {RecordBlock.TABLE};
    byte[] begin = after != null
        ? RecordBlock.key(after)
        : filter.to() > 0 ? RecordBlock.prefix(filter.to()) : all;
    rows.scan(all, begin, (key, row) -> {
      for (Indexed.Place place : RecordBlock.places(key, row)) {
        if (place.sequence() < filter.from()) {
          return false;
        }
        if (after == null || Indexed.Place.NEWEST_FIRST.compare(after.timeless(), place) < 0) {
          looked.add(new Looked(place, filter.holdsEntry(place.sequence(), Lane.tenant(row))));
        }
      }
      return looked.size() < most;
    });
    return Chunk.of(looked, most);
  }

  /** The records that can be decrypted, in the order of {@code places}; a tenant's keys may be gone. */
  private List<Indexed> records(List<Indexed.Place> places) {
    Map<ByteBuffer, Set<Integer>> blocks = new LinkedHashMap<>();
    for (Indexed.Place place : places) {
      blocks.computeIfAbsent(ByteBuffer.wrap(RecordBlock.key(place)), _ -> new HashSet<>()).add(place.ordinal());
    }
    Iterator<byte @Nullable []> stored = rows.getAll(blocks.keySet().stream().map(ByteBuffer::array).toList())
        .iterator();
    Map<Indexed.Place, Indexed> found = new HashMap<>();
    blocks.forEach((key, wanted) -> {
      byte[] row = stored.next();
      if (row != null) {
        decrypt(key.array(), row, wanted::contains).forEach(record -> found.put(record.place().timeless(), record));
      }
    });
    return places.stream().flatMap(place -> Stream.ofNullable(found.get(place.timeless()))).toList();
  }

  private List<Indexed> decrypt(byte[] key, byte[] row, IntPredicate wanted) {
    Optional<RowCipher> cipher = ciphers.computeIfAbsent(Lane.tenant(row),
        number -> open.keys().of(number).map(TenantKeys::rows));
    if (cipher.isEmpty()) {
      return List.of();
    }
    try {
      return RecordBlock.decrypt(key, row, cipher.get(), wanted);
    } catch (UnopenableException e) {
      throw new IllegalStateException("cannot decrypt a row of the audit index: " + e.getMessage(), e);
    }
  }

  /** A page of secret uses; {@code next} is the cursor for further uses to add to these, null at the end. */
  public record Uses(List<SummedUse> uses, Indexed.@Nullable Place next) {}

  /**
   * Who used a path, or what an actor used, in the filter's time range; counts {@code most} records per call, or
   * fewer if they make up {@link #MAX_USES} uses. All-time uses of a path are precomputed.
   */
  public Uses uses(AuditFilter filter, Indexed.@Nullable Place after, int most) {
    if (after == null && !filter.path().isEmpty()) {
      List<SummedUse> all = usesOf(filter.path()).stream().filter(use -> use.newest().place().time() >= filter.since())
          .filter(use -> filter.until() == 0 || use.first() < filter.until()).toList();
      if (all.stream().allMatch(use -> use.first() >= filter.since()
          && (filter.until() == 0 || use.newest().place().time() < filter.until()))) {
        return new Uses(all, null);
      }
    }
    record Kind(String path, String actor, String presenter, boolean read, long version) {}
    Map<Kind, SummedUse> counted = new HashMap<>();
    Indexed.Place next = walk(filter, after, most, record -> {
      if (record.isUse()) {
        AccessRecord what = record.what();
        counted.merge(new Kind(what.path(), what.actor(), "", record.isRead(), what.version()),
            new SummedUse(record, what.count(), what.time()), SummedUse::and);
        if (!what.presenter().isEmpty()) {
          counted.merge(new Kind(what.path(), what.actor(), what.presenter(), record.isRead(), what.version()),
              new SummedUse(record, what.count(), what.time(), true), SummedUse::and);
        }
      }
      return counted.size() < MAX_USES;
    });
    return new Uses(List.copyOf(counted.values()), next);
  }

  /** All-time uses of the secret at a path, by identity and version. */
  public List<SummedUse> usesOf(String path) {
    return uses(Totals.uses(names.of(Lane.PATH, path)));
  }

  /** All nodes that records have ever named. */
  public List<String> nodes() {
    List<String> nodes = new ArrayList<>();
    byte[] prefix = {Totals.NODE};
    rows.scan(prefix, prefix, (key, _) -> nodes.add(new String(key, 1, key.length - 1, StandardCharsets.US_ASCII)));
    return nodes;
  }

  /** The newest record of each identity seen in a tenant. */
  public List<Indexed> seen(int tenant) {
    return uses(Totals.seen(tenant)).stream().map(SummedUse::newest)
        .toList();
  }

  /**
   * When a tenant's policy last allowed a request, in nanoseconds since 1970; 0 for never. {@code rule} is the name
   * used in records.
   */
  public long granted(int owner, String rule) {
    byte[] row = rows.get(Totals.granted(names.granted(owner, rule)));
    return row == null ? 0 : Totals.decode(row).newest().time();
  }

  private List<SummedUse> uses(byte[] prefix) {
    record Row(Totals totals, boolean presented) {}
    List<Row> found = new ArrayList<>();
    rows.scan(prefix, prefix, (key, value) -> found.add(new Row(Totals.decode(value), Totals.isPresented(key))));
    Map<Indexed.Place, Indexed> newest = new HashMap<>();
    records(found.stream().map(row -> row.totals.newest()).toList())
        .forEach(record -> newest.put(record.place(), record));
    List<SummedUse> uses = new ArrayList<>();
    for (Row row : found) {
      Indexed record = newest.get(row.totals.newest());
      if (record != null) {
        uses.add(new SummedUse(record, row.totals.count(), row.totals.first(), row.presented));
      }
    }
    return uses;
  }
}
