package io.spike.cli.access;

import io.spike.api.GrantAccessRequest;
import io.spike.api.GrantAccessResponse;
import io.spike.api.access.AccessLevel;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.api.text.ShellWord;
import io.spike.api.wire.Codecs;
import io.spike.api.wire.RawJson;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.TimeLimitText;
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

  static final String LEVEL = "--as";
  static final String FOR = "--for";
  static final String REASON = "--reason";
  private static final String UNTIL = "--until";
  private static final String ON_DEMAND = "--on-demand";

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
                        A temporary or on-demand grant leaves the subject's permanent one as it is.

                        Examples:
                          spike access grant ann@example.org tenants/shop/ --as reader
                          spike access grant bob@example.org prod/ --as reader --for 14d --reason 'audit'
                          spike access grant group:sso:oncall prod/ --as editor --on-demand 1h""")
            .with(
                Flag.value("LEVEL", "what the subject may do; required", LEVEL).withChoices(AccessLevel.wireNames()))
            .with(Flag.value("TIME", "end the grant after this time, such as 1h or 14d", FOR))
            .with(Flag.value("DATE",
                "end the grant at this time, or when this day begins in UTC; 'never' makes a limited grant permanent",
                UNTIL))
            .with(Flag.value("TIME", "give no access, but let each member start it for at most this long", ON_DEMAND))
            .with(Flag.value("TEXT", "why a temporary or on-demand grant is given", REASON)));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    List<String> arguments = parsed.arguments(2, 2);
    AccessLevel level = AccessLevel.find(parsed.value(LEVEL, "")).orElseThrow(
        () -> CommandException
            .usage("add " + LEVEL + " with one of these levels: " + String.join(", ", AccessLevel.wireNames()) + "."));
    parsed.rejectTogether(FOR, UNTIL);
    TimeLimitText limit = new TimeLimitText(nonEmpty(parsed, UNTIL), nonEmpty(parsed, ON_DEMAND),
        parsed.value(REASON, ""));
    GrantAccessRequest request = new GrantAccessRequest(arguments.getFirst(), arguments.getLast(), level.wire(),
        parsed.has(FOR) ? limit.parseFields() : limit.parse(), seconds(parsed), limit.saysPermanent());
    Renderer renderer = new Renderer(console.out(), Format.of(parsed));
    return client -> {
      GrantAccessResponse response = client
          .call(request.isLimited() ? PolicyEndpoints.GRANT_LIMITED_ACCESS : PolicyEndpoints.GRANT_ACCESS, request);
      boolean isOtherLevel = !response.previousLevel().isEmpty() && !response.previousLevel().equals(level.wire());
      renderer.print(RawJson.of(Codecs.of(GrantAccessResponse.class).encode(response)), () -> {
        TimeLimitText stored = TimeLimitText.of(response.policy().timeLimit());
        String when = response.changed() ? "now" : "already";
        console.out().println(response.subject()
            + (stored.onDemand().isEmpty() ? " is " + when + " " : " can " + when + " become ") + level.wire() + " of "
            + response.reach() + ".");
        if (!stored.onDemand().isEmpty())
          console.out().println("To start it, for at most " + stored.onDemand() + ": spike access start "
              + ShellWord.of(request.path()) + " --reason TEXT");
        if (!stored.until().isEmpty())
          console.out().println("The grant ends at " + stored.until() + ".");
        console.out().println("This grant allows: " + level.description() + "."
            + (isOtherLevel ? " It replaces the level " + response.previousLevel() + "." : ""));
      });
      response.notes().forEach(console::notice);
      return ExitCode.OK;
    };
  }

  /** 0 without the flag. */
  static long seconds(ParsedArguments parsed) throws CommandException {
    return parsed.has(FOR) ? TimeLimitText.parseSeconds(parsed.value(FOR, "")) : 0;
  }

  /** An unset shell variable must not yield permanent access. */
  private static String nonEmpty(ParsedArguments parsed, String flag) throws CommandException {
    if (parsed.has(flag) && parsed.value(flag, "").isEmpty())
      throw CommandException.usage(flag + " is empty; give it a value.");
    return parsed.value(flag, "");
  }
}
