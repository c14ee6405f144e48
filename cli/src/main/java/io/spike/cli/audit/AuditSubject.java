package io.spike.cli.audit;

import io.spike.api.ResolveSubjectRequest;
import io.spike.api.ResolveSubjectResponse;
import io.spike.api.access.EscapedIds;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.cli.line.CommandException;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import io.spike.identity.SpiffeId;

/** The subject of an audit command, in any spelling of {@code spike access}. An empty one selects all records. */
record AuditSubject(String text) {

  static final AuditSubject ANYONE = new AuditSubject("");

  /** Rejects other text, for which an empty result would be misleading. */
  static AuditSubject parse(String text) throws CommandException {
    if (isLogin(text) || isAddress(text))
      return new AuditSubject(text);
    try {
      return new AuditSubject(SpiffeId.parse(EscapedIds.fromReadable(text)).toString());
    } catch (IllegalArgumentException e) {
      throw CommandException.usage("invalid SPIFFE ID: " + e.getMessage() + ".");
    }
  }

  static boolean isLogin(String text) {
    return text.matches("(?!(?i)spiffe:)[^:]+:.+");
  }

  private static boolean isAddress(String text) {
    return text.matches("[^:/]+@[^:/]+");
  }

  /** The filter for a query that also has a login pattern, which may be empty. */
  ResolveSubjectResponse resolve(SpikeClient client, String login) throws CommandException {
    ResolveSubjectResponse own = isAddress(text) || (ResolveSubjectRequest.hasKeyword(text) && !text.contains("*"))
        ? client.call(PolicyEndpoints.RESOLVE_SUBJECT, new ResolveSubjectRequest(text))
        : isLogin(text) ? resolveLogin(client) : new ResolveSubjectResponse(text, "", null);
    if (!own.login().isEmpty() && !login.isEmpty())
      throw CommandException.usage(text + " is a login already; omit --login.");
    return new ResolveSubjectResponse(own.actor(), own.login() + login, null);
  }

  /** An issuer can record a person or a repository under another name. */
  private ResolveSubjectResponse resolveLogin(SpikeClient client) {
    try {
      if (text.matches("[^:*]+:[^:*]+[@/][^:*]+"))
        return client.call(PolicyEndpoints.RESOLVE_SUBJECT, new ResolveSubjectRequest(text));
    } catch (SpikeException e) {
      // The log can name the logins of an issuer that no longer exists.
      if (e.kind() != SpikeException.Kind.INVALID && e.kind() != SpikeException.Kind.NOT_FOUND)
        throw e;
    }
    return new ResolveSubjectResponse("", text, null);
  }
}
