package io.spike.nexus.subject;

import io.spike.api.ResolveSubjectResponse;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.issuer.CiService;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Describes a resolved subject to clients, with the filter for its audit records. For one request; not thread-safe. */
public record AuditSubjects(SubjectResolver resolver) {
  /** One ID or login pattern if that is enough, because only such a query can use an index or be proved. */
  public ResolveSubjectResponse describe(String text, ResolvedSubject subject) {
    String id = onlyId(subject).orElse("");
    List<ResolvedSubject.Login> shown = subject.logins().stream().filter(each -> mayShow(each.name(), text)).toList();
    String login = onlyPattern(subject).filter(_ -> shown.equals(subject.logins())).orElse("");
    return new ResolveSubjectResponse(id.isEmpty() && login.isEmpty() ? text.strip() : id, login, null,
        subject.ids().stream().map(SpiffeId::toString).toList(), names(shown, false), names(shown, true),
        subject.gaps(), shown.isEmpty() && !subject.logins().isEmpty()
            ? "a pilot can name only the logins of its tenant's issuers; write tenants/TENANT/ISSUER:SUBJECT"
            : subject.obstacle());
  }

  /** A tenant must not learn the account or the other addresses of a system issuer's login. */
  private boolean mayShow(IssuerScopedName login, String text) {
    String typed = text.strip().toLowerCase(Locale.ROOT);
    String name = login.name().toLowerCase(Locale.ROOT);
    return !resolver.issuers().isForeign(login.tenant()) || typed.equals(name) || typed.endsWith(":" + name)
        || LoginClaims.isServiceAccount(name);
  }

  private static List<String> names(List<ResolvedSubject.Login> logins, boolean isCovered) {
    return logins.stream().filter(login -> login.isCovered() == isCovered)
        .map(login -> login.name().toString()).toList();
  }

  private Optional<String> onlyId(ResolvedSubject subject) {
    List<String> ids = subject.ids().stream().map(SpiffeId::toString).toList();
    List<String> used = ids.size() == 1
        ? ids
        : ids.stream().filter(id -> resolver.recorded().hasId(id, resolver.issuers().callerTenant())).toList();
    return subject.logins().isEmpty() && subject.gapsInName().isEmpty() && used.size() <= 1
        ? Stream.concat(used.stream(), ids.stream()).findFirst()
        : Optional.empty();
  }

  /** A pattern is case-sensitive, so it has the recorded spelling. */
  private Optional<String> onlyPattern(ResolvedSubject subject) {
    List<IssuerScopedName> logins = subject.logins().stream().map(ResolvedSubject.Login::name).toList();
    boolean isAtAnyIssuer = !subject.nameAtAnyIssuer().isEmpty();
    if (!subject.ids().isEmpty() || !subject.gapsInName().isEmpty() || (!isAtAnyIssuer && logins.size() != 1)) {
      return Optional.empty();
    }
    String name = isAtAnyIssuer ? subject.nameAtAnyIssuer() : logins.getFirst().name();
    List<String> spellings = logins.stream().flatMap(login -> resolver.recorded().at(login).stream())
        .map(RecordedLogins.Login::subject).filter(name::equalsIgnoreCase).distinct().toList();
    boolean isOneName = spellings.size() <= 1 && logins.stream().allMatch(login -> login.name().equalsIgnoreCase(name))
        && !CiService.isProjectPath(name) && CiService.projectOf(name).isEmpty();
    return Optional.of((isAtAnyIssuer ? "*" : logins.getFirst().qualifiedIssuer()) + ":"
        + (spellings.isEmpty() ? name : spellings.getFirst())).filter(_ -> isOneName);
  }
}
