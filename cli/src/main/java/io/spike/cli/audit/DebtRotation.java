package io.spike.cli.audit;

import io.spike.api.Rotation;
import io.spike.api.SecretUse;
import io.spike.cli.command.Console;
import io.spike.cli.command.RotationWaiter;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.ArrayList;
import java.util.List;

/** Rotates the exposed secrets that have a rotation rule, for {@code rotation-debt --rotate}. */
final class DebtRotation {

  private DebtRotation() {}

  /** Reports each secret as a notice. One that cannot be rotated does not stop the others. */
  static void run(SpikeClient client, List<SecretUse> debt, RotationWaiter waiter, Console console) {
    List<Rotation> requested = new ArrayList<>();
    for (String path : debt.stream().map(SecretUse::path).distinct().toList()) {
      try {
        requested.add(client.rotations().rotate(path, true));
      } catch (SpikeException e) {
        console.notice("did not rotate " + path + ": " + e.getMessage());
      }
    }
    waiter.await(client, requested, console);
  }
}
