package io.spike.chaos.kubernetes;

import io.spike.api.config.DnsCache;
import io.spike.client.ClientSettings;
import io.spike.identity.Roles;
import io.spike.identity.SvidConfig;
import io.spike.identity.SvidSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;

/** Runs a class of these tests in a pod of the SPIKE image, with that pod's identity. */
final class PodProgram {

  private PodProgram() {}

  /** Copies the test classes into the pod, which is given as arguments of {@code kubectl exec}, and starts {@code main}. */
  static Shell.Script start(Pods pods, String pod, Class<?> main, String arguments) throws Exception {
    Path classes = sourceOf(main);
    Path jarFile = Files.createTempFile(pods.directory, "tests", ".jar");
    try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(jarFile));
        Stream<Path> files = Files.walk(classes)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        jar.putNextEntry(new JarEntry(classes.relativize(file).toString()));
        Files.copy(file, jar);
      }
    }
    return pods.shell.start("""
        pod() { kubectl exec -i %s -- bash -c "$1"; }
        pod 'cat > /tmp/tests.jar' < '%s'
        pod 'cat > /tmp/assertj.jar' < '%s'
        pod 'cd /opt/spike && exec runtime/bin/java @lean.flags -XX:AOTCache=spike.aot \
          -cp "$(head -n 1 lean.classpath):/tmp/tests.jar:/tmp/assertj.jar" %s %s'
        """.formatted(pod, jarFile, sourceOf(Assertions.class), main.getName().replace("$", "\\$"), arguments));
  }

  private static Path sourceOf(Class<?> type) throws Exception {
    return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
  }

  /** In the pod: its identity. */
  static SvidSource openIdentity() throws IOException {
    DnsCache.limit();
    return SvidConfig.from(System.getenv()).open(Duration.ofSeconds(10), _ -> true);
  }

  /** In the pod: the settings for the release's nodes. */
  static ClientSettings settings(SvidSource identity) {
    return ClientSettings.of(List.of(System.getenv("SPIKE_ADDR").split(",")), identity,
        Roles.from(System.getenv())::isNexus);
  }
}
