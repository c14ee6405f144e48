package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.SecretUse;
import io.spike.api.SecretUsesRequest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The warnings of commands that hide or restore values which an identity without access knows. */
@ExtendWith(RealNexus.Shared.class)
class ExposureWarningsIT {

  private static final String EXPOSED = "are exposed to 1 identity without access";

  @ParameterizedTest
  @CsvSource({"plain, delete %s/db", "all, delete %s/db --all", "number, delete %s/db -v 2",
      "folder, delete -r %s --yes",
      "preview, delete -r %s --dry-run", "destroy, destroy %s/db --all"})
  void deletingExposedValuesWarns(String name, String command, RealNexus nexus) {
    String folder = "tenants/warned/" + name;
    String put = "secret put " + folder + "/db --generate k";
    nexus.run(put, put, "secret put " + folder + "/unread --generate k");
    nexus.expose(name, folder + "/db");

    assertThat(nexus.run("secret " + command.formatted(folder)).err()).containsOnlyOnce(EXPOSED)
        .contains("until you revoke");
  }

  @Test
  void deletingFolderWithCopyOfExposedValueWarns(RealNexus nexus) {
    nexus.run("secret put tenants/warned/original --generate k",
        "secret copy tenants/warned/original tenants/warned/copies/a/db",
        "secret put tenants/warned/copies/ab/db --generate k");
    nexus.expose("copies", "tenants/warned/original");

    assertThat(nexus.run("secret delete -r tenants/warned/copies --yes").err()).containsOnlyOnce(EXPOSED);
  }

  @Test
  void deletingFolderWarnsOfValueInTextThatWasReadInEarlierVersion(RealNexus nexus) {
    nexus.run("secret put tenants/warned/source k=f3A9kQ27xLm0pZu8",
        "secret put tenants/warned/texts/a url=postgres://app:f3A9kQ27xLm0pZu8@db/shop",
        "secret put tenants/warned/texts/b --generate k");
    nexus.expose("texts", "tenants/warned/source");
    nexus.run("secret put tenants/warned/source --generate k");

    assertThat(nexus.run("secret delete -r tenants/warned/texts --yes").err()).containsOnlyOnce(EXPOSED)
        .contains("the values of tenants/warned/texts/a");
  }

  @Test
  void deletingFolderWarnsOfPasswordThatWasReadAsSetting(RealNexus nexus) {
    nexus.run("secret put tenants/warned/login user=marigold", "secret put tenants/warned/weak/a password=marigold",
        "secret put tenants/warned/weak/b --generate k");
    nexus.expose("weak", "tenants/warned/login");

    assertThat(nexus.run("secret delete -r tenants/warned/weak --yes").err()).containsOnlyOnce(EXPOSED);
  }

  @Test
  void restoringExposedValuesWarns(RealNexus nexus) {
    String path = "tenants/warned/restored";
    nexus.run("secret put " + path + " --generate k");
    nexus.expose("restored", path);
    nexus.run("secret put " + path + " --generate k");

    assertThat(nexus.run("secret rollback " + path + " -v 1").err()).contains("the restored values " + EXPOSED)
        .doesNotContain("the deleted values");
    assertThat(nexus.run("secret delete " + path + " -v 1").err()).doesNotContain("exposed");
    assertThat(nexus.run("secret delete " + path + " --all", "secret undelete " + path).err()).contains(EXPOSED);
  }

  /** The console sends this request before an undelete. */
  @Test
  void versionOfDeletedSecretCanBeCheckedAsCurrent(RealNexus nexus) {
    String path = "tenants/warned/deleted";
    nexus.run("secret put " + path + " --generate k");
    nexus.expose("deleted", path);
    nexus.run("secret delete " + path);

    assertThat(nexus.admin.audit().uses(new SecretUsesRequest(path, "", null, null, "", List.of(), "", true, false, 1)))
        .extracting(SecretUse::state).containsOnly(SecretUse.State.CURRENT);
  }
}
