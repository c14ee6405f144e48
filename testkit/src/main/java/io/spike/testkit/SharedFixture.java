package io.spike.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Injects one cluster into all tests of a JVM, because starting one takes seconds. Tests use paths and tenants of their own. */
public abstract class SharedFixture<C extends AutoCloseable> implements ParameterResolver {

  private record Running(AutoCloseable cluster, Path directory) implements AutoCloseable {

    @Override
    public void close() throws IOException {
      try {
        cluster.close();
      } catch (Exception e) {
        throw new IOException("the shared cluster did not stop; its data is in " + directory, e);
      }
      try (var files = Files.walk(directory)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }

  private final Class<C> type;

  protected SharedFixture(Class<C> type) {
    this.type = type;
  }

  /** Starts the cluster in an empty directory, which is deleted after the last test. */
  protected abstract C start(Path directory) throws Exception;

  @Override
  public final boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == type;
  }

  @Override
  public final Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    // With several forks, Maven executes each class separately: only the launcher session outlives them.
    return context.getStore(ExtensionContext.StoreScope.LAUNCHER_SESSION, ExtensionContext.Namespace.create(type))
        .computeIfAbsent(Running.class, _ -> run(), Running.class).cluster();
  }

  private Running run() {
    try {
      Path directory = Files.createTempDirectory("spike-shared-");
      return new Running(start(directory), directory);
    } catch (Exception e) {
      throw new ParameterResolutionException("the shared cluster did not start", e);
    }
  }
}
