package io.spike.cli.run;

import io.spike.api.platform.Platform;
import io.spike.cli.command.Connector;
import io.spike.cli.command.Console;
import io.spike.cli.command.GlobalOptions;
import io.spike.cli.command.ReadArguments;
import io.spike.cli.command.Verb;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.login.LoginConnector;
import io.spike.cli.process.ProcessExec;
import io.spike.client.CallOptions;
import io.spike.client.Credentials;
import java.util.List;
import java.util.Optional;

/** {@code spike run}: delivers secrets to a program as variables and files. */
public final class RunCommand implements Verb {

  private static final String DESCRIPTION = """
      Every key of each path becomes a variable. A path that ends with a slash is a folder. If two paths have the same \
      key, the later one wins and a warning is printed. A key that would set PATH, LD_PRELOAD or the like is refused \
      unless --env names it.

      In a template, {{KEY|raw}} stands for a variable and {{PATH:KEY|raw}} for a key of any secret. Instead of raw, \
      url percent-encodes the value, and json and yaml write it as a quoted string.

      A file whose name has no slash goes to a private directory in memory, which is removed afterwards. The program \
      finds it in SPIKE_FILES, and {files} stands for it in arguments and templates. Other files stay, and need no program.

      With --jwt-file or --role-id, it first logs in at the token listener, and stores no token. The program gets the \
      signals and sets the exit code.

      Examples:
        spike run --env-names app/db -- ./server --port 8080
        spike run --env PGPASSWORD=shop/db:password -- psql
        spike run --watch --template shop.yaml=shop.yaml.tpl -- ./shop --config {files}/shop.yaml
        spike run --watch --file /etc/shop/key=shop/tls:key --reload 'systemctl try-reload-or-restart shop'
        spike run --issuer approle --role-id shop --secret-id-file secret-id shop/db -- ./server""";

  @Override
  public Command command() {
    Command command = Command.named("run", "[path]... [-- <program> [argument]...]",
        "Run a program with secrets as environment variables or files, and keep them current.", DESCRIPTION);
    OfflineCopy.addTo(Reaction.addTo(SelectionFlags.addTo(command))).with(Flag.toggle(
        "pass SPIKE_TOKEN, or the token of this login, on to the program, which can then read other secrets",
        ProgramEnvironment.KEEP_TOKEN));
    return GlobalOptions.addTo(LoginConnector.addTo(ReadArguments.addTo(command)));
  }

  @Override
  public int run(ParsedArguments parsed, Console console) throws CommandException {
    List<String> arguments = parsed.arguments();
    int pathCount = arguments.size() - parsed.argumentsAfterDashes();
    List<String> program = arguments.subList(pathCount, arguments.size());
    Optional<String> privateFile = SelectionFlags.findPrivateFile(parsed);
    Reaction reaction = Reaction.of(parsed);
    validate(parsed, console, !program.isEmpty(), privateFile);
    boolean watches = parsed.has(Reaction.WATCH);
    // Before any file is opened.
    ProcessExec exec = Platform.CURRENT.isLinux() && !watches && privateFile.isEmpty() ? new ProcessExec() : null;
    PrivateDirectory directory = privateFile.isEmpty() ? null : PrivateDirectory.choose(privateFile.get(), console);
    Selection selection = SelectionFlags.parse(arguments.subList(0, pathCount), parsed, console, directory);
    if (selection.imports().isEmpty() && selection.namedKeys().isEmpty())
      throw missingArgumentsError();
    ProgramEnvironment environment = new ProgramEnvironment(parsed, console, directory);
    Loader.Renderer renderer = snapshot -> {
      Delivery delivery = Delivery.render(selection, snapshot, !program.isEmpty(), environment.inherited());
      if (exec == null)
        ProgramEnvironment.requireFitForChildProcess(delivery.variables());
      return delivery;
    };
    try (Loader loader = new Loader(connection(parsed, console), selection, renderer,
        OfflineCopy.of(parsed, selection, console), console)) {
      Delivery first = loader.start();
      if (parsed.has(ProgramEnvironment.KEEP_TOKEN) && LoginConnector.isRequested(parsed)
          && loader.client().credentials() instanceof Credentials.Token login)
        environment.setToken(login.source().token());
      if (!watches)
        loader.close();
      try (DeliveredFiles files = new DeliveredFiles(directory, console)) {
        files.write(first);
        console.out().flush();
        if (program.isEmpty() && !watches)
          return ExitCode.OK;
        if (exec != null)
          throw exec.exec(program, environment.toSet(first.variables()), environment.toUnset());
        return new Supervisor(directory == null ? program : program.stream().map(directory::substitute).toList(),
            reaction, environment::childProcess, first, console)
            .run(watches ? new Follower(loader, !LoginConnector.isRequested(parsed), files, console) : null);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new CommandException(ExitCode.UNAVAILABLE, "The command was interrupted.");
    }
  }

  private static void validate(ParsedArguments parsed, Console console, boolean hasProgram,
      Optional<String> privateFile) throws CommandException {
    boolean hasFiles = parsed.has(SelectionFlags.FILE) || parsed.has(SelectionFlags.TEMPLATE);
    if (!hasProgram && !hasFiles && !parsed.has(Reaction.RELOAD))
      throw missingArgumentsError();
    if (!hasProgram && privateFile.isPresent())
      throw CommandException.usage("without a program, a file needs a destination with a slash, such as ./"
          + privateFile.get() + "; put a program after --.");
    if (parsed.has(Reaction.SIGNAL) && !(hasProgram && hasFiles))
      throw CommandException.usage(Reaction.SIGNAL + " needs a program and files; only a restart changes variables.");
    if (parsed.has(Reaction.RELOAD) && hasProgram && !hasFiles)
      throw CommandException.usage(Reaction.RELOAD + " with a program needs files; only a restart changes variables.");
    for (String flag : List.of(Reaction.WATCH, OfflineCopy.FILE)) {
      parsed.rejectTogether(flag, ReadArguments.CONSISTENCY, GlobalOptions.REQUEST_ID);
      if (parsed.has(flag) && ReadArguments.isForThePast(parsed, console))
        throw CommandException.usage(flag + " needs the current values, so it cannot read an earlier state.");
      // The token would expire, or not exist, while the program relies on it.
      if (parsed.has(flag) && LoginConnector.isRequested(parsed))
        parsed.rejectTogether(flag, ProgramEnvironment.KEEP_TOKEN);
    }
  }

  private static CommandException missingArgumentsError() {
    return CommandException
        .usage("specify secret paths, then -- and the program, for example: spike run app/db -- ./server --port 80");
  }

  private static Loader.Connection connection(ParsedArguments parsed, Console console) throws CommandException {
    GlobalOptions options = GlobalOptions.of(parsed, console);
    CallOptions callOptions = ReadArguments.applyTo(parsed,
        ReadArguments.withReplayAsOf(options.callOptions(), console));
    Connector connector = LoginConnector.of(parsed, console.connector());
    // That connector logs in on first use, so a login fails in the same way as a read.
    boolean isLongRunning = parsed.has(Reaction.WATCH) || parsed.has(OfflineCopy.FILE);
    return () -> (isLongRunning ? connector.connectLongRunning(console, options) : connector.connect(console, options))
        .with(callOptions);
  }
}
