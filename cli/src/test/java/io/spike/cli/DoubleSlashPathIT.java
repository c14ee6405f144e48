package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(RealNexus.Shared.class)
class DoubleSlashPathIT {

  @ParameterizedTest
  @ValueSource(strings = {"secret put slashes//put k=1", "secret put slashes//typed k=1 --label a=b",
      "secret copy slashes/source slashes//copy", "secret metadata put slashes//metadata --max-versions 3",
      "secret put tenants/slashes//put k=1"})
  void newPathIsAcceptedWithWarning(String command, RealNexus nexus) {
    assertThat(nexus.run("secret put slashes/source k=1", command).err()).containsOnlyOnce("Vault clients cannot");
  }
}
