package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.cli.line.ExitCode;
import java.util.List;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A time means the same in a flag and in a file. */
@ExtendWith(RealNexus.Shared.class)
class TimeInputIT {

  @ParameterizedTest
  @ValueSource(strings = {"2036-01-15", "2036-01-15T01:00:00+0100", "2036-01-15 01:00:00+01", "2036-01-15 00:00:00 UTC",
      "2036-01-14 18:30:00 -0530", "2036-01-15t00:00z", "2036-01-15T00:00:00,000000000+00:00",
      "2036-01-15 01:00:00 +0100 CET"})
  void flagAndFileStoreSameInstant(String text, RealNexus nexus) {
    String folder = "times/" + Integer.toHexString(text.hashCode());
    Shell shell = nexus.shell();
    shell.input = "folder: %s\nsecrets:\n  file:\n    value: v\n    expirationDate: %s\n".formatted(folder, text)
        .getBytes(UTF_8);

    assertThat(List.of(shell.run("apply -f -"),
        shell.run("secret", "put", folder + "/flag", "k=v", "--expiration-date", text)))
        .allMatch(result -> result.exitCode() == 0);

    assertThat(List.of("/file", "/flag"))
        .allSatisfy(name -> assertThat(nexus.admin.readMetadata(folder + name).secret().attributes().expirationDate())
            .isEqualTo("2036-01-15T00:00:00Z"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"2026-02-30", "2026-01-01T25:00:00Z", "2026-01-01T00:00:00+2500", "01/02/2026"})
  void impossibleOrAmbiguousTimeIsUsageError(String text, RealNexus nexus) {
    Shell.Result result = nexus.shell().run("audit query --since " + text);

    assertThat(result.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(result.err()).contains("--since", text, "2026-01-02T03:04:05Z");
  }
}
