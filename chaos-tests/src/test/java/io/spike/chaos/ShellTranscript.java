package io.spike.chaos;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The commands in a page's {@code console} blocks, with the output that it shows. CONTRIBUTING.md has the rules. */
record ShellTranscript(List<Step> steps) {

  private static final Pattern BLOCK = Pattern.compile("(?m)(?<notRun>^ *<!-- Not run by the tests: .+ -->\\n+)?"
      + "^(?<indent> *)```(?<language>.*)\\n(?<body>(?s:.*?))^ *```$");
  private static final Set<String> COMMAND_LANGUAGES = Set.of("", "sh", "bash", "shell", "zsh", "console");
  private static final Pattern EXIT_COMMENT = Pattern.compile(" # .*exits with (\\d+)");
  private static final Pattern REPEAT_COMMENT = Pattern.compile(" # .*repeat until");
  private static final Pattern BACKGROUND_COMMENT = Pattern.compile(" # .*keeps running.*");
  private static final Duration WAIT_TIMEOUT = Duration.ofMinutes(2);

  /** A command, which may span lines. */
  record Step(String command, ShownOutput output) {}

  static ShellTranscript parse(String page) {
    List<Step> steps = new ArrayList<>();
    for (Matcher block = BLOCK.matcher(page); block.find();) {
      if (block.group("notRun") != null || !COMMAND_LANGUAGES.contains(block.group("language")))
        continue;
      String body = block.group("body").indent(-block.group("indent").length());
      // The README's test command is a stage of CI.
      if (body.equals("mvn -B verify\n"))
        continue;
      if (!block.group("language").equals("console") || !body.startsWith("$ ")) {
        throw new AssertionError(
            "make this a console block, or put '<!-- Not run by the tests: REASON. -->' before it:\n" + body);
      }
      for (String step : body.substring(2).split("(?m)^\\$ ", -1)) {
        String[] lines = step.split("\n(?!>[ \n])", 2);
        // The caller starts the page's cluster.
        if (!lines[0].matches("(\\./)?spike dev"))
          steps.add(new Step(lines[0].replaceAll("\n> ?", "\n"), new ShownOutput(lines[1])));
      }
    }
    return new ShellTranscript(steps);
  }

  /** Runs all commands in one shell, and reports all that differ from the page. The real transcript goes to {@code log}. */
  void assertOutputIn(Path home, Appendable log) throws IOException, InterruptedException {
    List<String> differences = new ArrayList<>();
    Map<String, String> values = new HashMap<>();
    try (ReaderShell shell = new ReaderShell(home)) {
      for (int i = 0; i < steps.size(); i++) {
        Step step = steps.get(i);
        int status = run(shell, ShownOutput.substitute(step.command, values), step.output);
        String printed = shell.output();
        log.append("$ " + step.command.replace("\n", "\n> ") + "\n" + printed.indent(0));
        Optional<Map<String, String>> match = step.output.match(printed);
        match.ifPresent(values::putAll);
        if (match.isEmpty() || !isExpectedStatus(i, status)) {
          differences.add("$ %s\n--- the page shows\n%s--- it exited with %d and printed\n%s".formatted(step.command,
              step.output.text(), status, printed));
          // Later commands would not reach the server that they are meant for.
          if (BACKGROUND_COMMENT.matcher(step.command).find())
            break;
        }
      }
    }
    if (!differences.isEmpty())
      throw new AssertionError(String.join("\n", differences));
  }

  private static int run(ReaderShell shell, String command, ShownOutput shown)
      throws IOException, InterruptedException {
    boolean repeats = REPEAT_COMMENT.matcher(command).find();
    boolean keepsRunning = BACKGROUND_COMMENT.matcher(command).find();
    Instant deadline = Instant.now().plus(WAIT_TIMEOUT);
    int status = shell.run(BACKGROUND_COMMENT.matcher(command).replaceFirst(" &"));
    while ((repeats || keepsRunning) && shown.match(shell.output()).isEmpty() && Instant.now().isBefore(deadline)) {
      Thread.sleep(500);
      if (repeats)
        status = shell.run(command);
    }
    return status;
  }

  private boolean isExpectedStatus(int index, int status) {
    Step step = steps.get(index);
    Matcher comment = EXIT_COMMENT.matcher(step.command);
    if (comment.find())
      return status == Integer.parseInt(comment.group(1));
    if (index + 1 < steps.size() && steps.get(index + 1).command.startsWith("echo $?"))
      return true;
    return (status != 0) == step.output.text().lines().anyMatch(line -> line.startsWith("Error"));
  }
}
