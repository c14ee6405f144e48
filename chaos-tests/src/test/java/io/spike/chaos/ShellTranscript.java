package io.spike.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.testkit.process.Spike;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The commands in a page's {@code console} blocks, with the output that the page shows. */
record ShellTranscript(List<Step> steps) {

  private static final Pattern BLOCK = Pattern.compile("(?ms)^```console\\n(.*?)^```");
  /** Precedes each command's output. */
  private static final String MARK = "\u0001";

  /** A command, which may span lines, and its expected output. In that, {@code ...} matches any text in a line or, alone, any lines. */
  record Step(String command, String output) {}

  static ShellTranscript parse(String page) {
    List<Step> steps = new ArrayList<>();
    BLOCK.matcher(page).results().forEach(block -> {
      for (String step : block.group(1).split("(?m)^\\$ ", -1)) {
        if (step.isEmpty())
          continue;
        String[] lines = step.split("\n(?!> )", 2);
        steps.add(new Step(lines[0].replace("\n> ", "\n"), lines[1]));
      }
    });
    return new ShellTranscript(steps);
  }

  /** Runs all commands in one shell, in a directory at or below that of a development cluster. */
  void assertOutputIn(Path home) throws IOException, InterruptedException {
    String[] printed = run(home).split(MARK, -1);
    for (int i = 0; i < steps.size(); i++) {
      Step step = steps.get(i);
      String expected = "\\Q" + step.output.replaceAll("(?m)^\\.\\.\\.$", Matcher.quoteReplacement("\\E(?s:.*)\\Q"))
          .replace("...", "\\E[^\\n]*\\Q") + "\\E";
      assertThat(i + 1 < printed.length ? printed[i + 1] : "nothing: the shell has ended").as(step.command)
          .matches(expected);
    }
  }

  private String run(Path home) throws IOException, InterruptedException {
    StringBuilder script = new StringBuilder(
        "PATH=$PWD:$PATH\ntrap 'kill $(jobs -p) 2> /dev/null; wait' EXIT\nstatus=0\n");
    for (Step step : steps) {
      script.append("printf '\\001'\n(exit $status)\n").append(step.command).append("\nstatus=$?\n");
    }
    Files.createSymbolicLink(home.resolve("spike"), Spike.root().resolve("spike"));
    Path file = Files.writeString(home.resolve("transcript.sh"), script);
    Path out = home.resolve("transcript.out");
    Process shell = Spike.command().command("bash", file.toString()).directory(home.toFile()).redirectErrorStream(true)
        .redirectInput(Path.of("/dev/null").toFile()).redirectOutput(out.toFile()).start();
    try {
      assertThat(shell.waitFor(10, TimeUnit.MINUTES)).isTrue();
    } finally {
      shell.descendants().forEach(ProcessHandle::destroy);
      shell.destroy();
    }
    return Files.readString(out, UTF_8);
  }
}
