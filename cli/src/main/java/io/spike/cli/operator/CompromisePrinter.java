package io.spike.cli.operator;

import io.spike.api.CompromisePlan;
import io.spike.api.CompromiseResponse;
import io.spike.cli.command.Console;
import io.spike.cli.line.ExitCode;
import java.util.List;
import java.util.stream.Stream;

/** Prints the plan and the result of a recovery from a compromise. */
record CompromisePrinter(Console console) {

  void printPlan(CompromisePlan plan, boolean keepsAuthority) {
    printList(keepsAuthority
        ? "Stolen SVIDs have expired, provided that you have evicted the attacker's agents. The servers trust these CAs:"
        : "No server accepts the old certificates. The servers trust these CAs:", plan.authorities());
    printList("The cluster will:", List.of("end all tokens, so that every client must log in again",
        "replace the root key", "replace the tenant key and the cipher key of each tenant (" + plan.tenants() + ")"));
    printList("These servers get the new root key, or a shard of it:",
        Stream.concat(plan.nodes().stream(), plan.keepers().stream()).toList());
    printList(
        "These holders get a shard, and any " + plan.holderThreshold() + " of them have the root key. Each must find "
            + "this encryption key in 'gpg -K --with-subkey-fingerprints':",
        plan.holders());
    if (plan.needsExport())
      console.out()
          .println("Without enough confirmed and approved holders, the recovery will wait until the recover role runs "
              + "'spike operator shards export'.");
  }

  /** Returns the exit code. */
  int printResult(CompromiseResponse state) {
    List<String> open = Stream.concat(state.remaining().stream(), state.blocked().stream()).toList();
    if (open.isEmpty())
      console.out().println("The root, tenant and cipher keys are replaced, and all earlier tokens have ended.");
    printList("The recovery is NOT complete; follow it with 'spike operator rotate all', and look for obstacles "
        + "with 'spike status'. These steps remain:", open);
    printList("The cluster cannot do or check the following. Your secrets are not safe until you have done it:",
        state.manual());
    return open.isEmpty() ? ExitCode.OK : ExitCode.INCOMPLETE;
  }

  void printList(String heading, List<String> items) {
    if (!items.isEmpty())
      console.out().println(heading);
    items.forEach(item -> console.out().println("  - " + item));
  }
}
