package io.spike.rotator;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.IncidentItem;
import io.spike.api.IncidentResponse;
import io.spike.testkit.process.InProcessCli;
import io.spike.testkit.process.Spike;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** A superuser who runs the commands that an incident prints, and confirms only what the team has done. */
final class IncidentResponder {

  private static final Pattern PROMPTING = Pattern
      .compile(" (delete|incident (resolve|rotate)|secret (put|patch|undelete)) ");

  final List<String> history = new ArrayList<>();

  private final RotatorFixture spike;
  private final Team team;
  private final String id;
  private final boolean confirmsCredentials;

  /** @param confirmsCredentials whether it decides on credentials, and not on the secrets that they cover */
  IncidentResponder(RotatorFixture spike, Team team, String subject, boolean confirmsCredentials) {
    this.confirmsCredentials = confirmsCredentials;
    this.spike = spike;
    this.team = team;
    this.id = spike.cli("incident", "open", subject).orFail().out().split(" ", 3)[1];
  }

  /** Follows the incident's present advice, and returns whether it then closes. */
  boolean work() throws Exception {
    Set<String> commands = new LinkedHashSet<>();
    Set<String> revoked = new HashSet<>();
    IncidentResponse scan = spike.incident(id);
    // The team revokes by secret, so it has revoked a credential only once all secrets are replaced.
    boolean decidesByCredential = confirmsCredentials && scan.items().stream()
        .noneMatch(item -> item.isSecret() && item.state() == IncidentItem.State.EXPOSED);
    scan.credentials().stream()
        .filter(row -> decidesByCredential && row.state() != IncidentItem.State.RESOLVED && !row.needsForce())
        .forEach(row -> commands.add("spike incident resolve " + id + " " + row.id() + " --reason REASON"));
    for (IncidentItem item : scan.items()) {
      history.add(item.state().wire() + " " + item.kind() + " " + item.name());
      if (item.state() == IncidentItem.State.RESOLVED) {
        continue;
      }
      assertThat(item.kind()).as("%s: %s", item.name(), item.detail()).isNotEqualTo("gap");
      if (item.state() == IncidentItem.State.REPLACED
          || (item.isSecret() && item.state() == IncidentItem.State.UNKNOWN)) {
        revoked.addAll(team.usersByPath.getOrDefault(item.name(), Set.of()));
        if (!confirmsCredentials || !item.covered()) {
          commands.add("spike incident resolve " + id + " " + item.id() + " --reason REASON");
        }
        continue;
      }
      switch (item.kind()) {
        case "transit-key" -> revoked.add(team.userOf(Team.TRANSIT));
        case "cipher" -> revoked.add(team.userOf(Team.CIPHER));
        default -> {
        }
      }
      item.commands().forEach(
          command -> commands.add(item.detail().contains("as the tenant's pilot") ? "pilot " + command : command));
    }
    List<String> confirmed = new ArrayList<>();
    for (String command : commands) {
      if (command.startsWith("spike incident resolve ")) {
        confirmed.add(command.split(" ", -1)[4]);
      } else {
        run(command);
      }
    }
    for (String user : revoked) {
      team.revoke(user);
    }
    if (!confirmed.isEmpty()) {
      run("spike incident resolve " + id + " " + String.join(" ", confirmed) + " --reason done");
    }
    return commands.isEmpty() && spike.cli("incident", "close", id).status() == 0;
  }

  /** A command may fail, for example because an earlier one made it obsolete. The next scan then says what is left. */
  private void run(String command) throws Exception {
    List<String> words = List.of(Pattern.compile("@FILE")
        .matcher(command.replace("'", "") + (PROMPTING.matcher(command).find() ? " --yes" : ""))
        .replaceAll(_ -> Values.randomText(24)).split(" ", -1));
    String outcome = switch (words.getFirst()) {
      case "spike" -> describe(spike.cli(words.stream().skip(1).toArray(String[]::new)));
      case "pilot" ->
        describe(InProcessCli.runAs(spike.cluster, "spiffe://spike.ist/spike/pilot/scope/tenants/" + team.name,
            words.stream().skip(2).toArray(String[]::new)));
      case "vault" ->
        team.pilot.require("/v1/" + words.getLast().substring(team.name.length() + 1), "").isObject() ? "ok" : "";
      default -> throw new AssertionError("unknown command: " + command);
    };
    history.add("$ " + command + ": " + outcome);
  }

  private static String describe(Spike.Result result) {
    assertThat(result.status()).as("a command that cannot be parsed: %s", result.err()).isNotEqualTo(1);
    assertThat(result.err()).as("the rotation controller must be running").doesNotContain("no result within");
    return result.status() == 0 ? "ok" : result.err().strip();
  }
}
