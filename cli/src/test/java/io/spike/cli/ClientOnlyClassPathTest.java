package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Help, completion and suggestions need the whole command tree, on a class path without the server modules. */
class ClientOnlyClassPathTest {

  private static final Pattern SERVERS = Pattern
      .compile(".*/(store|raft|keeper|server-runtime|nexus/(?!console)[a-z]+)/target/.*"
          + "|.*/spike-(store|server|raft|backup|investigation|nexus|keeper)-.*");

  @Test
  void commandTreeBuildsWithoutServerClasses() throws Exception {
    try (QuickLoader loader = new QuickLoader()) {
      Object whole = loader.loadClass("io.spike.cli.CommandTree").getMethod("whole").invoke(null);

      assertThat(whole).isNotNull();
      assertThat(loader.getResource("io/spike/store/EventStore.class")).isNull();
    }
  }

  @Test
  void launcherIsToldWhichCommandsNeedServerLibraries() {
    assertThat(AdminCommands.prefixes()).containsExactlyInAnyOrder("init", "bootstrap", "tenant hold-key",
        "operator import-cipher-key", "operator holders", "operator backup", "operator raft");
  }

  @Test
  void runningOneCommandLoadsNoClassesOfOtherCommands() throws Exception {
    try (QuickLoader loader = new QuickLoader()) {
      Method forArguments = loader.loadClass("io.spike.cli.CommandTree").getDeclaredMethod("forArguments",
          String[].class);
      forArguments.setAccessible(true);
      forArguments.invoke(null, (Object) new String[]{"secret", "get", "db/creds"});

      List<Class<?>> loaded = List.copyOf(loader.loaded);
      assertThat(loaded).filteredOn(loader.loadClass("io.spike.cli.command.Verb")::isAssignableFrom)
          .extracting(Class::getSimpleName)
          .containsExactlyInAnyOrder("Verb", "ClusterVerb", "SecretGet");
      assertThat(loaded).extracting(Class::getSimpleName).filteredOn(name -> name.endsWith("Commands"))
          .containsExactly("SecretCommands");
    }
  }

  /** Loads classes from the class path without the servers, and records them. */
  private static final class QuickLoader extends URLClassLoader {

    private final List<Class<?>> loaded = new ArrayList<>();

    QuickLoader() {
      super(Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
          .filter(entry -> !SERVERS.matcher(entry).matches()).map(ClientOnlyClassPathTest::url).toArray(URL[]::new),
          ClassLoader.getPlatformClassLoader());
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      Class<?> found = super.findClass(name);
      loaded.add(found);
      return found;
    }
  }

  private static URL url(String entry) {
    try {
      return Path.of(entry).toUri().toURL();
    } catch (java.net.MalformedURLException e) {
      throw new IllegalStateException(e);
    }
  }
}
