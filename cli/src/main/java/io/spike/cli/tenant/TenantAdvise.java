package io.spike.cli.tenant;

import io.spike.cli.command.Console;
import io.spike.cli.command.Verb;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.io.IOException;

/** {@code spike tenant advise}: recommends an isolation model. Works offline. */
public final class TenantAdvise implements Verb {

  private static final String ISOLATION = "--isolation";
  private static final String EXTERNAL = "--external";
  private static final String OPERATOR = "--operator";

  @Override
  public Command command() {
    return Command
        .named("advise", "",
            "Recommend how to isolate tenants: separate deployments, tenant administrators or policies.",
            "Each flag answers one question with yes or no. Prompts for any other answer that it needs.")
        .with(yesNoFlag("do tenants require complete administrative isolation?", ISOLATION))
        .with(yesNoFlag("are they external customers or competitors?", EXTERNAL))
        .with(yesNoFlag("is a trusted central operator acceptable?", OPERATOR));
  }

  private static Flag yesNoFlag(String question, String name) {
    return Flag.value("yes|no", question, name).withChoices("yes", "no");
  }

  @Override
  public int run(ParsedArguments parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    console.out().print(isYes(parsed, console, ISOLATION, "Do tenants require complete administrative isolation?")
        ? isYes(parsed, console, EXTERNAL, "Are they external customers or competitors?")
            ? "Use one deployment per tenant. 'spike tenant spire-entries NAME' prints its SPIRE "
                + "registration entries.\n"
            : "Use one deployment with a scoped pilot per tenant, closed to operators. Register the pilot "
                + "with\n'spike tenant spire-entries NAME --shared', then run 'spike tenant close NAME'.\n"
        : isYes(parsed, console, OPERATOR, "Is a trusted central operator acceptable?")
            ? "Use one deployment and isolate tenants with policies: 'spike policy create --template "
                + "tenant-workload-read --tenant NAME'.\n"
            : "Use one deployment with a scoped pilot per tenant, closed to operators. Register the pilot "
                + "with\n'spike tenant spire-entries NAME --shared', then run 'spike tenant close NAME'.\nIf "
                + "the administrators of the machines are not trusted either, use one deployment per tenant.\n");
    return ExitCode.OK;
  }

  private static boolean isYes(ParsedArguments parsed, Console console, String flag, String question)
      throws CommandException {
    String reply = parsed.has(flag) ? parsed.value(flag, "") : prompt(console, flag, question);
    return switch (reply) {
      case "yes", "y" -> true;
      case "no", "n" -> false;
      default -> throw CommandException.usage(question + " Specify " + flag + " yes or " + flag + " no.");
    };
  }

  private static String prompt(Console console, String flag, String question) throws CommandException {
    if (!console.isStdinTerminal())
      throw CommandException.usage(question + " Specify " + flag + " yes or " + flag + " no.");
    console.err().print(question + " (yes/no) ");
    console.err().flush();
    StringBuilder reply = new StringBuilder();
    try {
      for (int c = console.in().read(); c >= 0 && c != '\n'; c = console.in().read()) {
        reply.append((char) c);
      }
    } catch (IOException e) {
      throw CommandException.usage("the answer could not be read: " + e.getMessage() + ".");
    }
    return reply.toString().strip();
  }
}
