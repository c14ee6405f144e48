package io.spike.nexus.subject;

import io.spike.api.ResolveSubjectResponse;
import io.spike.api.text.ShellWord;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.call.Failure;
import io.spike.nexus.issuer.IssuerView;
import io.spike.nexus.issuer.RoleView;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the SPIFFE ID or login under which audit records and incidents know a subject. For one request; not thread-safe. */
public record AuditSubjects(VisibleIssuers issuers, RecordedLogins recorded) {

  public ResolveSubjectResponse resolve(SubjectName subject) throws Failure {
    return switch (subject) {
      case SubjectName.Id(SpiffeId id) -> actor(id.toString());
      case SubjectName.AtAnyIssuer(String name) -> ofName(issuers.reaching(List.of(issuers.callerTenant())), "*", name);
      case SubjectName.Login(IssuerScopedName name) ->
        ofName(issuers.find(name).stream().toList(), name.qualifiedIssuer(), name.name());
      case SubjectName.LoginRole(IssuerScopedName name) -> ofRole(name);
      case SubjectName.Group(IssuerScopedName name) -> throw severalIdentities(name.toGrantee());
    };
  }

  private ResolveSubjectResponse ofName(List<IssuerView> candidates, String issuerPattern, String name) throws Failure {
    if (candidates.stream().anyMatch(issuer -> LoginClaims.isRepository(issuer, name)
        && issuer.subjectClaim().equals(LoginClaims.ACCOUNT) && recorded.spellingsOf(issuer, name).isEmpty())) {
      return login(issuerPattern + ":repo:" + name + ":*");
    }
    List<String> spellings = candidates.stream().flatMap(issuer -> recorded.spellingsOf(issuer, name).stream())
        .toList();
    // Where the issuer's subject is another claim, only the ID shows the name.
    List<String> others = candidates.stream().filter(issuer -> LoginClaims.hasNamesLike(issuer, name))
        .map(issuer -> LoginClaims.of(issuer, name)).filter(claims -> claims.subject().isEmpty())
        .flatMap(this::loginsWithOwnId).distinct().toList();
    if (others.isEmpty()) {
      return login(
          issuerPattern + ":" + (spellings.isEmpty() || spellings.contains(name) ? name : spellings.getFirst()));
    }
    if (others.size() > 1 || !spellings.isEmpty()) {
      throw Failure.badRequest("several logins belong to " + name
          + "; name one of them, as 'spike audit query --group-by login' lists them");
    }
    return login(others.getFirst());
  }

  private Stream<String> loginsWithOwnId(LoginClaims claims) {
    IssuerView issuer = claims.issuer();
    Set<String> ids = issuer.roles().stream().flatMap(role -> claims.ownId(role).stream()).collect(Collectors.toSet());
    return recorded.at(issuer).stream().filter(login -> ids.contains(login.id()))
        .map(login -> issuer.qualify(login.subject()).toString());
  }

  private ResolveSubjectResponse ofRole(IssuerScopedName name) throws Failure {
    RoleView role = issuers.find(name).flatMap(issuer -> issuer.role(name.name()))
        .orElseThrow(() -> Failure.badRequest("there is no such role now; name the SPIFFE ID that it yielded"));
    if (role.issuer().definition().isAppRole()) {
      return login(VisibleIssuers.spell(role));
    }
    if (!role.ids().isSingle()) {
      throw severalIdentities(VisibleIssuers.spell(role));
    }
    return actor(role.ids().example());
  }

  private static Failure severalIdentities(String subject) {
    return Failure.badRequest("this request is about one identity, and " + subject
        + " has several; name one of them, or see what they all have read with:"
        + " spike access list " + ShellWord.of(subject) + " FOLDER/");
  }

  private static ResolveSubjectResponse actor(String id) {
    return new ResolveSubjectResponse(id, "", null);
  }

  private static ResolveSubjectResponse login(String pattern) {
    return new ResolveSubjectResponse("", pattern, null);
  }
}
