package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.cli.line.ExitCode;
import io.spike.identity.SpiffeId;
import io.spike.identity.dev.DevWorkloadApi;
import io.spike.identity.dev.Registrations;
import io.spike.testkit.Prerequisites;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code spike} as a process on a pseudo-terminal. */
class TerminalTest {

  private static final SpiffeId RESTORER = SpiffeId.parse("spiffe://spike.ist/spike/pilot/role/restore");
  private static final SpiffeId SUPERUSER = SpiffeId.parse("spiffe://spike.ist/spike/pilot/role/superuser");
  private static final String CTRL_C = "\u0003";
  private static final String CTRL_D = "\u0004";

  /**
   * Arguments: prompts, the texts to type at them (both separated by |), the command. Prints the terminal output and exits as the command did.
   */
  private static final String TYPIST = """
      import os, pty, signal, sys
      signal.alarm(60)  # do not wait forever for the prompt
      prompts, texts, command = sys.argv[1].encode().split(b"|"), sys.argv[2].encode().split(b"|"), sys.argv[3:]
      pid, terminal = pty.fork()
      if pid == 0:
          signal.signal(signal.SIGINT, signal.SIG_DFL)  # a background job ignores it
          os.execvp(command[0], command)
      shown, typed = b"", 0
      while True:
          try:
              shown += os.read(terminal, 4096)
          except OSError:  # the command has closed the terminal
              break
          if typed < len(prompts) and prompts[typed] in shown:
              os.write(terminal, texts[typed])
              typed += 1
      sys.stdout.buffer.write(shown)
      sys.stdout.flush()
      sys.exit(os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]))
      """;

  @RegisterExtension
  static final FakeNexus nexus = new FakeNexus();
  @TempDir
  private Path directory = Path.of("");
  private URI address = nexus.address();

  @Test
  @Tag("slow")
  void recoveryShardIsReadWithoutEcho() throws Exception {
    nexus.respond("/v1/operator/restore", 200, "{'collected':1,'remaining':1,'restored':false}");
    String shown = runOnTerminal(RESTORER, "Enter recovery shard: ", "spike:2:" + "ab".repeat(32) + "\n", ExitCode.OK,
        "operator", "restore");

    assertThat(shown).contains("Enter recovery shard: ", "Shards collected:  1").doesNotContain("spike:2", "abab");
    String numbers = String.join(",", Collections.nCopies(32, "171"));
    assertThat(nexus.requests).containsExactly("/v1/operator/restore {'id':2,'shard':[" + numbers + "]}");
  }

  @Test
  @Tag("slow")
  void leakedFileIsReadWithoutEcho() throws Exception {
    nexus.respond("/v1/audit/incidents?action=value", 200, "{'matches':[]}");

    String shown = runOnTerminal(SUPERUSER, "Ctrl-D: ", "A=abab\nB=cdcd\n" + CTRL_D, ExitCode.NOT_FOUND, "incident",
        "open", "--value", "-");

    assertThat(shown).doesNotContain("abab", "cdcd");
    assertThat(nexus.requests).containsExactly("/v1/audit/incidents?action=value {'value':'QT1hYmFiCkI9Y2RjZAo='}");
  }

  @Test
  @Tag("slow")
  void valueIsReadWithoutEchoOrExtraNewline() throws Exception {
    nexus.respond("/v1/secrets/write", 200, "{'version':1,'lostKeys':[],'missingKeys':[],'neighbours':[]}");
    for (String text : List.of("p\u00e4ss w\u00f6rt\n\n", "two\nlines\n")) {
      String shown = runOnTerminal(SUPERUSER, "Value of 'k'", text + CTRL_D, ExitCode.OK, "secret", "put", "a/b",
          "k=-");
      assertThat(shown).contains("OK").doesNotContain("w\u00f6rt", "lines");
    }
    assertThat(nexus.requests).as("each write follows a check for managed keys").hasSize(4);
    assertThat(nexus.requests.get(1)).contains("'k':'p\u00e4ss w\u00f6rt'");
    assertThat(nexus.requests.getLast()).contains("'k':'two\\nlines\\n'");
  }

