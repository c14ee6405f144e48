package io.spike.nexus.inspect.access;

import io.spike.api.ErrorCode;
import io.spike.api.Reason;
import io.spike.api.ResolveSubjectRequest;
import io.spike.api.ResolveSubjectResponse;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.inspect.query.AuditTrail;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.ReadView;
import io.spike.nexus.subject.AuditSubjects;
import io.spike.nexus.subject.RecordedLogins;
import io.spike.nexus.subject.ResolvedSubject;
import io.spike.nexus.subject.SubjectName;
import io.spike.nexus.subject.SubjectResolver;
import io.spike.nexus.subject.VisibleIssuers;
import io.spike.store.index.IndexReader;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@link SubjectResolver} for requests that act on a subject. The caller authorizes them. Thread-safe.
 *
 * @param flushJournals makes all nodes commit their pending audit records
 */
public record SubjectLookup(AuditTrail trail, AccessRules rules, LogReader reader, Callable<?> flushJournals) {
  private interface Parser {
    SubjectName parse(VisibleIssuers issuers) throws Failure;
  }

  /** A name, what it stands for, and the same for clients. */
  public record Found(SubjectName name, ResolvedSubject subject, ResolveSubjectResponse response) {}

  public Result<ResolveSubjectResponse> describe(Call call, ResolveSubjectRequest request) throws Exception {
    Found found = find(call, request.subject());
    if (found.name instanceof SubjectName.Holder holder && holder.isPerson()) {
      // Only the records show a certificate for a tenant's role, which may have got a token a moment ago.
      var _ = flushJournals.call();
      found = find(call, request.subject());
    }
    ResolveSubjectResponse response = found.response;
    call.permissions().authorize(rules.store().state());
    if (!request.subjectAsActor() && !response.actor().isEmpty() && !response.actor().startsWith("spiffe://")) {
      // Not 400, after which the CLI of 0.4.0 would query the name as one login, and miss the others.
      throw Failure.of(ErrorCode.ENTITY_EXISTS, "no single SPIFFE ID or login selects all records of this subject;"
          + " upgrade the CLI, or set subjectAsActor in the request");
    }
    return new Result<>(response, rules.store().state().position());
  }

  public Found find(Call call, String text) throws Exception {
    return find(call, text, issuers -> issuers.parse(text));
  }

  /** Throws a 400 unless the issuer's logins can have exactly this name, so that acting on it is never a false success. */
  public void requireLogin(Call call, IssuerScopedName login) throws Exception {
    resolveLogin(call, login);
  }

  /** The same, and returns what the login stands for. */
  public ResolvedSubject resolveLogin(Call call, IssuerScopedName login) throws Exception {
    if (login.name().contains("*")) {
      throw Failure.badRequest("a login is ISSUER:SUBJECT, without wildcards");
    }
    ResolvedSubject subject = find(call, login.toString(), _ -> new SubjectName.Login(login)).subject;
    // The service denies a pilot's request about another tenant's issuer, without revealing more.
    if (call.principal().scope().filter(scope -> !scope.tenant().equals(login.tenant())).isPresent()) {
      return subject;
    }
    if (!subject.obstacle().isEmpty()) {
      throw Failure.badRequest(subject.obstacle());
    }
    if (subject.logins().stream().noneMatch(each -> each.name().equals(login))) {
      throw Failure.badRequest("the issuer has this login under another name; write "
          + subject.logins().getFirst().name());
    }
    return subject;
  }

  /** A name that is about to be refused may have logged in a moment ago. */
  private Found find(Call call, String text, Parser parser) throws Exception {
    Found found = findInLog(call, text, parser);
    if (found.subject.obstacle().isEmpty()) {
      return found;
    }
    var _ = flushJournals.call();
    return findInLog(call, text, parser);
  }

  /** A lagging audit index must not prevent a block. */
  private Found findInLog(Call call, String text, Parser parser) throws Exception {
    try {
      return trail.runAsNode((indexReader, view) -> resolve(call, text, parser, view, indexReader));
    } catch (Failure e) {
      if (e.reason() != Reason.LAGGING) {
        throw e;
      }
      return resolve(call, text, parser, reader.latest(call.deadline()), null);
    }
  }

  private Found resolve(Call call, String text, Parser parser, ReadView view, @Nullable IndexReader indexReader)
      throws Failure {
    SubjectResolver resolver = new SubjectResolver(rules.issuers(call, view), new RecordedLogins(view, indexReader));
    SubjectName name = parser.parse(resolver.issuers());
    ResolvedSubject subject = resolver.resolve(name);
    return new Found(name, subject, new AuditSubjects(resolver).describe(text, subject));
  }
}
