package io.spike.cli.importing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.wire.RawJson;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Metadata on the first import and on a rerun. */
class VaultMetadataImportTest {

  private static final VaultMount MOUNT = new VaultMount("secret/", "", true, Map.of());
  private static final String SOURCE = """
      {"cas_required":true,"custom_metadata":{"owner":"web"},"delete_version_after":"0s","max_versions":5}""";

  private static VaultMetadataDiff metadata(String source, String target) throws Exception {
    return VaultMetadataDiff.of(MOUNT, RawJson.parse(source.getBytes(UTF_8)).members(),
        RawJson.parse(target.getBytes(UTF_8)).members());
  }

  @Test
  void newSecretGetsSourceMetadata() throws Exception {
    VaultMetadataDiff first = metadata(SOURCE, "{}");
    assertThat(first.jsonToWrite())
        .isEqualTo("{\"cas_required\":true,\"custom_metadata\":{\"owner\":\"web\"},\"max_versions\":5}");
    assertThat(first.unappliedFields()).isEmpty();
  }

  @Test
  void unchangedRerunWritesAndReportsNothing() throws Exception {
    VaultMetadataDiff again = metadata(SOURCE, SOURCE);
    assertThat(again.jsonToWrite()).isEmpty();
    assertThat(again.unappliedFields()).isEmpty();
  }

  @Test
  void rerunKeepsLocalChangesAndReportsThem() throws Exception {
    VaultMetadataDiff changed = metadata(SOURCE, """
        {"cas_required":false,"custom_metadata":null,"delete_version_after":"0s","max_versions":50}""");
    assertThat(changed.jsonToWrite()).isEmpty();
    assertThat(changed.unappliedFields()).isEqualTo("cas_required=true, custom_metadata, max_versions=5");
  }
}
