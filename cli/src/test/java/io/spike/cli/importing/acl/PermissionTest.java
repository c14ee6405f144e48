package io.spike.cli.importing.acl;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PermissionTest {

  @Test
  void includesTheSamePermissionsAsOnTheServer() {
    var onServer = io.spike.store.policy.Permission.values();
    assertThat(Permission.values()).hasSameSizeAs(onServer);
    for (var held : onServer) {
      for (var needed : onServer) {
        assertThat(Permission.valueOf(held.name()).includes(Permission.valueOf(needed.name())))
            .as("%s includes %s", held, needed).isEqualTo(held.includes(needed));
      }
    }
  }
}
