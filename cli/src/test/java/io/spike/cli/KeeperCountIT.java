package io.spike.cli;

import static io.spike.cli.RestartableSite.SUPERUSER;
import static io.spike.testkit.InProcessCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.keeper.KeeperClient;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.SecretBytes;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The number of Keepers changes by a root key rotation, and the cluster unseals at every step of it. */
@Tag("faults")
@SuppressWarnings("NullAway.Init")
class KeeperCountIT {

  private static final String GROW = "operator rotate root --keepers 3 --yes";

  @TempDir
  Path directory;

  @Test
  void oneNodeGrowsToThreeKeepers() throws Exception {
    try (RestartableSite site = new RestartableSite(directory, 1, 1, "")) {
      prepare(site);
      grow(site);
    }
  }

  @Test
  @Tag("nightly")
  void threeNodesGrowAndShrink() throws Exception {
    try (RestartableSite site = new RestartableSite(directory, 3, 1, "")) {
      prepare(site);
      grow(site);
      site.startKeeper(0);
      site.stopNode(2);
      assertThat(site.runAs(SUPERUSER, "operator rotate root --keepers 1 --yes", 5).err())
          .contains("nexus-2 does not respond");
      site.restartAll();

      site.run("operator rotate root --keepers 1 --yes");
      site.restartAfterEachStep("third");
      site.stopKeeper(1);
      site.stopKeeper(2);
      site.listKeepers(site.keeperAddresses.subList(0, 1));
      site.restartAll();
      assertThat(site.run("secret get db password")).isEqualTo("first");
    }
  }

  @Test
  @Tag("nightly")
  void restoredClusterGrowsOnlyOnRequest() throws Exception {
    try (RestartableSite site = new RestartableSite(directory, 1, 1, "")) {
      prepare(site);
      site.run("operator backup save first.backup");
    }
    try (RestartableSite site = new RestartableSite(directory, 1, 1, "")) {
      site.restore("first.backup", "first");
      site.awaitSavedShards();
      grow(site);
    }
  }

  private static void prepare(RestartableSite site) throws Exception {
    site.bootstrap();
    site.exportShards("first");
    site.run("secret put db password=first");
  }

  /** Ends without the first Keeper. */
  private static void grow(RestartableSite site) throws Exception {
    assertThat(site.runAs(SUPERUSER, GROW, 5).err()).contains("lists only 1 of the 3 Keepers");
    assertThat(site.runAs(SUPERUSER, GROW + " --threshold 1", 1).err()).contains("threshold must be from 2");
    site.listKeepers(site.keeperAddresses);
    site.startKeeper(1);
    site.restartAll();
    assertThat(site.run("status")).contains("keeper-count-differs");
    assertThat(site.runAs(SUPERUSER, GROW, 5).err()).containsPattern("Keeper 3 at .* is unreachable");
    site.startKeeper(2);

    site.run(GROW);
    site.restartAfterEachStep("second");

    assertThat(site.run(GROW)).contains("nothing was changed");
    assertThat(site.run("status")).doesNotContain("keeper-count-differs");
    site.stopKeeper(0);
    site.restartAll();
    assertThat(site.run("secret get db password")).isEqualTo("first");
  }

  @Test
  @Tag("nightly")
  void keeperIsRefusedIfListedTwiceOrUsedByAnotherCluster() throws Exception {
    try (RestartableSite site = new RestartableSite(directory, 1, 1, "");
        KeeperClient other = new KeeperClient(site.identityOf("spike/nexus"), RestartableSite.ROLES,
            site.keeperAddresses);
        SecretBytes shard = Crypto.randomKey()) {
      site.bootstrap();
      site.startKeeper(1);
      URI second = site.keeperAddresses.get(1);
      site.listKeepers(
          List.of(site.keeperAddresses.getFirst(), second, URI.create("https://localhost:" + second.getPort())));
      site.restartAll();
      other.contribute(2, shard, 1, 0);

      assertThat(site.runAs(SUPERUSER, GROW, 5).err()).contains("is the same server as Keeper 2");
      assertThat(site.runAs(SUPERUSER, "operator rotate root --keepers 2 --yes", 5).err())
          .contains("not known to be this cluster's");
    }
  }

  @Test
  @Tag("nightly")
  void openRotationFinishesAfterRestoreOntoFewerKeepers() throws Exception {
    try (RestartableSite site = new RestartableSite(directory, 1, 3, "")) {
      site.bootstrap();
      site.run("secret put db password=first");
      site.stopKeeper(2);
      site.run("operator rotate root --yes");
      site.exportShards("second");
      site.run("operator backup save open.backup");
    }
    try (RestartableSite site = new RestartableSite(directory, 1, 1, "")) {
      site.restore("open.backup", "second");
      await("the only Keeper has its shard", () -> site.run("status").contains("before closing epoch 2"));
      site.restartAll();
      assertThat(site.run("secret get db password")).isEqualTo("first");
    }
  }
}
