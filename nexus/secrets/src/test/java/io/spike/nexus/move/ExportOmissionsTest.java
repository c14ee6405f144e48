package io.spike.nexus.move;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Mount;
import io.spike.store.metadata.MountTable;
import io.spike.store.metadata.RecordKind;
import org.junit.jupiter.api.Test;

class ExportOmissionsTest {

  @Test
  void exactlyOmittedKindsAreDeclared() {
    assertThat(RecordKind.ALL)
        .allSatisfy(kind -> assertThat(
            ExportOmissions.omissionsOf(kind, true, true, MountTable.EMPTY.with(new Mount("kv/", ""))))
            .hasSize(kind.export() == RecordKind.Export.OMITTED ? 1 : 0));
  }
}
