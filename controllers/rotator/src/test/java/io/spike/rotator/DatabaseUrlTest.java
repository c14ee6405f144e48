package io.spike.rotator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatabaseUrlTest {

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      localhost/shop                              | true
      127.0.0.1:5432,[::1]:5433/shop?a=b,c        | true
      address=(host=127.0.0.1)(port=3306)/        | true
      127.0.0.1,192.0.2.1/shop                    | false
      address=(port=3306)(host=192.0.2.1)/        | false
      [2001:db8::1]/shop                          | false
      127.0.0.1/shop?host=192.0.2.1               | false
      """)
  void cleartextDefaultsToLoopbackOnly(String rest, boolean expected) {
    assertThat(new DatabaseUrl("jdbc:mariadb://" + rest, DatabaseUrl.Cleartext.ON_LOOPBACK).isCleartextAllowed())
        .isEqualTo(expected);
  }

  /** Fails if a driver update changes the default, on which the fallbacks of {@link MySql} depend. */
  @Test
  void urlWithoutSslModeIsNotVerified() throws Exception {
    assertThat(new MySql().isVerified(new DatabaseUrl("jdbc:mariadb://db/", DatabaseUrl.Cleartext.ON_LOOPBACK)))
        .isFalse();
  }
}
