package io.spike.cli.init;

import io.spike.api.text.ShellWord;
import io.spike.cli.command.CallErrors;
import io.spike.cli.command.Console;
import io.spike.cli.command.GlobalOptions;
import io.spike.cli.command.Verb;
import io.spike.cli.init.directory.SetupDirectory;
import io.spike.cli.init.host.SudoUser;
import io.spike.cli.init.spec.ClusterSpec;
import io.spike.cli.init.spec.ClusterState;
import io.spike.cli.io.PrivateFiles;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;

/** The base class of the {@code spike init} commands, with their shared flags and errors. */
abstract class InitVerb implements Verb {

  static final String DIRECTORY = "--dir";

  abstract int execute(ParsedArguments parsed, Console console)
      throws IOException, InterruptedException, CommandException;

  @Override
  public final int run(ParsedArguments parsed, Console console) throws CommandException {
    try {
      SudoUser user = findSudoUser(parsed, console).orElse(null);
      // A hook, because it also runs after Ctrl-C.
      if (user != null)
        Runtime.getRuntime().addShutdownHook(new Thread(() -> returnFiles(user, console)));
      return execute(parsed, console);
    } catch (IOException e) {
      throw PrivateFiles.toError(e);
    } catch (SpikeException e) {
      CommandException error = CallErrors.of(e, /* write= */ true);
      throw error.exitCode() == ExitCode.DENIED
          ? error.withDetail("If the administrator is blocked, name another one with 'spike init --admin NAME'.")
          : error;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new CommandException(ExitCode.UNAVAILABLE, "Interrupted.");
    }
  }

  Optional<SudoUser> findSudoUser(ParsedArguments parsed, Console console) throws IOException {
    return SudoUser.find(directory(parsed, console).root(), console);
  }

  private static void returnFiles(SudoUser user, Console console) {
    try {
      var _ = ClusterState.read(user.directory());
      user.returnFiles();
    } catch (CommandException _) {
      // The command has refused this directory, and written nothing into it.
    } catch (IOException | UncheckedIOException e) {
      console
          .notice("some files still belong to root (" + e.getMessage() + "); run 'sudo chown -R " + user.name() + ": "
              + ShellWord.of(user.directory().toString()) + "'");
    }
  }

  static Flag directoryFlag() {
    return Flag.value("DIR", "the administrator's directory, with all files of the cluster", DIRECTORY)
        .withDefault(SetupDirectory.DEFAULT);
  }

  static Flag timeoutFlag() {
    return Flag.value("DURATION", "how long to wait for each step", GlobalOptions.TIMEOUT).withDefault("3m");
  }

  static SetupDirectory directory(ParsedArguments parsed, Console console) {
    return new SetupDirectory(console.directory().resolve(parsed.value(DIRECTORY, "")));
  }

  static Duration timeout(ParsedArguments parsed) throws CommandException {
    return GlobalOptions.duration(GlobalOptions.TIMEOUT, parsed.value(GlobalOptions.TIMEOUT, ""));
  }

  static ClusterSpec specWithCa(SetupDirectory setup) throws CommandException {
    ClusterSpec spec = setup.spec();
    if (spec.usesSpire())
      throw CommandException.usage("this cluster gets its certificates from SPIRE; manage them there.");
    return spec;
  }
}
