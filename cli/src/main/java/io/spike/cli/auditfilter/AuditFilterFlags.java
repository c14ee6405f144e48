package io.spike.cli.auditfilter;

import io.spike.api.AuditQuery;
import io.spike.api.ResolveSubjectResponse;
import io.spike.cli.command.TimeRangeFlags;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import java.util.List;

/** The filters of {@code audit query} and {@code audit export}. The server decides which records match them. */
public final class AuditFilterFlags {

  private static final String ACTOR = "--actor";
  private static final String LOGIN = "--login";
  private static final String PATH = "--path";
  private static final String PREFIX = "--prefix";
  private static final String TENANT = "--tenant";
  private static final String OPERATION = "--operation";
  private static final String OUTCOME = "--outcome";
  private static final String POLICY = "--policy";
  private static final String REQUEST = "--request";
  private static final String NODE = "--node";

  public static final List<String> NAMES = List.of(ACTOR, LOGIN, PATH, PREFIX, TENANT, OPERATION, OUTCOME, POLICY,
      REQUEST, NODE, "--since", "--until");

  private final AuditSubject actor;
  private final AuditQuery query;

  public AuditFilterFlags(ParsedArguments parsed) throws CommandException {
    TimeRangeFlags timeRange = TimeRangeFlags.of(parsed);
    actor = parsed.has(ACTOR) ? AuditSubject.parse(parsed.value(ACTOR, "")) : AuditSubject.ANYONE;
    query = AuditQuery.builder().tenant(parsed.has(TENANT) ? parsed.value(TENANT, "") : null)
        .login(parsed.value(LOGIN, "")).path(parsed.value(PATH, "")).prefix(parsed.value(PREFIX, ""))
        .operation(parsed.value(OPERATION, "")).outcome(parsed.value(OUTCOME, "")).policy(parsed.value(POLICY, ""))
        .request(parsed.value(REQUEST, "")).node(parsed.value(NODE, "")).since(timeRange.since())
        .until(timeRange.until()).build();
  }

  public static Command addTo(Command command) {
    return TimeRangeFlags.addTo(command
        .with(Flag.value("SUBJECT", "filter by caller: one identity, spelled as in 'spike access grant'", ACTOR))
        .with(Flag.value("PATTERN", "filter by the caller's login, ISSUER:SUBJECT; * matches any text", LOGIN))
        .with(Flag.value("PATH", "filter by secret, policy or tenant", PATH))
        .with(Flag.value("PREFIX", "filter by path prefix", PREFIX))
        .with(
            Flag.value("NAME", "filter by tenant; '' for the system tenant (paths outside tenants/)", TENANT)
                .allowingEmpty())
        .with(Flag.value("WORDS", "filter by operation, such as 'secret get', or 'secret' for all secret operations",
            OPERATION))
        .with(Flag.value("OUTCOME", "filter by outcome: done, failed, denied or another error code", OUTCOME))
        .with(Flag.value("NAME", "filter by the policy that allowed the request; TENANT/NAME for a tenant's policy",
            POLICY))
        .with(Flag.value("ID", "filter by request ID", REQUEST))
        .with(Flag.value("NODE", "filter by the node that served the request; excludes successful writes", NODE)));
  }

  /** Asks the server who the actor is, if that is not a SPIFFE ID. */
  public AuditQuery toQuery(SpikeClient client) throws CommandException {
    ResolveSubjectResponse subject = actor.resolve(client, query.login());
    return query.toBuilder().actor(subject.actor()).login(subject.login()).build();
  }
}
