package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.cli.line.CommandException;
import io.spike.cli.line.Parser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VaultHabitsTest {

  private final Shell shell = Shell.connectedTo(Shell.UNREACHABLE);

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
      kv get app/db                       | did you mean 'spike secret get'?
      kv put app/db password=hunter2      | did you mean 'spike secret put'?
      kv metadata get app/db              | did you mean 'spike secret metadata get'?
      kv metadata delete app/db           | did you mean 'spike secret destroy --all'?
      kv                                  | did you mean 'spike secret'?
      help kv get                         | did you mean 'spike secret get'?
      ls app                              | did you mean 'spike secret list'?
      secret ls                           | did you mean 'spike secret list'?
      policy ls                           | did you mean 'spike policy list'?
      secret set app/db password=hunter2  | did you mean 'spike secret put'?
      read app/db                         | did you mean 'spike secret get'?
      policy write shop shop.hcl          | did you mean 'spike policy apply'?
      operator init                       | did you mean 'spike bootstrap'?
      operator raft snapshot save         | did you mean 'spike operator backup save'?
      token lookup                        | did you mean 'spike whoami'?
      namespace list                      | did you mean 'spike tenant list'?
      secrets                             | did you mean 'spike secret'?
      secrets enable kv                   | did you mean 'spike mount put'?
      secret get app/db --field password  | did you mean '--key'?
      secret get app/db -field=password   | did you mean '--key'?
      secret get app/db -format=json      | did you mean '--format'?
      secret get app/db -format json      | did you mean '--format'?
      secret get app/db -version=2        | did you mean '--version'?
      secret put app/db -cas=1 a=hunter2  | did you mean '--cas'?
      secret get -mount=kv db             | spike mount list
      secret get -namespace=shop db       | tenants/NAME/
      secret put app/db @file.env         | --env-file file.env
      secret put app/db password=@bc123   | --literal
      """)
  void habitGetsSuggestion(String command, String suggestion, @TempDir Path directory) throws IOException {
    Files.writeString(directory.resolve("file.env"), "PASSWORD=hunter2\n");
    shell.directory = directory;

    Shell.Result result = shell.run(command);

    assertThat(result.err()).contains(suggestion).doesNotContain("hunter2");
    assertThat(result.exitCode()).isEqualTo(1);
    assertThat(shell.connections).hasValue(0);
  }

  @ParameterizedTest
  @CsvSource({"-fjson,--format,json", "-key,--key,ey", "-out,--output,ut"})
  void attachedValueOfShortFlagStillWorks(String word, String flag, String value) throws CommandException {
    String[] words = {"secret", "get", "app/db", word};
    assertThat(Parser.parse(CommandTree.forArguments(words), words).value(flag, "")).isEqualTo(value);
  }
}
