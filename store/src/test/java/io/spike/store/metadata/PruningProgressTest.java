package io.spike.store.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.tenant.Tenant;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PruningProgressTest {

  private final PruningProgress progress = PruningProgress.NONE.advance(10, Set.of()).advance(20, Set.of(1))
      .advance(30, Set.of(1, 2));

  @Test
  void rewindsOnlyForTenantThatServesAgain() {
    assertThat(progress.rewind(_ -> Tenant.State.SEALED)).isEqualTo(progress);
    assertThat(progress.rewind(tenant -> tenant == 2 ? Tenant.State.ACTIVE : Tenant.State.SUSPENDED))
        .isEqualTo(new PruningProgress(20, Map.of(1, 10L)));
    assertThat(progress.rewind(_ -> Tenant.State.ERASED)).isEqualTo(new PruningProgress(30, Map.of()));
  }

  @Test
  void layoutIsStable() {
    byte[] stored = HexFormat.of()
        .parseHex("0001000000000000001e" + "00000001000000000000000a" + "000000020000000000000014");
    assertThat(progress.encode()).isEqualTo(stored);
    assertThat(PruningProgress.decode(stored)).isEqualTo(progress);
  }
}
