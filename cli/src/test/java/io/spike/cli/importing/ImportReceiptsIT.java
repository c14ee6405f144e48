package io.spike.cli.importing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.ChangeImportReceiptsRequest;
import io.spike.api.TenantRequest;
import io.spike.api.endpoint.OperatorEndpoints;
import io.spike.cli.RealNexus;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(RealNexus.Shared.class)
class ImportReceiptsIT {

  @Test
  void storesAQuarterOfAMillionItemsOnceTheTenantExists(RealNexus nexus) {
    ImportReceipts receipts = ImportReceipts.load(nexus.admin, "receipts-many");
    IntStream.range(0, 250_000).parallel().forEach(i -> receipts.add("vault", "item " + i));
    receipts.save();
    nexus.admin.tenants().create(TenantRequest.of("receipts-many"));
    receipts.save();

    ImportReceipts loaded = ImportReceipts.load(nexus.admin, "receipts-many");
    assertThat(IntStream.rangeClosed(0, 250_000).filter(i -> loaded.sourcesOf("item " + i).isEmpty()))
        .containsExactly(250_000);
  }

  @Test
  void concurrentImportsKeepEachOthersChanges(RealNexus nexus) {
    ImportReceipts first = ImportReceipts.load(nexus.admin, "");
    ImportReceipts second = ImportReceipts.load(nexus.admin, "");
    first.add("a", "item");
    second.add("b", "item");
    first.save();
    second.save();
    assertThat(ImportReceipts.load(nexus.admin, "").sourcesOf("item")).containsOnly("a", "b");

    first.remove("a", "item");
    first.save();
    assertThat(ImportReceipts.load(nexus.admin, "").sourcesOf("item")).containsOnly("b");
  }

  @Test
  void knownReceiptWritesNothing(RealNexus nexus) {
    nexus.admin.tenants().create(TenantRequest.of("receipts-same"));
    List<Long> storedBytes = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      nexus.admin.call(OperatorEndpoints.CHANGE_IMPORT_RECEIPTS,
          new ChangeImportReceiptsRequest("receipts-same", 0, Map.of("a", List.of("0123456789abcdef")), Map.of()));
      storedBytes.add(nexus.admin.tenants().get("receipts-same").use().getOrDefault("stored-bytes", 0L));
    }
    assertThat(storedBytes.getLast()).isPositive().isEqualTo(storedBytes.getFirst());
  }

  @Test
  void limitsSourcesAndRefusesPilots(RealNexus nexus) {
    nexus.admin.tenants().create(TenantRequest.of("receipts-limits"));
    ImportReceipts receipts = ImportReceipts.load(nexus.admin, "receipts-limits");
    IntStream.range(0, 1000).forEach(i -> receipts.add("%300d".formatted(i), "item"));
    receipts.save();
    receipts.add("one more", "other item");
    assertThatThrownBy(receipts::save).hasMessageContaining("1000 import sources");
    receipts.add("x".repeat(301), "other item");
    assertThatThrownBy(receipts::save).hasMessageContaining("300 bytes");

    try (SpikeClient pilot = nexus.client("spike/pilot/scope/tenants/receipts-limits")) {
      assertThatThrownBy(() -> ImportReceipts.load(pilot, "receipts-limits")).isInstanceOfSatisfying(
          SpikeException.class, e -> assertThat(e.kind()).isEqualTo(SpikeException.Kind.DENIED));
    }
  }
}
