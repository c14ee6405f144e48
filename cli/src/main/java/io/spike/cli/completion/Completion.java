package io.spike.cli.completion;

import io.spike.cli.command.Console;
import io.spike.cli.command.Verb;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import java.util.List;
import java.util.function.Supplier;

/** {@code spike completion}: prints a script that completes commands, flags and some flag values. */
public final class Completion implements Verb {

  private final Supplier<Command> tree;

  /** @param tree supplies all commands, including this one */
  public Completion(Supplier<Command> tree) {
    this.tree = tree;
  }

  @Override
  public Command command() {
    return Command.named("completion", "bash|zsh|fish", "Print a shell completion script.",
        "bash:  source <(spike completion bash)", "zsh:   source <(spike completion zsh)",
        "fish:  spike completion fish | source");
  }

  @Override
  public int run(ParsedArguments parsed, Console console) throws CommandException {
    String shell = parsed.arguments(1, 1).getFirst();
    List<CompletionNode> nodes = CompletionNode.of(tree.get());
    console.out().print(switch (shell) {
      case "bash" -> BashScript.of(nodes);
      case "zsh" -> ZshScript.of(nodes);
      case "fish" -> FishScript.of(nodes);
      default -> throw CommandException.usage("unknown shell '" + shell + "'; use bash, zsh or fish.");
    });
    return ExitCode.OK;
  }
}
