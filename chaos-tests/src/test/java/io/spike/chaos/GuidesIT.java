package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.spike.testkit.Prerequisites;
import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.Spike;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of each {@link Guide}, two pages at a time. {@code -Dspike.guide=access,undo} selects pages. */
@Tag("packaging")
class GuidesIT {

  private final ExecutorService readers = Executors.newFixedThreadPool(2);
  private @Nullable ProcessCluster sharedCluster;

  @TestFactory
  @Tag("guides")
  List<DynamicTest> pagesPrintDocumentedOutput(@TempDir Path directory) {
    return startSelected(Guide.IN_CI, directory);
  }

  @TestFactory
  @Tag("nightly")
  List<DynamicTest> longerPagesPrintDocumentedOutput(@TempDir Path directory) {
    return startSelected(Guide.NIGHTLY, directory);
  }

  @AfterEach
  void stop() {
    readers.close();
    if (sharedCluster != null)
      sharedCluster.close();
  }

  private List<DynamicTest> startSelected(List<Guide> guides, Path directory) {
    List<String> all = Stream.concat(Guide.IN_CI.stream(), Guide.NIGHTLY.stream()).map(Guide::name).toList();
    List<String> selected = List.of(System.getProperty("spike.guide", String.join(",", all)).split(","));
    assertThat(selected).as("spike.guide").isSubsetOf(all);
    return guides.stream().filter(guide -> selected.contains(guide.name())).map(guide -> start(guide, directory))
        .toList();
  }

  private DynamicTest start(Guide guide, Path directory) {
    Future<?> result = readers.submit(() -> {
      run(guide, directory);
      return guide;
    });
    return dynamicTest(guide.page(), () -> {
      try {
        result.get();
      } catch (ExecutionException e) {
        // Maven's summary omits the names of dynamic tests.
        if (e.getCause() instanceof AssertionError difference)
          throw new AssertionError(guide.page() + "\n" + difference.getMessage());
        throw Objects.requireNonNullElse(e.getCause(), e);
      }
    });
  }

  private void run(Guide guide, Path directory) throws IOException, InterruptedException {
    for (String program : guide.programs())
      Prerequisites.requireCommand(program, "sh", "-c", "command -v " + program);
    ShellTranscript transcript = guide.transcript();
    Path logFile = Files.createDirectories(Path.of("target", "guides")).resolve(guide.name() + ".txt");
    Path parent = guide.sharesCluster() ? startSharedCluster(directory) : directory;
    Path home = Files.createDirectory(parent.resolve(guide.name()));
    Files.createSymbolicLink(home.resolve("spike"), Spike.root().resolve("spike"));
    Files.createSymbolicLink(home.resolve("examples"), Spike.root().resolve("examples"));
    try (PrintStream log = new PrintStream(logFile.toFile(), StandardCharsets.UTF_8);
        ProcessCluster _ = guide.sharesCluster() ? null : startCluster(home)) {
      transcript.assertOutputIn(home, log);
    }
  }

  /** Returns the directory below which commands find the cluster. */
  private synchronized Path startSharedCluster(Path directory) throws IOException, InterruptedException {
    Path parent = Files.createDirectories(directory.resolve("shared"));
    if (sharedCluster == null)
      sharedCluster = startCluster(parent);
    return parent;
  }

  private static ProcessCluster startCluster(Path parent) throws IOException, InterruptedException {
    String size = System.getProperty("spike.guide.nodes", "1");
    return ProcessCluster.startWithDefaults(parent.resolve(".spike"), "--nodes", size, "--keepers", size);
  }
}
