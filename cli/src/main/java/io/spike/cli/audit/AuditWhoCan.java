package io.spike.cli.audit;

import io.spike.api.RoleGrant;
import io.spike.api.ShellWord;
import io.spike.api.WhoCanAnswer;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.ReadArguments;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import io.spike.cli.output.RoleGrants;
import io.spike.client.CallOptions;

/** The {@code spike audit who-can} command: shows the identities, SPIFFE ID patterns and login roles that may access a secret. */
public final class AuditWhoCan extends ClusterVerb {

  private static final String ACTION = "--action";
  private static final int TABLE_COLUMNS = 5;

  public AuditWhoCan() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return ReadArguments.addTo(RowPrinter.addTo(Command.named("who-can", "<path>",
        "Show who can access a secret: known identities, SPIFFE ID patterns, groups and login roles.",
        "The GRANT column is the log position at which the policy was written. Superusers do not need a policy."
            + "\n\nExample:"
            + "\n  spike audit who-can tenants/acme/db/creds --action write")
        .with(Flag
            .value("ACTION", "permission to check: read, get, write, put, delete, undelete, list, metadata or execute"
                + " (default: read)",
                ACTION)
            .withChoices(
                "read", "get", "write", "put", "delete", "undelete",
                "list", "metadata", "execute"))));
  }

  @Override
  protected CallOptions options(ParsedArguments parsed, CallOptions common) throws CommandException {
    return ReadArguments.applyTo(parsed, common);
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String path = parsed.arguments(1, 1).getFirst();
    Format format = RowPrinter.format(parsed);
    String action = parsed.value(ACTION, "read");
    return client -> {
      AuditGapCollector gaps = new AuditGapCollector();
      WhoCanAnswer response = client.audit().onGap(gaps).whoCan(path, action);
      RowPrinter rows = new RowPrinter(console.out(), format, TABLE_COLUMNS, "who", "identity", "policy", "grant",
          "seen");
      response.identities().forEach(identity -> rows.printRow("identity", identity.actor(), identity.policy(),
          identity.grant().sequence() == 0 ? null : identity.grant(), identity.seen()));
      response.patterns().forEach(pattern -> rows.printRow("pattern",
          pattern.pattern() + (pattern.condition().isEmpty() ? "" : " where " + pattern.condition()),
          "policy " + (pattern.tenant().isEmpty() ? "" : pattern.tenant() + "/") + pattern.policy(), pattern.grant(),
          null));
      response.roles()
          .forEach(role -> rows.printRow("role", RoleGrants.describe(role), role.policy(), null, null));
      response.roles().stream().map(RoleGrant::secretIdsPath).filter(each -> !each.isEmpty()).distinct()
          .forEach(each -> console.notice("whoever can create a role's secret IDs has its access too; list them with: "
              + "spike audit who-can " + ShellWord.of(each) + " --action put"));
      if (!response.unavailable().isEmpty())
        console.notice(response.unavailable() + ", so even these requests fail");
      return rows.finish(console, "no identity has this permission", gaps);
    };
  }
}
