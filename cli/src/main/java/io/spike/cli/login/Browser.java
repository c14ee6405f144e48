package io.spike.cli.login;

import io.spike.cli.command.Console;
import io.spike.cli.context.ActiveContext;
import io.spike.cli.process.CallersEnvironment;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;

/** The user's web browser. */
public final class Browser {

  private Browser() {}

  /** Opens the URL. A failure only prints a hint, so the caller should print the URL too. */
  public static void open(String url, Console console) {
    String program = console.variable("BROWSER");
    if (program.isEmpty())
      program = System.getProperty("os.name").startsWith("Mac") ? "open" : "xdg-open";
    ProcessBuilder browser = new ProcessBuilder(program, url).redirectErrorStream(true)
        .redirectOutput(Redirect.DISCARD);
    CallersEnvironment.restore(browser.environment());
    browser.environment().remove(ActiveContext.TOKEN);
    try {
      browser.start().getOutputStream().close();
    } catch (IOException _) {
      console.hint("cannot start '" + program + "'; open the URL yourself, or set BROWSER");
    }
  }
}
