package io.spike.cli.tenant;

import io.spike.api.TenantGrantsAnswer;
import io.spike.api.TenantGrantsAnswer.Grant;
import io.spike.api.wire.Codecs;
import io.spike.api.wire.GoTime;
import io.spike.api.wire.RawJson;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Fields;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.cli.output.Table;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * The {@code spike tenant grants} command: lists the break-glass periods, which gave superusers temporary access to a
 * tenant's secret values.
 */
public final class TenantGrants extends ClusterVerb {

  public TenantGrants() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return Format
        .addTo(Command.named("grants", "<name>", "List the break-glass periods of a closed tenant.",
            "Shows the latest 100, newest first. The tenant's administrator and auditor can also run this."));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String name = TenantArguments.name(parsed);
    Format format = Format.of(parsed);
    return client -> {
      print(console, format, client.tenants().grants(name));
      return ExitCode.OK;
    };
  }

  private static void print(Console console, Format format, List<Grant> grants) {
    RawJson json = RawJson.of(Codecs.of(TenantGrantsAnswer.class).encode(new TenantGrantsAnswer(grants, null)));
    List<Fields> yaml = grants.stream()
        .map(grant -> new Fields().add("position", grant.position()).add("time", grant.time())
            .add("until", grant.until()).add("actor", grant.actor()).add("reason", grant.reason()))
        .toList();
    new Renderer(console.out(), format).print(json, yaml, () -> {
      Table table = new Table("POSITION", "TIME", "UNTIL", "BY", "REASON");
      grants.forEach(grant -> table.row(grant.position().toString(),
          GoTime.format(grant.time().truncatedTo(ChronoUnit.SECONDS)),
          GoTime.format(grant.until().truncatedTo(ChronoUnit.SECONDS)), grant.actor(), grant.reason()));
      table.print(console.out());
    });
  }
}
