package io.spike.cli.secret;

import io.spike.api.SecretUse;
import io.spike.api.SecretUsesRequest;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Checks whether a rollback has restored values that are known to identities without access. */
final class RollbackWarning {

  private RollbackWarning() {}

  /** Does not fail, because the version is already written. */
  static Optional<String> find(SpikeClient client, String path) {
    String nextStep = "'spike audit who-read " + path + " --copies'";
    try {
      // Avoids a denial in the audit log.
      if (!client.whoAmI().isAdministrator())
        return Optional.of("the restored values were not checked for exposure; an auditor can run " + nextStep);
      Set<String> gaps = new TreeSet<>();
      long identities = client.audit().onGap(gap -> gaps.add(gap.reason()))
          .uses(new SecretUsesRequest(path, "", null, null, "").withCopies(true)).stream()
          .filter(use -> use.path().equals(path) && use.state() == SecretUse.State.CURRENT && !use.allowed())
          .map(SecretUse::actor).distinct()
          .count();
      if (identities > 0)
        return Optional.of("warning: the restored values are exposed to " + identities
            + (identities == 1 ? " identity" : " identities") + " without access; rotate them, and see " + nextStep);
      return gaps.isEmpty()
          ? Optional.empty()
          : Optional
              .of("the check for exposed values is incomplete (" + String.join(", ", gaps) + "); see " + nextStep);
    } catch (SpikeException e) {
      return Optional.of("the restored values were not checked for exposure (" + e.getMessage() + "); run " + nextStep);
    }
  }
}
