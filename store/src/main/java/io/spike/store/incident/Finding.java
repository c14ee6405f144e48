package io.spike.store.incident;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** The facts behind one item of an incident. They only grow. Times are nanoseconds since 1970. Not thread-safe. */
public final class Finding {

  /** The origin of what the subject did under its own name. */
  public static final long DIRECT = 0;

  /** In the order in which a responder should deal with them: access first, so that new values stay unknown. */
  public enum Kind {
    LOGIN, SVID, SECRET_IDS, TOKENS, ISSUER, ROLE, POLICY, ROOT_KEY, TENANT_SHARDS, BACKUP, EXPORT, CREDENTIAL, SECRET, COPY, TRANSIT_KEY, CIPHER, GAP;

    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /**
   * The version that the entry {@code holder} wrote has a value of the one that {@code source} wrote.
   *
   * @param isRestricted whether only those who may read both secrets may learn that
   */
  public record Copy(long source, long holder, boolean isRestricted) {}

  /**
   * The version that an entry wrote has a credential.
   *
   * @param position where; empty if that is unknown
   */
  public record Reference(long entry, List<Integer> position) {}

  private final long id;
  private final Kind kind;
  private final int tenant;
  private final String name;
  private final long role;
  private final NavigableSet<Long> entries = new TreeSet<>();
  private final NavigableSet<String> accessors = new TreeSet<>();
  private final SortedMap<Long, Copy> copies = new TreeMap<>();
  private final NavigableSet<Long> origins = new TreeSet<>();
  private final NavigableSet<String> operations = new TreeSet<>();
  private final Set<Reference> references = new LinkedHashSet<>();
  private long absentAt;
  private long keptUntil;
  private long first;
  private long last;
  private long count;
  private String actor = "";

  /**
   * @param name a login, a SPIFFE ID or the reason of a gap; empty for the kinds whose entries name them
   * @param role the ID of an issuer's role; 0 for none
   */
  public Finding(long id, Kind kind, int tenant, String name, long role) {
    this.id = id;
    this.kind = kind;
    this.tenant = tenant;
    this.name = name;
    this.role = role;
  }

  public Finding addEntry(long sequence) {
    entries.add(sequence);
    return this;
  }

  public Finding addAccessor(String accessor) {
    accessors.add(accessor);
    return this;
  }

  public Finding addCopy(Copy copy) {
    copies.merge(copy.source, copy, (known, added) -> known.isRestricted && !added.isRestricted ? added : known);
    return this;
  }

  /** @param item the item through which the subject got this one, or {@link #DIRECT} */
  public Finding addOrigin(long item) {
    origins.add(item);
    return this;
  }

  public Finding addReference(Reference reference) {
    references.add(reference);
    return this;
  }

  /** Records that no secret served this credential as of an entry. */
  public Finding addAbsence(long sequence) {
    absentAt = Math.max(absentAt, sequence);
    return this;
  }

  /** Notes when an offline copy ends. It is not stored, because clients renew it every few minutes. */
  public Finding addOfflineCopy(long until) {
    keptUntil = Math.max(keptUntil, until);
    return this;
  }

  public Finding addOperation(String auditName) {
    operations.add(auditName);
    return this;
  }

  /** @param by the SPIFFE ID of the last of these uses */
  public Finding addUses(long firstTime, long lastTime, long number, String by) {
    if (lastTime >= last && lastTime != 0) {
      last = lastTime;
      actor = by;
    }
    first = first == 0 || firstTime == 0 ? Math.max(first, firstTime) : Math.min(first, firstTime);
    count += number;
    return this;
  }

  /** Adds another view of the same item. Both may count the same uses. */
  public void addAll(Finding other) {
    entries.addAll(other.entries);
    accessors.addAll(other.accessors);
    other.copies.values().forEach(this::addCopy);
    origins.addAll(other.origins);
    operations.addAll(other.operations);
    references.addAll(other.references);
    addAbsence(other.absentAt);
    addOfflineCopy(other.keptUntil);
    addUses(other.first, other.last, Math.max(0, other.count - count), other.actor);
  }

  /** The facts that {@code known} lacks, with all uses. */
  public Finding without(Finding known) {
    Finding added = new Finding(id, kind, tenant, name, role).addUses(first, last, count, actor);
    entries.stream().filter(each -> !known.entries.contains(each)).forEach(added::addEntry);
    accessors.stream().filter(each -> !known.accessors.contains(each)).forEach(added::addAccessor);
    copies.values().stream().filter(each -> !known.includes(each)).forEach(added::addCopy);
    origins.stream().filter(each -> !known.origins.contains(each)).forEach(added::addOrigin);
    operations.stream().filter(each -> !known.operations.contains(each)).forEach(added::addOperation);
    references.stream().filter(each -> !known.references.contains(each)).forEach(added::addReference);
    return added.addAbsence(absentAt > known.absentAt ? absentAt : 0);
  }

  private boolean includes(Copy copy) {
    Copy known = copies.get(copy.source);
    return known != null && (copy.isRestricted || !known.isRestricted);
  }

  /** Whether it shows an exposure that {@code known} does not, so that a resolution of that one is not enough. */
  public boolean exposesMoreThan(Finding known) {
    return !known.entries.containsAll(entries) || !known.accessors.containsAll(accessors)
        || !known.copies.keySet().containsAll(copies.keySet());
  }

  /** The number of its facts. */
  public int size() {
    return entries.size() + accessors.size() + copies.size() + origins.size() + operations.size() + references.size()
        + Long.signum(absentAt);
  }

  public long id() {
    return id;
  }

  public Kind kind() {
    return kind;
  }

  public int tenant() {
    return tenant;
  }

  public String name() {
    return name;
  }

  public long role() {
    return role;
  }

  /** Permanent entries of {@link #tenant}: the versions that the subject knows, or the changes that it made. */
  public NavigableSet<Long> entries() {
    return Collections.unmodifiableNavigableSet(entries);
  }

  /** Of the secret IDs or tokens that the subject has found. */
  public NavigableSet<String> accessors() {
    return Collections.unmodifiableNavigableSet(accessors);
  }

  public Collection<Copy> copies() {
    return Collections.unmodifiableCollection(copies.values());
  }

  public NavigableSet<Long> origins() {
    return Collections.unmodifiableNavigableSet(origins);
  }

  public NavigableSet<String> operations() {
    return Collections.unmodifiableNavigableSet(operations);
  }

  public Set<Reference> references() {
    return Collections.unmodifiableSet(references);
  }

  /** 0 if every scan has found the credential in a secret. */
  public long absentAt() {
    return absentAt;
  }

  /** 0 unless this scan has found an offline copy in the audit records. */
  public long keptUntil() {
    return keptUntil;
  }

  /** 0 if there was no use. */
  public long first() {
    return first;
  }

  public long last() {
    return last;
  }

  public long count() {
    return count;
  }

  public String actor() {
    return actor;
  }
}
