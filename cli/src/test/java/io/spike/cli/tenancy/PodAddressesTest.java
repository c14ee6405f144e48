package io.spike.cli.tenancy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodAddressesTest {

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      0.0.0.0/0           | 192.0.2.1/32              | true
      0.0.0.0/0           | 10.1.0.0/24               | true
      0.0.0.0/0           | 10.2.0.0/24               | true
      0.0.0.0/0           | 10.2.0.0/24 10.1.0.255/32 | false
      0.0.0.0/0           | 10.0.0.0/8                | false
      0.0.0.0/1           | ''                        | true
      128.0.0.0/1         | ''                        | false
      10.1.0.0/25         | ''                        | false
      10.2.0.9/24         | ''                        | true
      ::ffff:10.2.0.0/120 | ''                        | true
      ::/0                | fe80::/10                 | true
      ::/0                | fd00::/8                  | false
      """)
  void cidrCoveringOtherTenantPodIsDetectedUnlessPodIsExcluded(String cidr, String except, boolean included) {
    PodAddresses pods = new PodAddresses();
    pods.add("10.1.0.1", "acme");
    pods.add("10.1.0.255", "globex");
    pods.add("10.2.0.0", "globex");
    pods.add("fd00::1", "globex");

    assertThat(pods.includesAnotherTenant(cidr, except.isEmpty() ? List.of() : List.of(except.split(" ", -1)), "acme"))
        .isEqualTo(included);
  }
}
