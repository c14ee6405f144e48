package io.spike.rotator;

import io.spike.testkit.process.Spike;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/** The controller as {@code deploy/package.sh} lays it out, with a JVM that has few modules and no CA certificates. */
final class PackagedRuntime {

  private PackagedRuntime() {}

  /** Returns the launcher. */
  static Path assemble(Path image) throws IOException, InterruptedException {
    Path root = Spike.root();
    Path bin = Files.createDirectories(image.resolve("bin"));
    String modules = Files.readAllLines(root.resolve("deploy/package.sh")).stream()
        .filter(line -> line.startsWith("modules=")).findFirst().orElseThrow();
    TestDatabase.run(image, List.of(System.getProperty("java.home") + "/bin/jlink", "-J-XX:TieredStopAtLevel=1",
        "--add-" + modules, "--output", "runtime"));
    Files.delete(image.resolve("runtime/lib/security/cacerts"));
    for (String name : List.of("lib", "server.flags", "built", "java", "lean.classpath", "admin.commands")) {
      Files.createSymbolicLink(image.resolve(name), root.resolve("cli/target/dist").resolve(name));
    }
    Files.createSymbolicLink(image.resolve("rotator"), root.resolve("controllers/rotator/target/dist"));
    return Files.copy(root.resolve("spike"), bin.resolve("spike"), StandardCopyOption.COPY_ATTRIBUTES);
  }
}
