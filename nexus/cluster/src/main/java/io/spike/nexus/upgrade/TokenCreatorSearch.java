package io.spike.nexus.upgrade;

import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.access.Operation;
import io.spike.store.index.AuditFilter;
import io.spike.store.index.AuditIndex;
import io.spike.store.index.IndexReader;
import io.spike.store.index.IndexedRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Searches the audit log for the logins that have created tokens. Each call continues where the last one stopped, so a
 * log of any size is eventually searched whole. Thread-safe.
 */
final class TokenCreatorSearch {

  private static final int SYSTEM = 0;
  private static final Duration INDEX_WAIT = Duration.ofSeconds(3);
  /** A creation is recorded as a login whose path is the operation's name. A real login has its role or ID there. */
  private static final AuditFilter CREATIONS = AuditFilter.SUCCESSFUL.withOperation(Operation.LOGIN.auditName())
      .onPath(Operation.LOGIN.auditName());
  private static final String INDEX_INCOMPLETE = "the audit index is being built";

  private final AuditIndex index;
  private final int pageRecords;
  private final Duration timePerCall;
  private final Set<Creator> creators = new HashSet<>();
  /** The tenants whose records a page has left out. */
  private final Set<Integer> skippedTenants = new HashSet<>();
  private int rebuildCount;
  private long searchedUpTo;
  /** The pass in progress covers the entries after {@link #searchedUpTo} up to this one, newest first. */
  private long passEnd;
  private IndexedRecord.@Nullable Position cursor;

  record Creator(IssuerScopedName login, String id) {}

  /** @param obstacle why all tenants may have further creators, as a clause */
  record Found(Set<Creator> creators, Set<Integer> skippedTenants, Optional<String> obstacle) {

    /** Why this tenant may have further creators; empty if all are known. */
    Optional<String> obstacleIn(int tenant) {
      return obstacle.or(() -> Optional.of("the tenant's audit records are not indexed yet")
          .filter(_ -> skippedTenants.contains(tenant)));
    }
  }

  TokenCreatorSearch(AuditIndex index) {
    this(index, 10_000, Duration.ofSeconds(1));
  }

  TokenCreatorSearch(AuditIndex index, int pageRecords, Duration timePerCall) {
    this.index = index;
    this.pageRecords = pageRecords;
    this.timePerCall = timePerCall;
  }

  /** Searches for a limited time, towards covering the log up to {@code sequence}. */
  Found advance(long sequence, Set<Integer> tenants) {
    int builds = index.rebuildCount();
    boolean isIndexed = awaitIndex(sequence);
    // Before the lock, so that concurrent callers share the time instead of adding theirs up.
    Instant deadline = Instant.now().plus(timePerCall);
    synchronized (this) {
      Optional<String> obstacle = isIndexed
          ? search(sequence, tenants, builds, deadline)
          : Optional.of(INDEX_INCOMPLETE);
      return new Found(Set.copyOf(creators), Set.copyOf(skippedTenants), obstacle);
    }
  }

  private Optional<String> search(long sequence, Set<Integer> tenants, int builds, Instant deadline) {
    IndexReader current = index.newReader();
    if (builds != rebuildCount || !skippedTenants.stream().allMatch(current::isUnavailable)) {
      rebuildCount = builds;
      skippedTenants.clear();
      searchedUpTo = 0;
      cursor = null;
    }
    while (searchedUpTo < sequence) {
      if (cursor == null) {
        passEnd = sequence;
      }
      Optional<String> failure = readPage(tenants);
      if (failure.isPresent()) {
        return failure;
      }
      if (searchedUpTo < sequence && !Instant.now().isBefore(deadline)) {
        return Optional.of("the search of the audit log has not finished");
      }
    }
    return Optional.empty();
  }

  /** Returns why the page was incomplete. The next call then reads it again. */
  private Optional<String> readPage(Set<Integer> tenants) {
    IndexReader reader = index.newReader();
    IndexedRecord.Position next = reader.scan(CREATIONS.from(searchedUpTo + 1).to(passEnd), cursor, pageRecords,
        record -> {
          IssuerScopedName.parse(record.access().login())
              .ifPresent(login -> creators.add(new Creator(login, record.access().actor())));
          return true;
        });
    if (index.rebuildCount() != rebuildCount || reader.isUnavailable(SYSTEM)) {
      return Optional.of(INDEX_INCOMPLETE);
    }
    if (reader.archiveFailure().isPresent()) {
      return reader.archiveFailure().map(cause -> "archived audit records cannot be read (" + cause + ")");
    }
    tenants.stream().filter(reader::isUnavailable).forEach(skippedTenants::add);
    cursor = next;
    if (next == null) {
      searchedUpTo = passEnd;
    }
    return Optional.empty();
  }

  private boolean awaitIndex(long sequence) {
    try {
      return index.await(sequence, Instant.now().plus(INDEX_WAIT));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
