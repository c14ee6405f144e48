package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Routes;
import io.spike.cli.Shell.Result;
import io.spike.cli.line.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The files of {@code secret put}. In the tables, {@code ^} is a line break and {@code SECRET} starts a manifest. */
class InputFilesTest {

  @RegisterExtension
  static final FakeNexus nexus = new FakeNexus();
  private final Shell shell = nexus.shell();
  @TempDir
  private Path directory = Path.of("");

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '§', textBlock = """
      .env.local   | k='a b' # c                          | {'k':'a b'}              |
      a.properties | k=YQ\\=\\=^j : a \\^  b=${C:d}       | {'j':'a b=${C:d}','k':'YQ=='} |
      a.properties | k=1^k=2                              | {'k':'2'}                | overrides the value of 'k'
      a.properties | k='a'                                | {'k':''a''}              | are part of it
      a.json       | {"k": {"n": 1.10}}                   | {'k':{'n':1.10}}         |
      a.YML        | k: 'it''s'^n: ~^d: {p: 0123}         | {'k':'it's','n':null,'d':{'p':'0123'}} |
      a.yaml       | apiVersion: v1^kind: Config          | {'apiVersion':'v1','kind':'Config'} |
      a.yaml       | SECRET^data: {k: YQ==, j: Yg==}^stringData: {j: c} | {'j':'c','k':'a'} | stringData overrides
      a.json       | {"kind": "Secret", "data": {"k": "YQ=="}} | {'k':'a'}           |
      """)
  void fileIsReadByItsOwnRules(String name, String content, String stored, String notice) throws IOException {
    nexus.respond(Routes.SECRETS_JSON_WRITE, 200, "{'version':1,'lostKeys':[],'neighbours':[]}");

    Result result = run("secret put a --file " + name, content);

    assertThat(result.out()).as(result.err()).isEqualTo("OK\n");
    assertThat(nexus.requests).singleElement().asString().contains(stored);
    assertThat(result.err()).matches(notice == null ? "" : ".*" + notice + ".*\n");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '§', textBlock = """
      --env-file a.properties | k=canary                            | --file-format properties
      --env-file a.yml        | k=canary                            | --file-format yaml
      --file a.txt            | k=canary                            | add --file-format
      --file a.properties     | export K=canary                     | is not a .properties file
      --file a.properties     | k=canary^#---^k=b                   | line 2: a second document
      --file a.properties     | j=1^k=canary\\user                  | four hexadecimal digits, after the key 'j'
      --file a.properties     | k=canary\\ud800                     | half of a character
      --file a.json           | k: canary                           | expected a JSON object
      --file a.json           | {"k": "canary",}                    | Check its quotes and commas
      --file a.yaml           | k=canary                            | expected a YAML mapping
      --file a.yaml           | k: "canary\\L"                      | the escapes \\L and \\P
      --file a.yaml           | # canary                            | expected a YAML mapping
      --file a.yaml           | d:^  k: canary^  k: b               | 'k' appears more than once
      --file a.yaml           | ```yaml^k: canary^```               | line 1: invalid YAML at column 1; remove the Markdown
      --file a.yaml           | a: b^k:\u00a0canary^c: d            | line 2: replace the no-break space
      --file a.yaml           | d:^  k:\u00a0canary                 | line 2: replace the no-break space
      --file a.yaml           | d: a^\u00a0\u00a0k: canary          | line 2: replace the no-break space
      --file a.yaml           | SECRET^data: {k: canary}            | 'k' in data is not base64
      --file a.yaml           | SECRET^data: {k: /w==}              | 'k' in data is not UTF-8
      --file a.yaml           | SECRET^stringData: {k: 1}           | is not a string
      --file a.yaml           | SECRET^stringdata: {k: canary}      | 'stringdata' is not a field
      --file a.yaml           | SECRET                              | has no keys
      --file a.yaml           | SECRET^---^SECRET                   | a second YAML document
      --file a.yaml           | apiVersion: v1^kind: List^items: [] | one Secret at a time
      --file a.yaml           | apiVersion: v1^kind: SealedSecret^metadata: {} | not a Secret
      --json a.json           | {"kind": "Secret", "data": {"k": "canary"}} | is a Kubernetes manifest
      --json a.json           | {"request_id": "", "lease_duration": 0, "data": {"k": "canary"}} | -field=data
      """)
  void invalidFileIsRejectedWithoutItsValues(String arguments, String content, String cause) throws IOException {
    Result result = run("secret put a " + arguments, content);

    assertThat(result.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(result.err()).contains(cause).doesNotContain("canary");
    assertThat(shell.connections).hasValue(0);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      SECRET^data: {k: YQ==}              | spike secret put PATH --file
      folder: a^secrets:\u00a0^  db: {}   | no-break space
      folder: a^secrets: {}^```           | code fence
      """)
  void applyNamesCauseOfRejection(String content, String cause) throws IOException {
    assertThat(run("apply -f a.yaml", content).err()).contains(cause);
  }

  /** The command's last word is the file. */
  private Result run(String command, String content) throws IOException {
    shell.directory = directory;
    Files.writeString(directory.resolve(command.substring(command.lastIndexOf(' ') + 1)),
        content.replace("SECRET", "apiVersion: v1^kind: Secret^metadata: {name: db}").replace('^', '\n') + "\n", UTF_8);
    return shell.run(command);
  }
}
