package io.spike.cli.secret;

import io.spike.api.SecretUse;
import io.spike.api.SecretUsesRequest;
import io.spike.cli.command.Console;
import io.spike.cli.command.Progress;
import io.spike.cli.command.UndoAdvice;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Warns if a command restores or hides values that are known to identities without access. Never fails the command. */
final class ExposureWarnings {

  private static final String REVOKE_ADVICE = "; they work until you revoke them where they were issued, and rotation-debt lists only current values";

  private static final int MAX_LISTED = 10;

  private ExposureWarnings() {}

  /** Call it after the rollback. */
  static Optional<String> ofRollback(SpikeClient client, String path) {
    return mayCheck(client)
        ? ofRestoredValues(client, path)
        : Optional.of("the restored values were not checked for exposure; an auditor can run " + reportCommand(path));
  }

  /** Asking first avoids a denial in the audit log. */
  static boolean mayCheck(SpikeClient client) {
    try {
      return client.whoAmI().isAdministrator();
    } catch (SpikeException _) {
      return false;
    }
  }

  /** Call it after an earlier version has become current. */
  static Optional<String> ofRestoredValues(SpikeClient client, String path) {
    return check(client, path, "the restored values", "; rotate them, and see " + reportCommand(path));
  }

  /** Call it before the current version is deleted or destroyed, which removes it from the reports. */
  static Optional<String> ofDeletedValues(SpikeClient client, String path) {
    return check(client, path, "the deleted values", REVOKE_ADVICE);
  }

  /** Call it before these secrets are deleted. One report covers them all. */
  static List<String> ofDeletedSecrets(SpikeClient client, Console console, Set<String> paths) {
    return checkAll(client, console, paths, REVOKE_ADVICE);
  }

  /** Call it after these secrets were restored. */
  static List<String> ofRestoredSecrets(SpikeClient client, Console console, Set<String> paths) {
    return mayCheck(client)
        ? checkAll(client, console, paths, "; rotate them")
        : List.of("the restored values were not checked for exposure; an auditor can run 'spike audit rotation-debt'");
  }

  private static List<String> checkAll(SpikeClient client, Console console, Set<String> paths, String advice) {
    String folder = paths.size() == 1
        ? paths.iterator().next()
        : UndoAdvice.commonFolder(paths).replaceFirst("/$", "");
    try (Progress _ = Progress.start(console, "checking for exposed values")) {
      Set<String> gaps = new TreeSet<>();
      List<String> warnings = new ArrayList<>();
      client.audit().onGap(gap -> gaps.add(gap.reason()))
          .uses(
              new SecretUsesRequest("", "", null, null, "").withinPaths(folder.isEmpty() ? List.of() : List.of(folder))
                  .asHint())
          .stream()
          .filter(use -> paths.contains(use.path()))
          .collect(Collectors.groupingBy(SecretUse::path, TreeMap::new,
              Collectors.mapping(SecretUse::actor, Collectors.toSet())))
          .forEach((path, actors) -> warnings.add(exposed("the values of " + path, actors.size()) + advice));
      if (warnings.size() > MAX_LISTED) {
        int others = warnings.size() - MAX_LISTED + 1;
        warnings.subList(MAX_LISTED - 1, warnings.size()).clear();
        warnings.add("warning: so are the values of " + others + " more secrets; 'spike audit rotation-debt' lists "
            + "them while they are not deleted");
      }
      if (!gaps.isEmpty())
        warnings.add(incomplete(gaps, "'spike audit rotation-debt'"));
      return warnings;
    } catch (SpikeException e) {
      return List.of("the values were not checked for exposure (" + e.getMessage() + ")");
    }
  }

  private static Optional<String> check(SpikeClient client, String path, String values, String advice) {
    try {
      Set<String> gaps = new TreeSet<>();
      long identities = client.audit().onGap(gap -> gaps.add(gap.reason()))
          .uses(new SecretUsesRequest(path, "", null, null, "", List.of(), "", true, false, 0).asHint()).stream()
          .filter(use -> use.path().equals(path) && use.state() == SecretUse.State.CURRENT && !use.allowed())
          .map(SecretUse::actor).distinct().count();
      if (identities > 0)
        return Optional.of(exposed(values, identities) + advice);
      return gaps.isEmpty()
          ? Optional.empty()
          : Optional.of(incomplete(gaps, reportCommand(path)));
    } catch (SpikeException e) {
      return Optional
          .of(values + " were not checked for exposure (" + e.getMessage() + "); run " + reportCommand(path));
    }
  }

  private static String exposed(String values, long identities) {
    return "warning: " + values + " are exposed to " + identities + (identities == 1 ? " identity" : " identities")
        + " without access";
  }

  private static String incomplete(Set<String> gaps, String command) {
    return "the check for exposed values is incomplete (" + String.join(", ", gaps) + "); see " + command;
  }

  private static String reportCommand(String path) {
    return "'spike audit who-read " + path + "'";
  }
}
