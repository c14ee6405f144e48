package io.spike.nexus.mount;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.Mount;
import io.spike.nexus.call.Failure;
import io.spike.store.metadata.MountTable;
import org.junit.jupiter.api.Test;

class MountRulesTest {

  @Test
  void newAliasIsRejectedWhenMountTableIsFull() throws Failure {
    MountTable table = MountTable.EMPTY;
    for (int i = 0; i < MountRules.MAX_ALIASES; i++) {
      MountRules.requireFits(table, "kv" + i + "/");
      table = table.with(new Mount("kv" + i + "/", ""));
    }
    MountTable full = MountTable.decode(table.encode());
    assertThatThrownBy(() -> MountRules.requireFits(full, "more/")).hasMessageContaining("at most 256 mount aliases");
  }
}
