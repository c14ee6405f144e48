package io.spike.cli;

import io.spike.api.ImportReceiptsRequest;
import io.spike.api.endpoint.OperatorEndpoints;
import io.spike.store.metadata.RecordKind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** An import recognizes what an earlier release wrote only while both compute the same receipts. */
@ExtendWith(RealNexus.Shared.class)
@Tag("clients")
class VaultReceiptFormatIT {
  private static final Path GOLDEN = Path.of("../store/src/test/resources/io/spike/store/metadata/import-receipts.hex");

  @Test
  void receiptsMatchGoldenFileAndKeysAreExportedOnce(RealNexus nexus, @TempDir Path home) throws Exception {
    try (VaultMove move = new VaultMove(nexus, "golden", home)) {
      move.mount("old", 1);
      move.put("secret/data/web.app/db", "old/db");
      move.vault.write("sys/mounts/sops", "{'type':'transit'}");
      move.vault.write("sops/keys/files", "{'exportable':true}");
      move.appRole("web", "secret/data/web.app/* read", "secret/data/web.app/admin deny", "sops/decrypt/files update");
      Path auditLog = home.resolve("audit.log");
      move.vault.write("sys/audit/file", "{'type':'file','options':{'file_path':'" + auditLog + "'}}");
      move.runAfterEarlierImport();
      move.runCleanly();

      SoftAssertions softly = new SoftAssertions();
      softly.assertThat(HexFormat.of().formatHex(RecordKind.IMPORT_RECEIPTS.encode(readMountReceipts(nexus))))
          .isEqualTo(Files.readString(GOLDEN).strip());
      softly.assertThat(Files.readAllLines(auditLog).stream()
          .filter(line -> line.contains("sops/export/") && line.contains("\"type\":\"request\"")).count())
          .as("one export for each import").isEqualTo(2);
      softly.assertAll();
    }
  }

  /** Joins the buckets, and replaces Vault's random ID. */
  private static Map<String, Set<Long>> readMountReceipts(RealNexus nexus) {
    Map<String, Set<Long>> receipts = new TreeMap<>();
    for (int bucket = 0; bucket < ImportReceiptsRequest.BUCKETS; bucket++) {
      nexus.admin.call(OperatorEndpoints.GET_IMPORT_RECEIPTS, new ImportReceiptsRequest("golden", bucket))
          .fingerprints()
          .forEach((source, hashes) -> receipts
              .computeIfAbsent(source.replaceFirst("^[0-9a-f-]{36} ", "vault "), _ -> new TreeSet<>())
              .addAll(hashes.stream().map(HexFormat::fromHexDigitsToLong).toList()));
    }
    receipts.remove("vault auth/");
    return receipts;
  }
}
