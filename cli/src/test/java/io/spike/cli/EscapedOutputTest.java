package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.text.Printable;
import io.spike.api.text.ShellWord;
import io.spike.cli.Shell.Result;
import io.spike.cli.line.ExitCode;
import io.spike.cli.output.Renderer;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Untrusted text cannot control a terminal, forge a line or become shell code, and data formats stay exact. */
class EscapedOutputTest {

  private static final String HOSTILE = "y\033[2K\nFORGED" + Character.toString(0x202e) + Character.toString(0x9b);
  private static final String ESCAPED = "y\\u001b[2K\\nFORGED\\u202e\\u009b";

  @RegisterExtension
  static final FakeNexus nexus = new FakeNexus();

  private static Object parsed(String yaml) {
    return new Load(LoadSettings.builder().build()).loadFromString(yaml);
  }

  @Test
  void auditRecordsAreEscapedExceptInJsonAndYaml() throws Exception {
    nexus.respond("/v1/audit/query", 200, "{'records':[{'position':'1.9','time':'2026-01-02T03:04:05Z',"
        + "'last':'2026-01-02T03:04:06Z','count':1,'tenant':'','actor':'spiffe://a/b','operation':'secret list',"
        + "'path':'" + ESCAPED + "','version':0,'policy':'','outcome':'','node':'n','request':'r','address':''}],"
        + "'next':''}");
    Shell shell = nexus.shell();
    assertThat(shell.run("audit query").out()).hasLineCount(2).contains(ESCAPED);
    assertThat(shell.run("audit query --csv").out()).hasLineCount(2).contains(ESCAPED).endsWith("\r\n");
    assertThat(parsed(shell.run("audit query -f json").out()).toString()).contains(HOSTILE);
    assertThat(parsed(shell.run("audit query -f yaml").out()).toString()).contains(HOSTILE);
  }

  @Test
  void secretKeysAreEscapedButValuesAreNot() throws Exception {
    nexus.storeSecrets();
    Shell shell = nexus.shell();
    shell.run("secret", "put", "a", "k" + Character.toString(0x202e) + "=" + HOSTILE);
    assertThat(shell.run("secret get a").out()).isEqualTo("k\\u202e: " + HOSTILE + "\n");
  }

  @Test
  void errorIsOneEscapedLine() {
    assertThat(Shell.real().run("status", HOSTILE).err())
        .isEqualTo("Error: unexpected argument '" + ESCAPED + "' for 'spike status'.\n");
  }

  @Test
  void yamlRoundTripsThroughOutputEscaping() {
    int[] alphabet = {0, 9, 10, 13, 27, ' ', '"', '\'', '\\', 'a', 0x7f, 0x85, 0xad, 0xe4, 0x200d, 0x202e, 0x2028,
        0xfeff,
        0xffff, 0x1f511, 0xe0041};
    Random random = new Random(34);
    for (int i = 0; i < 2000; i++) {
      String text = new String(random.ints(3, 0, alphabet.length).map(at -> alphabet[at]).toArray(), 0, 3);
      assertThat(parsed(Printable.lines(Renderer.yaml(text)))).isEqualTo(text);
    }
  }

  @Test
  void zeroWidthJoinersAreNotEscaped() {
    String text = "Grüße \\d " + new String(new int[]{0x645, 0x200c, 0x1f469, 0x200d, 0x1f4bb}, 0, 5);
    assertThat(Printable.line(text)).isEqualTo(text);
  }

  @Test
  void quotedWordRoundTripsThroughShell() throws Exception {
    for (String word : new String[]{"", "a; echo hi", "it's", "$(id) `id` $HOME", "*", "~", "a\nb", "#", "plain/1.2"}) {
      Process shell = new ProcessBuilder("sh", "-c", "printf '[%s]' " + ShellWord.of(word)).start();
      assertThat(new String(shell.getInputStream().readAllBytes(), UTF_8)).isEqualTo("[" + word + "]");
    }
  }

  @Test
  void spireEntriesNeverContainShellCode() {
    for (String flag : new String[]{"--namespace", "--parent"}) {
      Result result = Shell.real().run("tenant", "spire-entries", "acme", flag, "a; echo hi");
      assertThat(result.exitCode()).isEqualTo(ExitCode.USAGE);
      assertThat(result.out()).isEmpty();
      assertThat(result.err()).startsWith("Error: " + flag);
    }
  }

  @Test
  void suggestedCommandQuotesRequestId() throws Exception {
    nexus.respond("/v1/secrets/write", 401, "{'err':'access_unauthorized'}");
    assertThat(nexus.shell().run("secret", "put", "a", "k=v", "--request-id", "a; id").err())
        .contains("spike why 'a; id'");
  }
}
