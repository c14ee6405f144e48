package io.spike.nexus.issuer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AddressRangeTest {

  @ParameterizedTest
  @CsvSource({"10.0.0.0/8,10.255.0.1,true", "10.0.0.0/8,11.0.0.1,false", "10.0.0.0/8,10.0.0.0/7,false",
      "10.1.2.3,10.1.2.3,true", "0.0.0.0/0,[::1],false", "::1,[0:0:0:0:0:0:0:1],true",
      "fe80::/10,[fe80:0:0:0:0:0:0:1%2],true", "2001:db8::/32,[2001:db9::1],false", "10.0.0.0/8,unknown,false"})
  void rangeContainsOnlyItsAddresses(String range, String address, boolean isAllowed) {
    assertThat(AddressRange.isAllowed(List.of(range), address)).isEqualTo(isAllowed);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "localhost", "10.1/8", "010.0.0.1", "10.0.0.256", "10.0.0.0/33", "::/129", "10.0.0.0/"})
  void malformedRangeIsRejected(String text) {
    assertThat(AddressRange.parse(text)).isEmpty();
  }
}
