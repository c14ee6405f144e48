package io.spike.cli.operator;

import io.spike.cli.command.ClusterVerb;
import io.spike.cli.line.CommandException;
import io.spike.client.SpikeException;
import java.util.List;

/** A command for the recover role, which a superuser does not have. */
abstract class RecoverVerb extends ClusterVerb {

  RecoverVerb(boolean write) {
    super(write);
  }

  @Override
  protected CommandException toError(SpikeException e) {
    CommandException error = super.toError(e);
    return e.kind() != SpikeException.Kind.DENIED || e.invalidToken()
        ? error
        : new CommandException(error.exitCode(), String.valueOf(error.getMessage()), List.of(
            "This command needs the recover role, which even a superuser does not have.",
            "If 'spike init' set up the cluster, register holders with 'spike init finish --holder NAME=FILE',",
            "or issue a certificate with 'spike init certificate NAME --role recover'."));
  }
}
