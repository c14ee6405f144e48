package io.spike.nexus.incident;

import io.spike.nexus.access.Principal;
import io.spike.nexus.log.Clocks;
import io.spike.store.tenant.TenantPath;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps incidents up to date on the leader, and counts them and the rotation debt for monitoring. It has only an auditor's
 * authority, so that neither its entries nor its counts can confirm a guessed value. Thread-safe.
 */
public final class IncidentMonitor {

  private static final Logger LOG = LoggerFactory.getLogger(IncidentMonitor.class);

  /** A node that was down at the closing may still deliver records. */
  private static final Duration LATE_RECORDS = Duration.ofDays(1);

  private final ScanContext.Services services;
  private final IncidentRecords records;
  private final IncidentScanner scanner;
  private final IncidentDebt debt;
  private final Principal auditor;

  IncidentMonitor(ScanContext.Services services, IncidentScanner scanner, IncidentDebt debt, Principal auditor) {
    this.services = services;
    this.records = new IncidentRecords(services.store());
    this.scanner = scanner;
    this.debt = debt;
    this.auditor = auditor;
  }

  /** Scans all incidents, and returns the number of open ones by the name of their tenant. */
  public Map<String, Long> scanIncidents() throws InterruptedException {
    Map<String, Long> open = new TreeMap<>(Map.of("", 0L));
    for (IncidentId id : records.list(null)) {
      boolean isOpen;
      try {
        isOpen = scan(id);
      } catch (InterruptedException e) {
        throw e;
      } catch (Exception e) {
        // One incident must not hold up the others, and one that cannot be checked is not known to be closed.
        LOG.warn("cannot scan incident {} of tenant number {}: {}", id.number(), id.tenant(), e.toString());
        isOpen = true;
      }
      open.merge(id.tenantName(), isOpen ? 1L : 0L, Long::sum);
    }
    return open;
  }

  private boolean scan(IncidentId id) throws Exception {
    long age = Clocks.nanos(services.clock()) - new EntryNames(services.store()).timeOf(records.head(id));
    if (records.isClosed(id) && age > LATE_RECORDS.toNanos() && !Suspects.needsLaterRecords(records.load(id))
        && !scanner.view(() -> records.load(id), auditor, IncidentScan.Depth.STATE).summary().isOpen()) {
      return false;
    }
    return scanner.update(id, auditor, IncidentScan.Depth.RECORDS).scan().summary().isOpen();
  }

  /** The number of secrets in the rotation debt, by the name of their tenant. */
  public Map<String, Long> countDebt() throws Exception {
    Map<String, Long> counts = new TreeMap<>(Map.of("", 0L));
    debt.pathsInDebt(auditor).forEach(path -> counts.merge(TenantPath.tenantOfPrefix(path), 1L, Long::sum));
    return counts;
  }
}
