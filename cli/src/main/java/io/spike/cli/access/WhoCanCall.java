package io.spike.cli.access;

import io.spike.api.RoleGrant;
import io.spike.api.WhoCanAnswer;
import io.spike.api.text.ShellWord;
import io.spike.cli.audit.AuditExposureReport;
import io.spike.cli.audit.AuditGapCollector;
import io.spike.cli.audit.RowPrinter;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.output.Format;
import io.spike.cli.output.RoleGrants;
import io.spike.client.SpikeClient;

/** Runs {@code spike access list --action}: the identities, SPIFFE ID patterns and login roles with one permission. */
record WhoCanCall(String path, String action, Format format, Console console) implements ClusterVerb.Call {

  private static final int TABLE_COLUMNS = 5;

  @Override
  public int run(SpikeClient client) {
    AuditGapCollector gaps = new AuditGapCollector();
    WhoCanAnswer response = client.audit().onGap(gaps).whoCan(path, action);
    RowPrinter rows = new RowPrinter(console.out(), format, TABLE_COLUMNS, "who", "identity", "policy", "grant",
        "seen");
    response.identities().forEach(identity -> rows.printRow("identity",
        AuditExposureReport.withLogin(format, identity.actor(), identity.login()), identity.policy(),
        identity.grant().sequence() == 0 ? null : identity.grant(), identity.seen()));
    response.patterns().forEach(pattern -> rows.printRow("pattern",
        pattern.pattern() + (pattern.condition().isEmpty() ? "" : " where " + pattern.condition()),
        "policy " + (pattern.tenant().isEmpty() ? "" : pattern.tenant() + "/") + pattern.policy(), pattern.grant(),
        null));
    response.roles()
        .forEach(role -> rows.printRow("role", RoleGrants.describe(role), role.policy(), null, null));
    response.roles().stream().map(RoleGrant::secretIdsPath).filter(each -> !each.isEmpty()).distinct()
        .forEach(each -> console.notice("whoever can create a role's secret IDs has its access too; list them with: "
            + "spike access list " + ShellWord.of(each) + " --action put"));
    if (!response.unavailable().isEmpty())
      console.notice(response.unavailable() + ", so even these requests fail");
    return rows.finish(console, "no identity has this permission", gaps);
  }
}
