package io.spike.store.index;

import io.spike.store.crypto.TenantKeys;
import io.spike.store.entry.BlindedName;
import io.spike.store.metadata.RecordKind;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Finds a tenant's identities by a name in any letter case, without reading all of them. Each table is loaded by the first query
 * that needs it, and then follows the audit index. It never forgets a single name, so it yields candidates, which a query checks
 * against their records. It holds only blinded names, so sealing need not wipe it. Thread-safe.
 */
final class IdentityDirectory {

  /** Separates these blinded names from those of the index's tables. */
  private static final byte TABLE = 'd';
  /** A table may grow by its loaded size and this many rows. Each CI run can add a subject, so it is then dropped. */
  private static final int SPARE_ROWS = 50_000;

  private final Map<Integer, Table> byName = new ConcurrentHashMap<>();
  private final Map<Integer, Table> byGroup = new ConcurrentHashMap<>();

  /** A SPIFFE ID, as the index and the summary blind it. */
  record Actor(long inIndex, BlindedName inSummary) {

    static Actor of(String id, IndexNameBlinder names, TenantKeys keys) {
      return new Actor(names.blind(SecondaryIndex.ACTOR, id),
          keys.blindSummaryName(SummaryTable.IDENTITIES.code(), id));
    }
  }

  /** What a query reads of one tenant. */
  interface Source {

    /** The newest record of each identity and credential. */
    List<IndexedRecord> readAll();

    /** Empty if the identity's records are gone. */
    Stream<String> readId(Actor actor);

    Actor blind(String id);
  }

  private record Row(long name, Actor actor) {}

  private static final class Table {

    private final NavigableSet<Row> rows = new ConcurrentSkipListSet<>(
        Comparator.comparingLong(Row::name).thenComparingLong(row -> row.actor.inIndex));
    /** Those whose groups must be read again. */
    private final Set<Actor> changed = ConcurrentHashMap.newKeySet();
    private final AtomicInteger room = new AtomicInteger(SPARE_ROWS);
    private final ReentrantLock lock = new ReentrantLock();
    private boolean isLoaded;

    void add(long name, Actor actor) {
      if (rows.add(new Row(name, actor))) {
        room.decrementAndGet();
      }
    }

    /** The table is registered before this reads, so a record that the read misses is added by the index. */
    void refresh(Source source, Consumer<IndexedRecord> load, Consumer<Actor> reload) {
      lock.lock();
      try {
        if (!isLoaded) {
          List<IndexedRecord> records = source.readAll();
          room.set(Integer.MAX_VALUE);
          try {
            records.forEach(load);
          } finally {
            room.set(rows.size() + SPARE_ROWS);
          }
          isLoaded = true;
        }
        for (Actor actor : List.copyOf(changed)) {
          // In this order, a change during the read is not lost, and neither is one whose read fails.
          changed.remove(actor);
          try {
            reload.accept(actor);
          } catch (RuntimeException e) {
            changed.add(actor);
            throw e;
          }
        }
      } finally {
        lock.unlock();
      }
    }

    Stream<Actor> find(long name) {
      Iterator<Row> found = rows.subSet(new Row(name, new Actor(Long.MIN_VALUE, BlindedName.NONE)), true,
          new Row(name, new Actor(Long.MAX_VALUE, BlindedName.NONE)), true).iterator();
      // A subset's own stream may count its rows first.
      return StreamSupport.stream(Spliterators.spliteratorUnknownSize(found, Spliterator.ORDERED), false)
          .map(Row::actor);
    }
  }

  /** The candidates for a SPIFFE ID, or for the subject of a login. */
  Stream<String> findByName(int tenant, String name, IndexNameBlinder names, Source source) {
    Table table = byName.computeIfAbsent(tenant, _ -> new Table());
    table.refresh(source, record -> addNames(table, record, names, source::blind), _ -> {});
    return table.find(blind(name, names)).flatMap(source::readId);
  }

  /** The candidates for the members of a group, at any issuer of the tenant. */
  Stream<String> findByGroup(int tenant, String group, Function<String, List<String>> groupsOf, IndexNameBlinder names,
      Source source) {
    Table table = byGroup.computeIfAbsent(tenant, _ -> new Table());
    Consumer<String> addGroups = id -> {
      Actor actor = source.blind(id);
      groupsOf.apply(id).forEach(each -> table.add(blind(each, names), actor));
    };
    table.refresh(source, record -> addGroups.accept(record.access().actor()),
        actor -> source.readId(actor).forEach(addGroups));
    return table.find(blind(group, names)).flatMap(source::readId);
  }

  /** Call once the record is in the index, and before queries learn that. */
  void add(IndexedRecord record, IndexNameBlinder names, TenantKeys keys) {
    Table named = byName.get(record.tenant());
    if (named != null) {
      addNames(named, record, names, id -> Actor.of(id, names, keys));
      if (named.room.get() < 0) {
        byName.remove(record.tenant(), named);
      }
    }
    Table groups = byGroup.get(record.tenant());
    if (groups != null && record.recordKind().equals(RecordKind.GROUPS.label())) {
      groups.changed.add(Actor.of(record.access().actor(), names, keys));
      if (groups.room.get() < 0) {
        byGroup.remove(record.tenant(), groups);
      }
    }
  }

  private static void addNames(Table table, IndexedRecord record, IndexNameBlinder names,
      Function<String, Actor> blindId) {
    String id = record.access().actor();
    String login = record.access().login();
    // Rows are ordered without the summary's name, so a known identity does not need it computed.
    Actor probe = new Actor(names.blind(SecondaryIndex.ACTOR, id), BlindedName.NONE);
    for (String name : login.isEmpty() ? List.of(id) : List.of(id, login.substring(login.indexOf(':') + 1))) {
      long blinded = blind(name, names);
      if (!table.rows.contains(new Row(blinded, probe))) {
        table.add(blinded, blindId.apply(id));
      }
    }
  }

  /** Equal for names that {@link String#equalsIgnoreCase} considers equal. */
  private static long blind(String name, IndexNameBlinder names) {
    StringBuilder folded = new StringBuilder(name.length());
    name.codePoints().forEach(each -> folded.appendCodePoint(Character.toLowerCase(Character.toUpperCase(each))));
    return names.blind(TABLE, folded.toString());
  }

  /** Makes the next query load the tenant again. */
  void forget(int tenant) {
    byName.remove(tenant);
    byGroup.remove(tenant);
  }

  void clear() {
    byName.clear();
    byGroup.clear();
  }
}
