package io.spike.nexus;

import io.spike.store.cluster.FeatureLevel;
import io.spike.testkit.SharedFixture;
import java.nio.file.Path;

/** Three unsealed nodes at the newest feature level. */
final class SharedCluster extends SharedFixture<TestCluster> {

  SharedCluster() {
    super(TestCluster.class);
  }

  @Override
  protected TestCluster start(Path directory) throws Exception {
    TestCluster cluster = TestCluster.ready(directory, 3);
    TestCluster.await("the newest feature level",
        () -> cluster.leaderStore().state().requireCluster().featureLevel() == FeatureLevel.NEWEST);
    return cluster;
  }
}
