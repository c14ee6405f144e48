package io.spike.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.codahale.metrics.MetricRegistry;
import io.spiffe.workloadapi.X509Source;
import io.spike.api.Position;
import io.spike.identity.SpiffeId;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;
import tools.jackson.core.JsonParser;

/** The compiler's {@code --release} option does not check the libraries on the class path. */
class BytecodeVersionTest {

  private static final int JAVA_21 = 65;
  /** The magic number and the minor version. */
  private static final int MAJOR_VERSION_OFFSET = 6;

  @ParameterizedTest
  @ValueSource(classes = {SpikeClient.class, SpiffeId.class, Position.class, JsonParser.class, Logger.class,
      Nullable.class, X509Source.class, MetricRegistry.class})
  void libraryLoadsOnJava21(Class<?> member) throws IOException, URISyntaxException {
    Path library = Path.of(member.getProtectionDomain().getCodeSource().getLocation().toURI());
    if (Files.isDirectory(library)) {
      assertLoadsOnJava21(library);
      return;
    }
    try (FileSystem jar = FileSystems.newFileSystem(library)) {
      assertLoadsOnJava21(jar.getPath("/"));
    }
  }

  private static void assertLoadsOnJava21(Path root) throws IOException {
    List<Path> classes;
    try (Stream<Path> files = Files.walk(root)) {
      classes = files.filter(file -> file.toString().endsWith(".class") && !file.startsWith(root.resolve("META-INF")))
          .toList();
    }
    assertThat(classes).isNotEmpty();
    for (Path file : classes) {
      try (DataInputStream in = new DataInputStream(Files.newInputStream(file))) {
        in.skipNBytes(MAJOR_VERSION_OFFSET);
        assertThat(in.readUnsignedShort()).as("the class file version of %s", file).isLessThanOrEqualTo(JAVA_21);
      }
    }
  }
}
