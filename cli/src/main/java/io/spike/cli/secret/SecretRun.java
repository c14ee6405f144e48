package io.spike.cli.secret;

import io.spike.api.platform.Platform;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Connector;
import io.spike.cli.command.Console;
import io.spike.cli.command.ReadArguments;
import io.spike.cli.context.ActiveContext;
import io.spike.cli.env.ChildProgram;
import io.spike.cli.env.ProcessExec;
import io.spike.cli.env.SecretEnvironment;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.login.LoginConnector;
import io.spike.cli.process.CallersEnvironment;
import io.spike.client.CallOptions;
import io.spike.client.Credentials;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** {@code spike run}: executes a program with secrets in its environment. */
public final class SecretRun extends ClusterVerb {

  private static final String KEEP_TOKEN = "--keep-token";

  public SecretRun() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return LoginConnector.addTo(ReadArguments.addTo(SecretEnvironment.addTo(
        Command.named("run", "<path>... -- <program> [argument]...",
            "Run a program with secrets as environment variables.",
            "Nothing is written to disk. If two secrets have the same key, the later one wins and a "
                + "warning is printed.",
            "With --jwt-file or --role-id, it first logs in at the token listener, and stores no token.",
            "The program sets the exit code. On Linux, it replaces this process and receives signals directly."
                + "\n\nExamples:" + "\n  spike run --env-names app/db -- ./server --port 8080"
                + "\n  spike run --issuer approle --role-id shop --secret-id-file secret-id shop/db -- ./server")
            .with(Flag.toggle(
                "pass SPIKE_TOKEN, or the token of this login, on to the program, which can then read other secrets",
                KEEP_TOKEN)))));
  }

  @Override
  protected Connector connector(ParsedArguments parsed, Console console) throws CommandException {
    return LoginConnector.of(parsed, console.connector());
  }

  @Override
  protected CallOptions options(ParsedArguments parsed, CallOptions common) throws CommandException {
    return ReadArguments.applyTo(parsed, common);
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    List<String> arguments = parsed.arguments(0, Integer.MAX_VALUE);
    int pathCount = arguments.size() - parsed.argumentsAfterDashes();
    if (pathCount == 0 || pathCount == arguments.size())
      throw CommandException
          .usage("specify secret paths, then -- and the program, for example: spike run app/db -- ./server --port 80");
    for (String path : arguments.subList(0, pathCount)) {
      SecretArguments.path(path);
    }
    ProcessExec exec = Platform.CURRENT.isLinux() ? new ProcessExec() : null;
    return client -> {
      try (SecretEnvironment variables = new SecretEnvironment(parsed, console)) {
        for (String path : arguments.subList(0, pathCount)) {
          variables.add(path, SecretsByPath.get(client, path, 0, true));
        }
        Map<String, String> callerEnvironment = new HashMap<>(console.environment());
        CallersEnvironment.restore(callerEnvironment);
        if (!parsed.has(KEEP_TOKEN))
          callerEnvironment.remove(ActiveContext.TOKEN);
        else if (LoginConnector.isRequested(parsed) && client.credentials() instanceof Credentials.Token login)
          callerEnvironment.put(ActiveContext.TOKEN, login.source().token());
        Map<String, byte[]> set = new HashMap<>();
        callerEnvironment.forEach((name, value) -> {
          if (!value.equals(console.environment().get(name)))
            set.put(name, value.getBytes(StandardCharsets.UTF_8));
        });
        set.putAll(variables.forPrograms());
        Set<String> unset = new HashSet<>(console.environment().keySet());
        unset.removeAll(callerEnvironment.keySet());
        client.close();
        console.out().flush();
        List<String> program = arguments.subList(pathCount, arguments.size());
        if (exec == null)
          return ChildProgram.run(program, set, unset);
        throw exec.exec(program, set, unset);
      }
    };
  }
}