  @Test
  @Tag("slow")
  void cipherKeyIsReadWithoutEcho() throws Exception {
    nexus.respond("/v1/keys/cipher/import", 200, "{'imported':true}");
    String shown = runOnTerminal(SUPERUSER, "Key or shards", "ab".repeat(32) + "\n" + CTRL_D, ExitCode.OK, "operator",
        "import-cipher-key");
    assertThat(shown).contains("The key is imported.").doesNotContain("abab");
  }

  @Test
  @Tag("slow")
  void replacementIsReadWithoutEcho() throws Exception {
    try (RealNexus real = new RealNexus(directory)) {
      address = real.address();
      real.run("secret put tenants/shop/api token=Zq8vK2mXw4Lp9RtY");
      real.expose("leaver", "tenants/shop/api");
      real.run("incident open spiffe://spike.ist/leaver");

      assertThat(runOnTerminal(SUPERUSER, "(y/N)|New value of token", "y\n|Hn3cB7sDe6Gj5UaF\n" + CTRL_D, ExitCode.OK,
          "incident", "replace", "1", "token")).doesNotContain("Hn3c", "Zq8v");
      assertThat(real.run("secret get tenants/shop/api token --raw").out()).isEqualTo("Hn3cB7sDe6Gj5UaF");
    }
  }

  @Test
  @Tag("slow")
  void interruptedMoveCanBeUndone() throws Exception {
    try (RealNexus real = new RealNexus(directory)) {
      address = real.address();
      for (int i = 100; i < 300; i++) {
        real.run("secret put old/" + i + " k=" + i);
      }
      String before = real.run("secret list").out();

      String shown = runOnTerminal(SUPERUSER, "moved old/101", CTRL_C, 130, "secret", "move", "-r", "old/", "new/",
          "--yes");

      assertThat(shown).contains("interrupted; some of the changes may have been made");
      assertThat(real.run("secret list").out()).contains("new/100", "old/299");
      real.run(shown.replaceFirst("(?s).*run: spike (secret rollback [^\\r\\n]*).*", "$1") + " --yes");
      assertThat(real.run("secret list").out()).isEqualTo(before);
    }
  }

  @Test
  void lineTruncatedByTerminalIsRejected() throws Exception {
    assertThat(
        runOnTerminal(SUPERUSER, "Value of 'k'", "x".repeat(5000) + "\n" + CTRL_D, ExitCode.USAGE, "secret", "put",
            "a/b", "k=-"))
        .contains("the terminal truncates lines at 4095 bytes; read the input from a file or a pipe")
        .doesNotContain("xx");
    assertThat(nexus.requests).isEmpty();
  }

  /** Returns the terminal output. */
  private String runOnTerminal(SpiffeId who, String prompt, String text, int exitCode, String... words)
      throws Exception {
    List<String> command = new ArrayList<>(List.of("python3", "-c", TYPIST, prompt, text,
        Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
        "--enable-native-access=ALL-UNNAMED", "-cp", System.getProperty("java.class.path"), Spike.class.getName()));
    command.addAll(List.of(words));
    ProcessBuilder python = new ProcessBuilder(command).redirectErrorStream(true);
    try (DevWorkloadApi workloadApi = DevWorkloadApi.start(FakeNexus.AUTHORITY, true)) {
      String socket = workloadApi.listen(directory.resolve("w.sock"), Registrations.everyone(who)).endpoint();
      // The launcher sets this too.
      python.environment().put("LC_ALL", "C.UTF-8");
      python.environment().put("SPIFFE_ENDPOINT_SOCKET", socket);
      python.environment().put("SPIKE_ADDR", address.toString());
      Process process = Prerequisites.start(python);
      String shown = new String(process.getInputStream().readAllBytes(), UTF_8);
      assertThat(process.waitFor()).as(shown).isEqualTo(exitCode);
      return shown;
    }
  }
}
