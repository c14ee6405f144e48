package io.spike.dev;

import io.spike.api.text.ShellWord;
import io.spike.cli.context.ActiveContext;
import io.spike.cli.context.DevFile;
import io.spike.cli.line.Command;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.identity.SvidConfig;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Map;
import java.util.stream.Stream;

/** {@code spike dev env}: prints shell exports that connect SPIKE and Vault clients to the local cluster. */
final class DevEnv implements DevSubcommand {

  @Override
  public Command command() {
    return Command.named("env", "", "Print the environment variables that connect clients to the cluster."
        + "\n\nExample:" + "\n  eval \"$(spike dev env)\"").with(DATA);
  }

  @Override
  public int run(ParsedArguments parsed, PrintWriter out, PrintWriter err) throws DevException, IOException {
    DevFile cluster = DevSubcommand.findRunningCluster(parsed);
    Map<String, String> variables = variables(cluster);
    if (!cluster.vault().isEmpty()) {
      variables.putAll(VaultLogin.variables(cluster, cluster.socket(), err));
    }
    // A token or SVID files would take precedence over the cluster's socket.
    Stream.concat(Stream.of(ActiveContext.TOKEN), SvidConfig.FILE_VARIABLES.stream())
        .filter(System.getenv()::containsKey)
        .forEach(name -> out.println("unset " + name));
    variables.forEach((name, value) -> out.println("export " + name + "=" + ShellWord.quoted(value)));
    return ExitCode.OK;
  }

  /** The environment variables for a client of {@code cluster}. */
  static Map<String, String> variables(DevFile cluster) {
    Map<String, String> variables = Environment.trustRoots(cluster.trustRoot());
    variables.put("SPIFFE_ENDPOINT_SOCKET", cluster.socket());
    variables.put("SPIKE_NEXUS_API_URL", cluster.addresses().getFirst());
    variables.put("SPIKE_ADDR", String.join(",", cluster.addresses()));
    variables.put("SPIKE_DEV_CA_BUNDLE", cluster.bundle().toString());
    return variables;
  }
}
