package io.spike.cli.operator;

import io.spike.api.RotateAnswer;
import io.spike.api.RotateRequest;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import java.util.List;

/**
 * The commands {@code spike operator rotate tenant} and {@code rotate cipher}: rotate a tenant's storage key, or the
 * key that {@code spike cipher} uses for it. An epoch is a version of the key.
 */
public final class OperatorRotateTenant extends ClusterVerb {

  private final boolean rotatesCipherKey;

  private OperatorRotateTenant(boolean rotatesCipherKey) {
    super(/* write= */ true);
    this.rotatesCipherKey = rotatesCipherKey;
  }

  /** {@code spike operator rotate tenant}: rotates the key that encrypts a tenant's data. */
  public static OperatorRotateTenant tenant() {
    return new OperatorRotateTenant(false);
  }

  /** {@code spike operator rotate cipher}: the key of 'spike cipher'. */
  public static OperatorRotateTenant cipher() {
    return new OperatorRotateTenant(true);
  }

  @Override
  protected Command declareCommand() {
    return rotatesCipherKey
        ? Command.named("cipher", "[<name>]",
            "Rotate the key that 'spike cipher' uses for a tenant.",
            "Data encrypted with older keys can still be decrypted. Without a name, rotates the key of the system\n"
                + "tenant, which is used by callers that belong to no tenant.")
        : Command.named("tenant", "[<name>]",
            "Rotate a tenant's key and re-encrypt its secrets in the background.",
            "Without a name, rotates the key of the system tenant, which holds all secrets outside tenants/.");
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    List<String> names = parsed.arguments(0, 1);
    String name = names.isEmpty() ? "" : names.getFirst();
    return client -> {
      RotateAnswer response = client.rotate(rotatesCipherKey ? RotateRequest.cipher(name) : RotateRequest.tenant(name));
      console.out()
          .println((rotatesCipherKey ? "The cipher key of epoch " : "The key of epoch ") + response.epoch() + " of "
              + (name.isEmpty() ? "the system tenant" : name) + " is current"
              + (response.rotation() == null ? "." : ": " + response.rotation() + "."));
      return ExitCode.OK;
    };
  }
}
