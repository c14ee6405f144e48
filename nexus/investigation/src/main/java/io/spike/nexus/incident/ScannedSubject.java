package io.spike.nexus.incident;

import io.spike.api.AuditGap;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.call.Failure;
import io.spike.nexus.log.ReadView;
import io.spike.nexus.subject.RecordedLogins;
import io.spike.nexus.subject.ResolvedSubject;
import io.spike.nexus.subject.SubjectName;
import io.spike.nexus.subject.SubjectResolver;
import io.spike.nexus.subject.VisibleIssuers;
import io.spike.store.incident.IncidentChange.Opening;
import io.spike.store.incident.IncidentChange.SubjectType;
import java.util.List;
import java.util.function.Predicate;

/** What an incident's login or address stands for at the time of a scan. */
record ScannedSubject(List<IssuerScopedName> logins, List<AuditGap> gaps) {
  private static final ScannedSubject NONE = new ScannedSubject(List.of(), List.of());

  /** A tenant's incident has only that tenant's logins. */
  static ScannedSubject of(ScanContext scan, ReadView view) {
    Opening opening = scan.opening();
    if (opening.type() != SubjectType.LOGIN && opening.type() != SubjectType.ADDRESS) {
      return NONE;
    }
    SubjectName name = opening.type() == SubjectType.ADDRESS
        ? new SubjectName.AtAnyIssuer(opening.name())
        : new SubjectName.Login(IssuerScopedName.parse(opening.name()).orElseThrow());
    Predicate<String> isInScope = tenant -> scan.incident().id.scope() == null
        || tenant.equals(scan.incident().id.tenantName());
    try {
      ResolvedSubject subject = new SubjectResolver(
          new VisibleIssuers(scan.services().callers(), scan.viewer(), view.position().sequence()),
          new RecordedLogins(view, scan.indexReader())).resolve(name);
      return new ScannedSubject(
          subject.logins().stream().map(ResolvedSubject.Login::name).filter(login -> isInScope.test(login.tenant()))
              .toList(),
          subject.gaps().stream()
              .filter(gap -> gap.reason().equals(AuditGap.SUBJECT_UNRESOLVED) && isInScope.test(gap.tenant()))
              .toList());
    } catch (Failure e) {
      throw new IllegalStateException("only groups and roles are refused", e);
    }
  }
}
