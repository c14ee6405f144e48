package io.spike.nexus.incident;

import io.spike.identity.Role;
import io.spike.identity.Roles;
import io.spike.nexus.access.Authorizer;
import io.spike.nexus.checkpoint.CheckpointWaiter;
import io.spike.nexus.inspect.access.AccessRules;
import io.spike.nexus.inspect.access.SubjectLookup;
import io.spike.nexus.inspect.exposure.ExposureReports;
import io.spike.nexus.inspect.query.AuditTrail;
import io.spike.nexus.issuer.IssuerHistory;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.proof.LogProofs;
import io.spike.nexus.secret.MetadataReader;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunningTask;
import io.spike.nexus.token.Tokens;
import io.spike.store.EventStore;
import io.spike.store.proposal.Caller;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/** Creates and connects the services of this package. */
public final class IncidentServices implements AutoCloseable {

  private static final Duration EXPIRY_INTERVAL = Duration.ofSeconds(5);

  public final SubjectLookup subjects;
  public final Incidents incidents;
  public final LeakIncidents leaks;
  public final IncidentReports reports;
  public final ReplacementPlans replacements;
  public final MarkPlans marks;
  public final GapAcknowledgments acknowledgments;
  public final IncidentDebt debt;
  public final IncidentMonitor monitor;
  private final SharedFlush journalFlush;
  private final ScanJobs jobs = new ScanJobs();
  private final RunningTask expiry;

  /** @param id its SPIFFE ID */
  public record Node(String name, String id, Roles roles, EventStore store, LogReader reader, LogWriter writer,
      MetadataReader metadata, InstantSource clock, CheckpointWaiter checkpoints) {}

  /**
   * @param flushJournals makes all nodes commit their pending audit records, and returns those that could not
   * @param hasRoom whether the node may add entries to a tenant
   */
  public IncidentServices(Node node, AuditTrail trail, ExposureReports exposure, IssuerHistory issuers,
      Tokens tokens, AccessRules rules, Supplier<List<String>> flushJournals, IntPredicate hasRoom) {
    EventStore store = node.store();
    Authorizer authorizer = rules.authorizer();
    ScanContext.Services services = new ScanContext.Services(store, trail, exposure, node.metadata(), issuers,
        rules.callers(), tokens, authorizer, node.clock(), node.name());
    journalFlush = new SharedFlush(flushJournals);
    IncidentScanner scanner = new IncidentScanner(services,
        new FindingsWriter(store, node.writer(), new Caller(node.id(), "this node scanned", ""), hasRoom),
        journalFlush);
    subjects = new SubjectLookup(trail, rules, node.reader(), journalFlush::await);
    incidents = new Incidents(services, node.reader(), node.writer(), scanner, jobs, subjects);
    leaks = new LeakIncidents(services, incidents, scanner, jobs, journalFlush);
    reports = new IncidentReports(services, incidents, new LogProofs(store, node.reader(), node.checkpoints()));
    replacements = new ReplacementPlans(services, rules, incidents, scanner, jobs);
    marks = new MarkPlans(store, incidents);
    acknowledgments = new GapAcknowledgments(store, node.writer(), incidents);
    DebtReviewCache reviews = new DebtReviewCache(store);
    debt = new IncidentDebt(services, scanner, jobs, acknowledgments, journalFlush, node.reader(), reviews);
    monitor = new IncidentMonitor(services, scanner, debt,
        authorizer.principal(node.roles().ids(Role.AUDITOR).getFirst()));
    expiry = PeriodicTask.every("incident-scans", EXPIRY_INTERVAL, () -> {
      jobs.expire();
      reviews.expire();
    }).start();
  }

  /** Makes all nodes commit their pending audit records, and returns those that could not. */
  public List<String> flushJournals() throws InterruptedException, ExecutionException {
    return journalFlush.await();
  }

  @Override
  public void close() {
    expiry.stop();
    jobs.close();
  }
}
