package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Routes;
import io.spike.cli.line.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SopsFileTest {

  private static final String VALUE = "ENC[AES256_GCM,data:p673w+/=,iv:YY0=,tag:UQ0=,type:str]";
  private static final String DOTENV = "PW=%s\nsops_lastmodified=2026-01-02T03:04:05Z\nsops_mac=%s\nsops_version=3.9.0\n"
      .formatted(VALUE, VALUE);
  private static final String JSON = """
      {
      \t"pw": "%s",
      \t"sops": {
      \t\t"mac": "%s",
      \t\t"version": "3.9.0"
      \t}
      }
      """.formatted(VALUE, VALUE);
  private static final String YAML = "pw: %s\nsops:\n    mac: %s\n    version: 3.9.0\n".formatted(VALUE, VALUE);

  @RegisterExtension
  static final FakeNexus nexus = new FakeNexus();

  @ParameterizedTest
  @ValueSource(strings = {"secret put a --env-file -", "secret patch a --env-file -", "secret put a --json -",
      "secret put a --file - --file-format env", "secret put a --file - --file-format properties",
      "secret put a --file - --file-format json", "secret put a --file - --file-format yaml",
      "secret put a -", "apply -f -", "policy apply -f -"})
  void encryptedFileIsRejectedBeforeConnecting(String command) {
    for (String file : List.of(DOTENV, JSON, YAML, JSON.replaceAll("\\s", ""))) {
      for (byte[] saved : List.of(file.getBytes(UTF_8), ("\ufeff" + file.replace("\n", "\r\n")).getBytes(UTF_8))) {
        Shell shell = Shell.connectedTo(Shell.UNREACHABLE);
        shell.input = saved;
        Shell.Result result = shell.run(command);
        assertThat(result.err()).contains("is still encrypted", "sops decrypt");
        assertThat(result.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(shell.connections).hasValue(0);
      }
    }
  }

  @Test
  void encryptedFileCanBeStoredAsValue(@TempDir Path directory) throws IOException {
    nexus.respond(Routes.SECRETS_WRITE, 200, "{'version':1,'lostKeys':[],'neighbours':[]}");
    Shell shell = nexus.shell();
    shell.directory = directory;
    Files.writeString(directory.resolve("f.enc.json"), JSON);
    assertThat(shell.run("secret put a file=@f.enc.json").out()).isEqualTo("OK\n");

    for (String stored : List.of(JSON, YAML, DOTENV)) {
      String escaped = stored.replace("\"", "\\\"").replace("\n", "\\n").replace("\t", "\\t");
      shell.input = ("{\"file\": \"" + escaped + "\", \"sops\": \"3.9\"}").getBytes(UTF_8);
      assertThat(shell.run("secret put b -").out()).isEqualTo("OK\n");
      shell.input = ("FILE='" + stored + "'\n").getBytes(UTF_8);
      assertThat(shell.run("secret put b --env-file -").out()).isEqualTo("OK\n");
    }
  }
}
