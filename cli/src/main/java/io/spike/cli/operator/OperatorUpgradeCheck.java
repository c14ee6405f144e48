package io.spike.cli.operator;

import io.spike.api.UpgradeCheckRequest;
import io.spike.api.UpgradeCheckResponse;
import io.spike.api.UpgradeFinding;
import io.spike.api.UpgradeStatus;
import io.spike.api.endpoint.OperatorEndpoints;
import io.spike.api.wire.Codecs;
import io.spike.api.wire.RawJson;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.client.SpikeClient;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The {@code spike operator upgrade check} command. */
final class OperatorUpgradeCheck extends ClusterVerb {

  OperatorUpgradeCheck() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return Format.addTo(Command.named("check", "", "Find the policies, issuers and nodes that an upgrade affects.",
        "Run it as soon as an upgraded node is the leader. It covers all tenants, and changes nothing.\n"
            + "Exits with 10 if it finds something, and otherwise with 9 if a tenant or node could not be checked."
            + "\n\nExample:" + "\n  spike operator upgrade check -f json"));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    Format format = Format.of(parsed);
    return client -> {
      UpgradeStatus status = OperatorUpgradeStatus.fetch(client);
      int exitCode = exitCode(check(client, status, console, format));
      if (status.state().equals(UpgradeStatus.IN_PROGRESS))
        console.notice(status.summary());
      return exitCode;
    };
  }

  /** Prints and returns the findings of all pages. */
  static List<UpgradeFinding> check(SpikeClient client, UpgradeStatus status, Console console, Format format)
      throws CommandException {
    List<UpgradeFinding> findings = new ArrayList<>();
    int cursor = 0;
    int level;
    do {
      UpgradeCheckResponse page = client.call(OperatorEndpoints.UPGRADE_CHECK, new UpgradeCheckRequest(cursor));
      level = page.level();
      if (level < status.targetLevel())
        throw earlierRelease(status);
      findings.addAll(page.findings());
      cursor = page.next();
    } while (cursor != 0);
    new Renderer(console.out(), format).print(
        RawJson.of(Codecs.of(UpgradeCheckResponse.class).encode(new UpgradeCheckResponse(findings, 0, level))),
        () -> print(console.out(), findings));
    console.notice(
        "clients, scripts, SPIRE entries and deployment settings were not checked; see the changelog's upgrade notes");
    return findings;
  }

  /** Its empty result would say nothing about the new release. */
  private static CommandException earlierRelease(UpgradeStatus status) {
    return new CommandException(ExitCode.INCOMPLETE, "Not checked: the node that responded runs an earlier release. "
        + status.nodes().stream().filter(node -> node.maxFeatureLevel() > status.featureLevel()).findFirst()
            .map(node -> "Run 'spike operator transfer " + node.name() + "'")
            .orElse("Upgrade one node, make it the leader")
        + ", and check again.");
  }

  private static int exitCode(List<UpgradeFinding> findings) {
    if (findings.isEmpty())
      return ExitCode.OK;
    return findings.stream().allMatch(finding -> finding.rule().equals(UpgradeFinding.NOT_CHECKED))
        ? ExitCode.INCOMPLETE
        : ExitCode.CHANGES;
  }

  private static void print(PrintStream out, List<UpgradeFinding> findings) {
    if (findings.isEmpty()) {
      out.println("No policy, issuer or node needs attention.");
      return;
    }
    for (UpgradeFinding finding : findings) {
      out.println(finding.rule() + (finding.name().isEmpty() ? "" : ": " + finding.name())
          + (finding.tenant().isEmpty() ? "" : " in tenant " + finding.tenant()));
      finding.text().lines().forEach(line -> out.println("  " + line));
      out.println();
    }
    if (findings.stream().anyMatch(UpgradeFinding::holds))
      out.println("These checks hold an upgrade until you repair what they found outside tenants: " + findings.stream()
          .filter(UpgradeFinding::holds).map(UpgradeFinding::rule).distinct().collect(Collectors.joining(", ")));
  }
}
