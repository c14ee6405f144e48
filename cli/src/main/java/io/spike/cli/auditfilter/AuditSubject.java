package io.spike.cli.auditfilter;

import io.spike.api.ResolveSubjectRequest;
import io.spike.api.ResolveSubjectResponse;
import io.spike.api.access.EscapedIds;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.cli.line.CommandException;
import io.spike.client.SpikeClient;
import io.spike.identity.SpiffeId;

/** The subject of an audit command, in any spelling of {@code spike access}. An empty one selects all records. */
public record AuditSubject(String text) {

  public static final AuditSubject ANYONE = new AuditSubject("");

  /** Rejects text that cannot be a subject. The server interprets all others. */
  public static AuditSubject parse(String text) throws CommandException {
    if (isLogin(text) || text.matches("[^:/]+@[^:/]+"))
      return new AuditSubject(text);
    try {
      return new AuditSubject(SpiffeId.parse(EscapedIds.fromReadable(text)).toString());
    } catch (IllegalArgumentException e) {
      throw CommandException.usage("invalid SPIFFE ID: " + e.getMessage() + ".");
    }
  }

  public static boolean isLogin(String text) {
    return text.matches("(?!(?i)spiffe:)[^:]+:.+");
  }

  /** Whether the actor of a filter is one SPIFFE ID, and not a subject that the server resolves. */
  public static boolean isId(String actor) {
    return actor.startsWith("spiffe://");
  }

  /** The filter for a query that also has a login pattern, which may be empty. */
  public ResolveSubjectResponse resolve(SpikeClient client, String login) throws CommandException {
    ResolveSubjectResponse own;
    if (text.isEmpty() || isId(text))
      own = new ResolveSubjectResponse(text, "", null);
    else if (text.contains("*"))
      own = new ResolveSubjectResponse("", isLogin(text) ? text : "*:" + text, null);
    else
      own = client.call(PolicyEndpoints.RESOLVE_SUBJECT, new ResolveSubjectRequest(text));
    if (!own.login().isEmpty() && !login.isEmpty())
      throw CommandException.usage(text + " is a login already; omit --login.");
    return new ResolveSubjectResponse(own.actor(), own.login() + login, null);
  }
}
