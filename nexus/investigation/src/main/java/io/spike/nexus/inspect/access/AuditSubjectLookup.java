package io.spike.nexus.inspect.access;

import io.spike.api.ResolveSubjectResponse;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.inspect.query.AuditTrail;
import io.spike.nexus.subject.AuditSubjects;
import io.spike.nexus.subject.RecordedLogins;
import io.spike.nexus.subject.VisibleIssuers;

/** Lets audit commands and incidents accept the subjects of grants. Thread-safe. */
public record AuditSubjectLookup(AuditTrail trail, AccessRules rules) {

  public Result<ResolveSubjectResponse> resolve(Call call, String subject) throws Exception {
    return trail.runAsOf(call, (indexReader, view) -> {
      VisibleIssuers issuers = rules.issuers(call, view);
      return new AuditSubjects(issuers, new RecordedLogins(view, indexReader)).resolve(issuers.parse(subject));
    });
  }
}
