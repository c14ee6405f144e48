package io.spike.nexus.grant;

import io.spike.api.ListAccessRequest;
import io.spike.api.ListAccessResponse;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.inspect.access.AccessRules;
import io.spike.nexus.inspect.query.AuditTrail;
import io.spike.nexus.policy.GrantTarget;
import io.spike.store.index.AuditFilter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/** Lists who has access to what. Thread-safe. */
public final class AccessLists {

  private final AuditTrail trail;
  private final AccessRules rules;
  private final Callable<List<String>> flushJournals;

  /** @param flushJournals makes all nodes commit their pending audit records, and returns those that could not */
  public AccessLists(AuditTrail trail, AccessRules rules, Callable<List<String>> flushJournals) {
    this.trail = trail;
    this.rules = rules;
    this.flushJournals = flushJournals;
  }

  public Result<ListAccessResponse> list(Call call, ListAccessRequest request) throws Exception {
    // A login or a read that came just before a revocation must count.
    List<String> silentNodes = request.subject().isEmpty() ? List.of() : flushJournals.call();
    return trail.run(call, (indexReader, view) -> {
      boolean mayAudit = call.principal().mayAudit(call.principal().tenant());
      Targets targets = new Targets(rules.store(), call, view);
      GrantTarget target = targets.parseForListing(request.path());
      List<String> auditGaps = new ArrayList<>();
      TargetUses uses = new TargetUses();
      if (!mayAudit) {
        auditGaps.add("only superusers, and the pilots and auditors of a whole tenant, can see past use");
      } else if (request.rulesOnly()) {
        auditGaps.add("past use and known identities were not requested");
      } else if (target.kind() == GrantTarget.Kind.TRANSIT_KEY) {
        auditGaps.add("the uses of a transit key are listed by: spike audit who-read " + target.actionPath("decrypt"));
      } else {
        // The other half of the time is for the policies.
        Instant now = Instant.now();
        uses.search(indexReader, targets, target, now.plus(Duration.between(now, call.deadline()).dividedBy(2)));
      }
      if (mayAudit) {
        AuditFilter filter = AuditFilter.SUCCESSFUL
            .inTenant(trail.visibleTenant(call, target.equals(GrantTarget.root("")) ? null : target.tenant()));
        trail.gapsInUses(filter, indexReader).forEach(gap -> auditGaps.add(gap.message()));
        if (!silentNodes.isEmpty()) {
          auditGaps.add("a node did not deliver its newest audit records; run this again when all nodes are up");
        }
      }
      AccessListing listing = new AccessListing(rules, targets, indexReader, target, uses);
      return request.subject().isEmpty()
          ? listing.ofEveryone(auditGaps, request)
          : listing.ofSubject(request.subject(), auditGaps, silentNodes.isEmpty());
    });
  }
}
