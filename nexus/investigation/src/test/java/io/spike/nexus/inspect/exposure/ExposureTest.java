package io.spike.nexus.inspect.exposure;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.nexus.access.Operation;
import io.spike.store.index.IndexedRecord;
import io.spike.store.index.OperationNames;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ExposureTest {

  /** The size limit deletes access records, so what only they show must be in the summary. */
  @Test
  void everyExposureSurvivesSizeLimit() {
    Set<String> kept = new HashSet<>(OperationNames.all());
    kept.addAll(IndexedRecord.OTHER_USES);
    // The summary has the uses of secrets. The others write entries under the names of their records.
    Stream
        .of(Operation.SECRET_GET, Operation.TENANT_EXPORT, Operation.SECRET_ID_CREATE, Operation.TENANT_IMPORT,
            Operation.HOLDERS_CHANGE)
        .forEach(operation -> kept.add(operation.auditName()));

    assertThat(Operation.values()).filteredOn(operation -> Exposure.of(operation) != Exposure.NOTHING)
        .extracting(Operation::auditName).isSubsetOf(kept);
  }

  @Test
  void summaryKeepsOnlyExposures() {
    assertThat(IndexedRecord.OTHER_USES).map(name -> Exposure.of(Operation.findByAuditName(name).orElseThrow()))
        .doesNotContain(Exposure.NOTHING);
  }
}
