package io.spike.rotator;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.LoginResult;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoginTest {

  @ParameterizedTest
  @CsvSource({"true, reworded", "false, through testUrl: the output of a program"})
  void routeOfRejectionDoesNotDependOnText(boolean atTestUrl, String error) {
    assertThat(Login.wasRejectedOnlyAtTestUrl(new Login(Login.Outcome.REJECTED, error, atTestUrl).toResult(1)))
        .isEqualTo(atTestUrl);
  }

  @ParameterizedTest
  @CsvSource({"true, through testUrl: wrong password", "false, wrong password"})
  void releasedResultIsClassifiedByText(boolean atTestUrl, String error) {
    assertThat(Login.wasRejectedOnlyAtTestUrl(new LoginResult(LoginResult.Outcome.REJECTED, 1, error)))
        .isEqualTo(atTestUrl);
  }
}
