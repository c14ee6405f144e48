package io.spike.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.SharedCluster;
import io.spike.testkit.process.Spike;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the recipes of docs/secrets.md in one shell, and compares their output with the page. */
@ExtendWith(SharedCluster.class)
@Tag("nightly")
class SecretRecipesIT {

  private static final Pattern BLOCK = Pattern.compile("(?ms)^```console\\n(.*?)^```");
  /** Precedes each command's output. */
  private static final String MARK = "\u0001";

  /** A command, which may span lines, and its expected output, in which {@code ...} matches any text. */
  private record Step(String command, String output) {}

  @Test
  void recipesPrintDocumentedOutput(ProcessCluster cluster) throws Exception {
    List<Step> steps = steps(Files.readString(Spike.root().resolve("docs/secrets.md")));
    assertThat(steps).hasSizeGreaterThan(40);
    Path home = Files.createDirectories(cluster.directory().resolveSibling("recipes"));
    String[] printed = run(home, steps).split(MARK, -1);
    for (int i = 0; i < steps.size(); i++) {
      Step step = steps.get(i);
      String expected = Pattern.quote(step.output).replace("...", "\\E[^\\n]*\\Q");
      assertThat(i + 1 < printed.length ? printed[i + 1] : "nothing: the shell has ended").as(step.command)
          .matches(expected);
    }
  }

  private static List<Step> steps(String page) {
    List<Step> steps = new ArrayList<>();
    BLOCK.matcher(page).results().forEach(block -> {
      for (String step : block.group(1).split("(?m)^\\$ ", -1)) {
        if (step.isEmpty())
          continue;
        String[] lines = step.split("\n(?!> )", 2);
        steps.add(new Step(lines[0].replace("\n> ", "\n"), lines[1]));
      }
    });
    return steps;
  }

  private static String run(Path home, List<Step> steps) throws IOException, InterruptedException {
    StringBuilder script = new StringBuilder("PATH=$PWD/bin:$PATH\nstatus=0\n");
    for (Step step : steps) {
      script.append("printf '\\001'\n(exit $status)\n").append(step.command).append("\nstatus=$?\n");
    }
    Path bin = Files.createDirectories(home.resolve("bin"));
    Files.createSymbolicLink(bin.resolve("spike"), Spike.root().resolve("spike"));
    Path file = Files.writeString(home.resolve("recipes.sh"), script);
    Path out = home.resolve("recipes.out");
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
