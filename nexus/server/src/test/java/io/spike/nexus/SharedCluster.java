package io.spike.nexus;

import io.spike.testkit.SharedFixture;
import java.nio.file.Path;

/** Three unsealed nodes at the newest feature level. */
final class SharedCluster extends SharedFixture<TestCluster> {

  SharedCluster() {
    super(TestCluster.class);
  }

  @Override
  protected TestCluster start(Path directory) throws Exception {
    return TestCluster.ready(directory, 3);
  }
}
