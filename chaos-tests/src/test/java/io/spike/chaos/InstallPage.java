package io.spike.chaos;

import io.spike.testkit.process.Spike;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The sections of the installation page that have commands to run. The test that builds a package runs its section. */
enum InstallPage {

  ARCHIVE("Archive"), CLIENT_PACKAGE("Client package");

  private final String heading;

  InstallPage(String heading) {
    this.heading = heading;
  }

  static String text() throws IOException {
    return Files.readString(Spike.root().resolve("docs/getting-started/install.md"));
  }

  ShellTranscript transcript() throws IOException {
    return ShellTranscript.parse(text().split("\n### " + heading + "\n", 2)[1].split("\n##", 2)[0]);
  }

  /** Follows the section in a new directory that has the archives from {@code packages}. */
  void assertOutputIn(Path home, Path packages) throws IOException, InterruptedException {
    Files.createDirectory(home);
    try (Stream<Path> files = Files.list(packages)) {
      for (Path archive : files.filter(file -> file.toString().endsWith(".tar.gz")).toList())
        Files.createSymbolicLink(home.resolve(archive.getFileName()), archive);
    }
    transcript().assertOutputIn(home, System.out);
  }
}
