package io.spike.cli.auth;

import io.spike.api.BlockIdRequest;
import io.spike.api.BlockIdResponse;
import io.spike.api.BlockLoginRequest;
import io.spike.api.BlockLoginResponse;
import io.spike.api.access.EscapedIds;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.cli.audit.AuditExposureReport;
import io.spike.cli.audit.IncidentGet;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.LoginArgument;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Stream;

/** The commands {@code spike auth block} and {@code unblock}. */
final class LoginBlocking extends ClusterVerb {

  private final boolean isBlock;

  LoginBlocking(boolean isBlock) {
    super(/* write= */ true);
    this.isBlock = isBlock;
  }

  @Override
  protected Command declareCommand() {
    return isBlock
        ? Command.named("block", "<who>",
            "Block an identity, revoke its tokens, and open an incident that lists what it took.",
            """
                WHO is one identity as in 'spike access grant'. The command blocks all its logins or certificates.
                A person's block also holds at the provider's other issuers: in all tenants for a system issuer, else in its tenant.
                person:NAME covers the certificates with that name under every built-in role. Only a superuser can block those.
                Exits with 10 if a part could not be blocked, and with 9 if the identity or its reads are not fully known.
                Examples:
                  spike auth block ann@example.org
                  spike auth block github:acme/shop
                  spike auth block person:alice""")
        : Command.named("unblock", "<who>", "Lift the block of an identity. Its earlier tokens stay revoked.");
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String who = SubjectTargets.requireName(parsed.arguments(1, 1).getFirst());
    return client -> {
      SubjectTargets targets = SubjectTargets.resolve(client, console, who, !isBlock);
      Set<String> incidents = new LinkedHashSet<>();
      if (!targets.subject.spiffeIds().isEmpty())
        targets.apply(String.join(", ", targets.subject.spiffeIds()), !isBlock,
            () -> incidents.add(changeIds(client, console, targets, who)));
      for (String login : targets.subject.logins())
        targets.apply(login, !isBlock, () -> incidents.add(changeLogin(client, console, login)));
      int exitCode = targets.finish();
      if (!isBlock)
        return exitCode;
      incidents.forEach(incident -> printIncident(client, console, who, incident));
      return Math.max(exitCode,
          AuditExposureReport.printFor(client, console, targets.subject.actor(), targets.subject.login()));
    };
  }

  /** Returns the incident's ID. */
  private String changeIds(SpikeClient client, Console console, SubjectTargets targets, String who) {
    BlockIdResponse response = client.call(isBlock ? AuthEndpoints.BLOCK_ID : AuthEndpoints.UNBLOCK_ID,
        new BlockIdRequest(who, ""));
    Stream.concat(Stream.of(response.spiffeId()), response.otherIds().stream())
        .forEach(id -> console.out().println("SPIFFE ID '" + EscapedIds.toReadable(id) + (isBlock
            ? "' is blocked, and its tokens are revoked."
            : "' is unblocked. All its unexpired certificates work again.")));
    if (isBlock && response.coversTenantRoles())
      console.out().println("That name is also blocked as the pilot or auditor of any tenant or folder.");
    else if (isBlock && who.startsWith("person:"))
      targets
          .addGap("only the listed IDs are blocked, and no other certificate with this name, such as one for a tenant"
              + " or folder; repeat this after the upgrade");
    response.warnings().forEach(warning -> console.notice("warning: " + warning));
    return response.incident();
  }

  /** Returns the incident's ID. */
  private String changeLogin(SpikeClient client, Console console, String login) throws CommandException {
    BlockLoginRequest request = LoginArgument.parse(login);
    BlockLoginResponse response = client.call(isBlock ? AuthEndpoints.BLOCK : AuthEndpoints.UNBLOCK, request);
    console.out()
        .println("Login '" + login + (isBlock ? "' is blocked, and its tokens are revoked." : "' is unblocked."));
    String issuer = login.substring(0, login.length() - request.subject().length());
    for (String subject : response.blockedSubjects())
      console.out().println("The same account has used '" + issuer + subject
          + (isBlock ? "', which is blocked too." : "', and cannot log in until that is unblocked too."));
    response.warnings().forEach(warning -> console.notice("warning: " + warning));
    return response.incident();
  }

  /** The block holds whatever happens here. */
  private static void printIncident(SpikeClient client, Console console, String subject, String incident) {
    try {
      if (incident.isEmpty()) {
        IncidentGet.printPreview(client, console, subject);
      } else {
        IncidentGet.printSummary(client, console, incident);
      }
    } catch (SpikeException e) {
      console.notice("warning: cannot list the credentials and keys that it took, so the list below has only"
          + " secrets: " + e.getMessage());
    }
  }
}
