package io.spike.cli.access;

import io.spike.api.AccessPathRequest;
import io.spike.api.OnDemandGrantsResponse;
import io.spike.api.StartAccessRequest;
import io.spike.api.StartAccessResponse;
import io.spike.api.access.AccessLevel;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.api.text.GoDuration;
import io.spike.api.wire.Codecs;
import io.spike.api.wire.RawJson;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.cli.output.Table;
import io.spike.client.SpikeClient;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** {@code spike access start}: starts the access that an on-demand grant offers to the caller. */
final class AccessStart extends ClusterVerb {

  AccessStart() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Format.addTo(Command.named("start", "[path]", "Start access that you have been granted on demand.", """
        The access is for your SPIFFE ID, and covers the grant's whole path. Starting it again replaces its end.
        Without a path, lists your on-demand grants.
        Example:
          spike access start prod/ --reason 'incident 4711'""")
        .with(Flag.value("TEXT", "why you need it, for the audit log; required", AccessGrant.REASON))
        .with(Flag.value("TIME", "a shorter time than the grant allows, such as 15m", AccessGrant.FOR))
        .with(Flag.value("LEVEL", "which level to start, if you have several", AccessGrant.LEVEL)
            .withChoices(AccessLevel.wireNames())));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    List<String> arguments = parsed.arguments(0, 1);
    Renderer renderer = new Renderer(console.out(), Format.of(parsed));
    if (arguments.isEmpty()) {
      if (parsed.has(AccessGrant.REASON) || parsed.has(AccessGrant.FOR) || parsed.has(AccessGrant.LEVEL))
        throw CommandException.usage("name the path; 'spike access start' without flags lists yours.");
      return client -> listGrants(client, console, renderer);
    }
    if (parsed.value(AccessGrant.REASON, "").isBlank())
      throw CommandException.usage("a reason is required; add " + AccessGrant.REASON + " TEXT.");
    StartAccessRequest request = new StartAccessRequest(arguments.getFirst(), parsed.value(AccessGrant.LEVEL, ""),
        AccessGrant.seconds(parsed), parsed.value(AccessGrant.REASON, ""));
    return client -> {
      StartAccessResponse response = client.call(PolicyEndpoints.START_ACCESS, request);
      renderer.print(RawJson.of(Codecs.of(StartAccessResponse.class).encode(response)), () -> console.out()
          .println("You are " + response.level() + " of " + response.path() + " until " + response.until() + "."));
      return ExitCode.OK;
    };
  }

  private static int listGrants(SpikeClient client, Console console, Renderer renderer) {
    OnDemandGrantsResponse response = client.call(PolicyEndpoints.LIST_OWN_ON_DEMAND, new AccessPathRequest(""));
    renderer.print(RawJson.of(Codecs.of(OnDemandGrantsResponse.class).encode(response)), () -> {
      if (response.grants().isEmpty()) {
        console.out().println("You have no on-demand grant.");
        return;
      }
      Table table = new Table("PATH", "LEVEL", "AT MOST", "STARTED UNTIL");
      for (OnDemandGrantsResponse.OnDemandGrant grant : response.grants()) {
        Instant until = grant.startedUntil();
        table.row(grant.path(), grant.level(), GoDuration.formatShort(Duration.ofSeconds(grant.maxSeconds())),
            until == null ? "-" : until.toString());
      }
      table.print(console.out());
    });
    return ExitCode.OK;
  }
}
