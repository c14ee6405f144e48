package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.cli.line.ExitCode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code spike} as a process without its launcher: input that the JVM cannot decode must be rejected. */
class LocaleCheckTest {

  private static final String NO_LOCALE = " contains non-ASCII characters, which require a UTF-8 locale;"
      + " set LC_ALL=C.UTF-8 or another UTF-8 locale from 'locale -a'.\n";

  private static final String NONE = "UNUSED=";

  @TempDir
  private Path directory = Path.of("");

  @ParameterizedTest
  @CsvSource({"C, p\\303\\244ss, argument 4", "POSIX, \\342\\202\\254, argument 4", "C, \\377, argument 4"})
  void nonAsciiArgumentRequiresUtf8Locale(String locale, String typed, String what) throws Exception {
    assertThat(runAndCapture(Map.of("LC_ALL", locale), typed, NONE)).isEqualTo("Error: " + what + NO_LOCALE);
  }

  @Test
  void invalidUtf8ArgumentIsRejected() throws Exception {
    assertThat(runAndCapture(Map.of("LC_ALL", "C.UTF-8"), "p\\344ss", NONE))
        .isEqualTo("Error: argument 4 is not valid UTF-8.\n");
  }

  @Test
  void errorNamesEnvironmentVariableThatLocaleCannotDecode() throws Exception {
    assertThat(runAndCapture(Map.of("LC_ALL", "C"), "plain", "SPIKE_ADDR=https://sp\\303\\274ke"))
        .isEqualTo("Error: the variable SPIKE_ADDR" + NO_LOCALE);
  }

  /** The command passes the locale check and fails on the invalid address. */
  @Test
  void asciiNeedsNoLocale() throws Exception {
    assertThat(runAndCapture(Map.of(), "plain", "SPIKE_ADDR=ftp://here")).contains("ftp://here").hasLineCount(1);
  }

  /** The value and the variable use octal escapes, because this JVM's locale may not support them either. */
  private String runAndCapture(Map<String, String> environment, String value, String variable) throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    ProcessBuilder shell = new ProcessBuilder(List.of("/bin/sh", "-c",
        "exec env \"$(printf \"$4\")\" \"$0\" -XX:TieredStopAtLevel=1 -cp \"$1\" \"$2\" secret put a \"k=$(printf \"$3\")\"",
        java, System.getProperty("java.class.path"), Spike.class.getName(), value, variable)).redirectErrorStream(true);
    shell.environment().keySet()
        .removeIf(name -> name.startsWith("SPIKE_") && !name.equals("SPIKE_CI_MARK") || name.startsWith("LC_")
            || name.equals("LANG"));
    // If a command gets as far as connecting, it must not find a real Workload API.
    shell.environment().put("SPIFFE_ENDPOINT_SOCKET", "unix://" + directory.resolve("none.sock"));
    shell.environment().putAll(environment);
    Process process = shell.start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isEqualTo(ExitCode.USAGE);
    return output;
  }
}
