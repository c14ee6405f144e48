package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(RealNexus.Shared.class)
class SecretExportIT {
  @Test
  void saysThatItOmitsCustomMetadata(RealNexus nexus) {
    Shell.Result before = nexus.run("secret put tenants/omitted/a k=v", "secret put tenants/omitted/b k=v",
        "export tenants/omitted");
    nexus.callVault("POST", "omitted/secret/metadata/b", "{'custom_metadata':{'owner':'pay'}}");
    Shell.Result after = nexus.run("export tenants/omitted");

    assertThat(before.err()).doesNotContain("custom metadata");
    assertThat(after.err()).contains("not exporting the custom metadata of 1 secret", "spike tenant export");
    assertThat(after.out()).isEqualTo(before.out());
  }
}
