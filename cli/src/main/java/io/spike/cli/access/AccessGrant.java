package io.spike.cli.access;

import io.spike.api.GrantAccessRequest;
import io.spike.api.GrantAccessResponse;
import io.spike.api.access.AccessLevel;
import io.spike.api.endpoint.PolicyEndpoints;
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
import java.util.List;

/** {@code spike access grant}: gives a subject a level of access to a path. */
final class AccessGrant extends ClusterVerb {

  private static final String LEVEL = "--as";

  AccessGrant() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Format
        .addTo(Command
            .named("grant", "<subject> <path>",
                "Give a person, a team or a workload access to a secret, a folder or a transit key.",
                AccessCommands.NAMES_HELP
                    + """


                        LEVEL is one of:
                          reader     read and list; for applications and the sync controller
                          proposer   only write new versions, for someone else to review and promote
                          editor     read, list, change, delete and undo, but not destroy
                          owner      also destroy, and change settings; for 'spike apply' and Terraform. Manages a transit key
                          rotator    also report rotations; for the rotation controller
                          encrypter  encrypt with a transit key
                          user       encrypt and decrypt with a transit key
                        No level can grant access to others. Granting again replaces the level.

                        Examples:
                          spike access grant ann@example.org tenants/shop/ --as reader
                          spike access grant group:sso:payments tenants/pay/prod/ --as editor""")
            .with(
                Flag.value("LEVEL", "what the subject may do; required", LEVEL).withChoices(AccessLevel.wireNames())));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    List<String> arguments = parsed.arguments(2, 2);
    AccessLevel level = AccessLevel.find(parsed.value(LEVEL, "")).orElseThrow(
        () -> CommandException
            .usage("add " + LEVEL + " with one of these levels: " + String.join(", ", AccessLevel.wireNames()) + "."));
    GrantAccessRequest request = new GrantAccessRequest(arguments.getFirst(), arguments.getLast(), level.wire());
    Renderer renderer = new Renderer(console.out(), Format.of(parsed));
    return client -> {
      GrantAccessResponse response = client.call(PolicyEndpoints.GRANT_ACCESS, request);
      boolean isOtherLevel = !response.previousLevel().isEmpty() && !response.previousLevel().equals(level.wire());
      renderer.print(RawJson.of(Codecs.of(GrantAccessResponse.class).encode(response)), () -> {
        console.out().println(response.subject() + (response.changed() ? " is now " : " is already ") + level.wire()
            + " of " + response.reach() + ".");
        console.out().println("This grant allows: " + level.description() + "."
            + (isOtherLevel ? " It replaces the level " + response.previousLevel() + "." : ""));
      });
      response.notes().forEach(console::notice);
      return ExitCode.OK;
    };
  }
}
