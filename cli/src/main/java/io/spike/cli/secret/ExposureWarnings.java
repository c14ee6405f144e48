package io.spike.cli.secret;

import io.spike.api.SecretDetails;
import io.spike.api.SecretUse;
import io.spike.api.SecretUsesRequest;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Warns if a command restores or hides values that are known to identities without access. Never fails the command. */
final class ExposureWarnings {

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
    return check(client, path, 0, "the restored values", "; rotate them, and see " + reportCommand(path));
  }

  /** Call it after the secret was deleted, which removes it from the rotation debt. */
  static Optional<String> ofDeletedValues(SpikeClient client, String path) {
    try {
      return client.details(path).versions().stream().filter(SecretDetails.Version::restorable).findFirst()
          .flatMap(newest -> check(client, path, newest.number(), "the deleted values",
              "; they work until you revoke them where they were issued, and rotation-debt no longer lists them"));
    } catch (SpikeException e) {
      return Optional.of("the deleted values were not checked for exposure (" + e.getMessage() + ")");
    }
  }

  private static Optional<String> check(SpikeClient client, String path, long version, String values, String advice) {
    try {
      Set<String> gaps = new TreeSet<>();
      long identities = client.audit().onGap(gap -> gaps.add(gap.reason()))
          .uses(new SecretUsesRequest(path, "", null, null, "", List.of(), "", true, false, version)).stream()
          .filter(use -> use.path().equals(path) && use.state() == SecretUse.State.CURRENT && !use.allowed())
          .map(SecretUse::actor).distinct().count();
      if (identities > 0)
        return Optional.of("warning: " + values + " are exposed to " + identities
            + (identities == 1 ? " identity" : " identities") + " without access" + advice);
      return gaps.isEmpty()
          ? Optional.empty()
          : Optional.of("the check for exposed values is incomplete (" + String.join(", ", gaps) + "); see "
              + reportCommand(path));
    } catch (SpikeException e) {
      return Optional
          .of(values + " were not checked for exposure (" + e.getMessage() + "); run " + reportCommand(path));
    }
  }

  private static String reportCommand(String path) {
    return "'spike audit who-read " + path + " --copies'";
  }
}
