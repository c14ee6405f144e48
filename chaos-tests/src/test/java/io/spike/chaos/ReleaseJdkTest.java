package io.spike.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A release bundles only a current JDK. */
@EnabledOnOs(OS.LINUX)
class ReleaseJdkTest {

  @ParameterizedTest
  @CsvSource({"JAVA_VERSION_DATE, 115, 0, ''", "JAVA_VERSION_DATE, 125, 1, over four months ago",
      "OTHER_DATE, 0, 1, has no JAVA_VERSION_DATE"})
  void oldOrUndatedJdkIsRefused(String field, int ageInDays, int status, String message, @TempDir Path jdk)
      throws Exception {
    Files.writeString(jdk.resolve("release"),
        field + "=\"" + LocalDate.now(ZoneOffset.UTC).minusDays(ageInDays) + "\"\n");
    Process check = new ProcessBuilder("../scripts/release/check-jdk.sh", jdk.toString()).redirectErrorStream(true)
        .start();
    assertThat(new String(check.getInputStream().readAllBytes(), UTF_8)).contains(message);
    assertThat(check.waitFor()).isEqualTo(status);
  }
}
