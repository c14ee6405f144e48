package io.spike.nexus.inspect.query;

import io.spike.api.AuditGap;
import io.spike.nexus.access.Principal;
import io.spike.nexus.call.Failure;
import io.spike.nexus.issuer.KnownCallers;
import io.spike.nexus.log.ReadView;
import io.spike.nexus.subject.RecordedLogins;
import io.spike.nexus.subject.ResolvedSubject;
import io.spike.nexus.subject.SubjectResolver;
import io.spike.nexus.subject.VisibleIssuers;
import io.spike.store.index.AuditFilter;
import io.spike.store.index.IndexReader;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@code actor} of an audit request.
 *
 * @param id empty for anyone, or if it is a subject
 * @param subject null unless it is one
 */
public record ActorFilter(String id, @Nullable ResolvedSubject subject) {
  public static ActorFilter of(String actor, KnownCallers callers, Principal viewer, ReadView view,
      IndexReader indexReader) throws Failure {
    return !isSubject(actor)
        ? new ActorFilter(actor, null)
        : new ActorFilter("", new SubjectResolver(new VisibleIssuers(callers, viewer, view.position().sequence()),
            new RecordedLogins(view, indexReader)).resolve(actor));
  }

  /** Whether the text is for the resolver, and not meant as a SPIFFE ID. */
  static boolean isSubject(String actor) {
    return !actor.regionMatches(true, 0, "spiffe:", 0, "spiffe:".length())
        && (actor.contains(":") || actor.contains("@"));
  }

  public AuditFilter applyTo(AuditFilter filter) {
    return subject == null ? filter.byActor(id) : filter.byCaller(subject::isCallerOf);
  }

  /** Whether it selects what this identity did with this login. */
  public boolean selects(String identity, String login) {
    return subject == null
        ? id.isEmpty() || id.equals(identity)
        : subject.hasId(identity) || subject.hasLogin(login);
  }

  /** Adds why the subject may have other records. */
  public List<AuditGap> withGaps(List<AuditGap> others) {
    return subject == null ? others : Stream.concat(others.stream(), subject.gapsInName().stream()).toList();
  }
}
