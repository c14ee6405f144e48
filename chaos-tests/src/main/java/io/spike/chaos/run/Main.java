package io.spike.chaos.run;

import io.spike.chaos.cluster.Backend;
import io.spike.chaos.cluster.DockerBackend;
import io.spike.chaos.cluster.NamespaceBackend;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The entry point of scripts/chaos.sh. */
public final class Main {

  private static final int FAILED = 1;
  private static final int USAGE_OR_SETUP_ERROR = 2;

  private Main() {}

  public static void main(String[] arguments) throws InterruptedException {
    System.exit(run(List.of(arguments)));
  }

  private static int run(List<String> arguments) throws InterruptedException {
    if (arguments.contains("--help")) {
      System.out.print(Options.usage());
      return 0;
    }
    Artifacts artifacts = new Artifacts(Path.of(System.getProperty("spike.root")));
    Options options;
    try {
      options = Options.parse(arguments, artifacts.root());
    } catch (IllegalArgumentException e) {
      System.err.println("chaos: " + e.getMessage() + "; run 'scripts/chaos.sh --help' for usage");
      return USAGE_OR_SETUP_ERROR;
    }
    try {
      if (!Sandbox.isInside()) {
        Sandbox.checkPrerequisites(options);
        createOutput(options.output());
        artifacts.build(options);
        return Sandbox.enter(arguments);
      }
      System.out.println("seed " + options.seed() + "; results in " + options.output());
      Backend backend = options.docker()
          ? new DockerBackend(artifacts.image(), options.output().resolve("dockerd-" + options.seed() + ".log"))
          : new NamespaceBackend();
      return new Suite(options, artifacts, backend).execute() ? 0 : FAILED;
    } catch (IOException e) {
      System.err.println("chaos: " + e.getMessage());
      return USAGE_OR_SETUP_ERROR;
    }
  }

  private static void createOutput(Path output) throws IOException {
    try {
      Files.createDirectories(output);
    } catch (IOException e) {
      throw new IOException("cannot create " + output + " (" + e + "); choose another directory with --output", e);
    }
  }
}
