package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.SharedCluster;
import io.spike.testkit.process.Spike;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the recipes of docs/guides/secrets.md in one shell, and compares their output with the page. */
@ExtendWith(SharedCluster.class)
@Tag("nightly")
class SecretRecipesIT {

  @Test
  void recipesPrintDocumentedOutput(ProcessCluster cluster) throws Exception {
    ShellTranscript recipes = ShellTranscript.parse(Files.readString(Spike.root().resolve("docs/guides/secrets.md")));
    assertThat(recipes.steps()).hasSizeGreaterThan(40);
    recipes.assertOutputIn(Files.createDirectories(cluster.directory().resolveSibling("recipes")));
  }
}
