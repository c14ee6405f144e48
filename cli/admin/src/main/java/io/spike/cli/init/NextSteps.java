package io.spike.cli.init;

import io.spike.api.text.ShellWord;
import io.spike.cli.command.Console;
import io.spike.cli.init.directory.SetupDirectory;
import io.spike.cli.init.directory.SetupWriter;
import io.spike.cli.init.spec.ClusterSpec;
import io.spike.cli.init.spec.ClusterState;
import io.spike.cli.init.spec.Host;
import io.spike.cli.init.spec.SpireEntries;
import io.spike.cli.io.PrivateFiles;
import io.spike.cli.line.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Prints the commands that bring changed files to their hosts and clients. */
record NextSteps(SetupDirectory setup, Console console) {

  void printForSetup(SetupWriter.Changes changes) throws CommandException {
    ClusterSpec spec = setup.spec();
    ClusterState state = setup.state();
    if (spec.usesSpire())
      print("On the SPIRE server, whose agents must have the IDs " + spec.id("/node/HOST") + ", run:",
          Stream.of(SpireEntries.FILE, SpireEntries.FINISH_FILE).map(file -> "sh " + quote(setup.root().resolve(file)))
              .toList());
    String finish = "finish"
        + (state.restoreFrom() == null ? "" : " --shard FILE".repeat(ClusterSpec.read(setup.kit()).threshold()));
    if (state.members() == 1 && changes.hosts().size() == spec.hosts().size() && spec.hosts().size() > 1) {
      // The only node can restart without an outage once the others have joined.
      printInstall(spec.hosts().subList(1, spec.hosts().size()), "finish --join-only");
      printInstall(spec.hosts().subList(0, 1), finish);
    } else {
      printInstall(changes.hosts(), finish);
    }
    if (state.restoreFrom() != null)
      console.out().print("If you have holders, run that without --shard first, to get their encrypted shards.\n");
    printClients(changes.clients().stream().filter(client -> !client.endsWith(spec.admin())).toList());
  }

  void printInstall(List<Host> hosts, String next) throws CommandException {
    print(hosts.size() == 1
        ? "On " + hosts.getFirst().name() + ", with a copy of its directory, run:"
        : "On one host after another, with a copy of its directory, run:",
        hosts.stream().map(host -> "sudo spike init install " + quote(setup.host(host))).toList());
    print("Then, here:", List.of(setup.sudoForRestore() + setup.command(next)));
  }

  void printClients(List<Path> clients) {
    print("Give these directories to their owners, who run 'spike context import DIRECTORY':",
        clients.stream().map(NextSteps::quote).toList());
  }

  void printSkipped(List<Path> renewed) throws IOException {
    print("These certificates have expired or have a fixed end, and were not renewed:",
        PrivateFiles.list(setup.clients()).stream()
            .filter(client -> Files.isDirectory(client) && !renewed.contains(client)).map(NextSteps::quote).toList());
  }

  private void print(String title, List<String> lines) {
    if (lines.isEmpty())
      return;
    console.out().print("\n" + title + "\n");
    lines.forEach(line -> console.out().println("  " + line));
  }

  private static String quote(Path path) {
    return ShellWord.of(path.toString());
  }
}
