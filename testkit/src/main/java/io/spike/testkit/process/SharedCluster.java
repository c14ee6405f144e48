package io.spike.testkit.process;

import io.spike.testkit.SharedFixture;
import java.io.IOException;
import java.nio.file.Path;

/** A shared development cluster in {@code .spike} of an otherwise empty directory, like a user's. */
public final class SharedCluster extends SharedFixture<ProcessCluster> {

  public SharedCluster() {
    super(ProcessCluster.class);
  }

  @Override
  protected ProcessCluster start(Path directory) throws IOException, InterruptedException {
    return ProcessCluster.start(directory.resolve(".spike"));
  }
}
