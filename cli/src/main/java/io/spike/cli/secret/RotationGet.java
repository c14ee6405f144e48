package io.spike.cli.secret;

import io.spike.api.LoginResult;
import io.spike.api.Rotation;
import io.spike.api.RotationCopiesResponse;
import io.spike.api.RotationHoldersResponse;
import io.spike.api.RotationRule;
import io.spike.api.RotationVerification;
import io.spike.api.access.EscapedIds;
import io.spike.api.text.Printable;
import io.spike.api.text.ShellWord;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.RotationText;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Fields;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.io.PrintStream;
import org.jspecify.annotations.Nullable;

/** The {@code spike secret rotation get} command. */
public final class RotationGet extends ClusterVerb {

  public RotationGet() {
    super(/* write= */ false);
  }

  static Rotation require(SpikeClient client, String path) throws CommandException {
    return client.rotations().get(path).orElseThrow(() -> new CommandException(ExitCode.NOT_FOUND,
        path + " has no rotation rule. Add one with 'spike secret rotation set'; a key from a provider or database needs --target."));
  }

  @Override
  protected Command declareCommand() {
    return Format.addTo(Command.named("get", "<path>", "Show a secret's rotation rule and status.",
        "For administrators and auditors, also shows who still holds the previous version."));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String path = SecretArguments.path(parsed.arguments(1, 1).getFirst());
    Format format = Format.of(parsed);
    return client -> {
      Rotation rotation = require(client, path);
      RotationHoldersResponse holders = rotation.oldestValidVersion() == 0 ? null : holders(client, path, console);
      RotationCopiesResponse copies = RotationCopies.find(client, path);
      Fields document = RotationList.document(rotation)
          .add("unmanagedCopies",
              copies.copies().stream().map(copy -> new Fields().add("path", copy.path()).add("key", copy.key()))
                  .toList())
          .add("copiesIncomplete", copies.incomplete()).add("syncedPaths", copies.syncedPaths());
      if (holders != null)
        document.add("holders", holders.holders().stream().map(holder -> new Fields().add("actor", holder.actor())
            .add("version", holder.version()).add("readAt", holder.readAt()).add("keptUntil", holder.keptUntil())
            .add("path", holder.path().isEmpty() ? path : holder.path())).toList());
      new Renderer(console.out(), format).print(document, () -> {
        print(console.out(), rotation);
        if (holders != null)
          printHolders(console.out(), holders, copies);
      });
      RotationText.warnings(rotation).forEach(warning -> console.notice("warning: " + warning));
      RotationCopies.print(copies, console);
      return ExitCode.OK;
    };
  }

  private static @Nullable RotationHoldersResponse holders(SpikeClient client, String path, Console console) {
    try {
      RotationHoldersResponse holders = client.rotations().holders(path);
      if (holders.incomplete())
        console.notice("warning: readers may be missing; see 'spike audit who-read " + ShellWord.of(path) + "'");
      return holders;
    } catch (SpikeException e) {
      if (e.kind() != SpikeException.Kind.DENIED)
        throw e;
      console.notice("only an administrator or auditor can see who holds the previous version");
      return null;
    }
  }

  private static void print(PrintStream out, Rotation rotation) {
    RotationRule rule = rotation.rule();
    out.println("State:         " + rotation.displayState());
    out.println("Target:        " + RotationList.target(rule));
    out.println("Keys:          " + String.join(", ", rule.keys()) + " (" + rule.length() + " characters)");
    rule.derivedKeys().forEach(each -> out.println("Derived:       "
        + Printable.line(
            (each.path().isEmpty() ? "" : each.fullPath(rotation.path()) + "#") + each.key() + "=" + each.template())));
    out.println("Every:         " + RotationList.interval(rule.everySeconds()));
    if (rule.window() != null)
      out.println("Window:        " + rule.window());
    out.println("Last rotation: " + RotationList.time(rotation.rotatedAt())
        + (rotation.version() == 0 ? "" : " (version " + rotation.version() + ")"));
    out.println("Next attempt:  " + RotationList.time(rotation.nextAttempt()));
    RotationVerification verification = rotation.verification();
    if (verification != null) {
      out.println("Last test:     " + lastTest(rule, verification));
      verification.credentials()
          .forEach(each -> out.println("Credential:    " + Printable.line(RotationText.describe(each))));
    }
    if (rotation.failures() > 0)
      out.println("Error:         " + rotation.error() + " (failed attempts: " + rotation.failures() + ")");
    else if (!rotation.error().isEmpty())
      out.println("Reason:        " + rotation.error());
    if (rotation.oldestValidVersion() != 0) {
      out.println("May be valid:  from version " + rotation.oldestValidVersion());
      out.println("Maximum wait:  " + RotationList.interval(rule.maxWaitSeconds()));
    }
  }

  static String lastTest(RotationRule rule, RotationVerification verification) {
    LoginResult login = verification.login();
    if (login == null)
      return "none since the last change";
    return RotationList.time(verification.testedAt()) + ", version " + login.version() + switch (login.outcome()) {
      case ACCEPTED -> rule.target().isEmpty() ? " was compared with its derived keys" : " logged in";
      case REJECTED -> " was rejected: ";
      case UNREACHABLE -> " was not tested, because the target is unreachable: ";
      case NOT_TESTED -> " was not tested: ";
    } + Printable.line(login.error());
  }

  private static void printHolders(PrintStream out, RotationHoldersResponse holders, RotationCopiesResponse copies) {
    if (holders.holders().isEmpty() && copies.syncedPaths().isEmpty())
      out.println("Held by:       " + (holders.incomplete() || !copies.copies().isEmpty() ? "unknown" : "nobody"));
    copies.syncedPaths().forEach(path -> out.println("Held by:       unknown pods (" + path + ")"));
    holders.holders().forEach(holder -> out.println("Held by:       " + EscapedIds.toReadable(holder.actor())
        + " (read version " + holder.version() + (holder.path().isEmpty() ? "" : " of " + holder.path()) + " at "
        + RotationList.time(holder.readAt())
        + (holder.keptUntil() == null
            ? ""
            : "; may start with it from an offline copy until " + RotationList.time(holder.keptUntil()))
        + ")"));
  }
}
