package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.testkit.InProcessCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The node is not shared, because a closed tenant would make the report of a block incomplete. */
@SuppressWarnings("NullAway.Init")
class PersonAccessIT {

  private static AccessFixture access;

  @BeforeAll
  static void start(@TempDir Path data) throws Exception {
    access = new AccessFixture(data);
  }

  @AfterAll
  static void stop() {
    access.close();
  }

  @Test
  void personIsGrantedAuditedAndBlockedByName() {
    String id = "spiffe://spike.ist/person/alice";
    String path = "tenants/personal/db";
    access.put(path);
    Shell alice = access.nexus.shell("person/alice");
    assertThat(access.run(0, "access grant person:alice tenants/personal/ --as reader"))
        .contains("person:alice is now reader");
    AccessFixture.expect(0, alice.run("secret get " + path));
    assertThat(access.run(0, "access list " + path)).containsPattern("person:alice +reader");
    InProcessCluster.await("the read is recorded",
        () -> access.run(0, "audit query --actor person:alice").contains(path));
    assertThat(access.run(0, "access list --action read " + path)).contains(id);
    assertThat(access.nexus.shell().run("audit rotation-debt").out()).doesNotContain(path);
    assertThat(access.run(0, "incident open person:alice")).contains("spike auth block person:alice");

    assertThat(access.run(0, "auth block person:alice")).contains("'" + id + "' is blocked", path,
        "role/superuser/alice' is blocked");
    assertThat(alice.run("secret get " + path + " --request-id alice-blocked").err()).contains("ID is blocked");
    InProcessCluster.await("the denial is recorded",
        () -> access.nexus.shell().run("why alice-blocked").exitCode() == 0);
    assertThat(access.run(0, "why alice-blocked")).contains("ID is blocked").doesNotContain("now be", "To allow");
    assertThat(access.run(0, "auth blocked-ids")).containsPattern(id + " +20.*superuser");
    assertThat(access.run(0, "access list --action read " + path)).doesNotContain(id);
    assertThat(access.run(0, "access list " + path)).contains("ID is blocked");
    assertThat(access.nexus.shell().run("access list person:alice " + path).out()).contains("ID is blocked");
    assertThat(access.nexus.shell().run("audit rotation-debt").out()).contains(path);
    assertThat(access.nexus.shell().run("access grant person:alice " + path + " --as owner").err())
        .contains("person:alice is blocked");

    assertThat(access.run(0, "auth unblock " + id)).contains("is unblocked", "exposed again in incident");
    assertThat(access.run(0, "why alice-blocked")).contains("would now be allowed");
    assertThat(access.run(0, "auth blocked-ids -f json")).doesNotContain(id);
    assertThat(access.run(0, "incident open " + id + " --block")).contains("its certificates still work");
    assertThat(access.run(0, "incident open person:alice --block")).contains("blocked " + id);
    assertThat(access.run(0, "access revoke person:alice tenants/personal/")).contains("has no access");
  }
}
