package io.spike.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeeperNamesTest {

  @ParameterizedTest
  @CsvSource({"spike-keeper-0.spike-keeper.svc, spike-keeper-1.spike-keeper.svc, spike-keeper-0, spike-keeper-1",
      "keeper.east.test, keeper.west.test, keeper.east.test, keeper.west.test",
      "10.0.0.1, 11.0.0.1, keeper-1, keeper-2",
      "[::1], [::2], keeper-1, keeper-2", "host:1, host:2, keeper-1, keeper-2"})
  void namesComeFromDistinctHostNames(String first, String second, String firstName, String secondName) {
    assertThat(KeeperNames.of(List.of(URI.create("https://" + first), URI.create("https://" + second))))
        .containsExactly(firstName, secondName);
  }
}
