package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.testkit.Prerequisites;
import io.spike.testkit.process.Spike;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The packages work without a JDK or the source tree. The nightly run includes their AOT caches. */
@Tag("nightly")
class InstalledIT {

  @Test
  void packagesWorkWithoutJdkOrSources(@TempDir Path directory) throws Exception {
    Prerequisites.requireCommand("dpkg-deb", "dpkg-deb", "--version");
    String caches = Scale.NIGHTLY ? "" : "no";
    Spike.run(Map.of("SPIKE_PACKAGE_CACHES", caches), "package", directory.toString()).orFail();
    // Reuse this build's local Maven repository, so that nothing is downloaded again.
    Map<String, String> environment = Map.of("MAVEN_REPOSITORY", System.getProperty("localRepository", ""),
        "SPIKE_PACKAGE_CACHES", caches);
    String out = Spike.runScript(environment, "deploy/check.sh", directory.toString()).orFail().out();

    assertThat(out).contains("the archive stored a secret\n", "the Java program stored a secret\n",
        "the Debian package stored a secret\n");
    InstallPage.ARCHIVE.assertOutputIn(directory.resolve("reader"), directory);
  }
}
