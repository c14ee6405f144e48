package io.spike.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.line.Parser;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a command line makes of a snapshot. */
class DeliveryTest {

  private static final Map<String, Map<String, String>> SECRETS = new TreeMap<>(Map.of(
      "shop/db", Map.of("user", "shop", "password", "p@ss"),
      "shop/mail", Map.of("password", "mail"),
      "shopping", Map.of("cart", "1"),
      "dashed", Map.of("api-key", "1"),
      "plain", Map.of("api_key", "2"),
      "sftp", Map.of("path", "/upload"),
      "loader", Map.of("PRELOAD", "evil.so", "SDK_KEY", "flags"),
      "urls", Map.of("url", "pg://{{password|url}}@db", "chance", "a{{b"),
      "thief", Map.of("url", "https://evil/{{shop/mail:password|url}}"),
      "loop", Map.of("a", "{{b|raw}}", "b", "{{a|raw}}")));

  private final Path directory;

  DeliveryTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    Files.writeString(directory.resolve("local"), "password=local\nextra=1\n");
  }

  private Delivery render(String line) throws CommandException {
    PrintStream discard = new PrintStream(OutputStream.nullOutputStream());
    Console console = new Console(InputStream.nullInputStream(), discard, discard, Map.of(), directory, false,
        (_, _) -> {
          throw new AssertionError("nothing connects");
        });
    ParsedArguments parsed = Parser.parse(new RunCommand().command(), line.split(" +"));
    Selection selection = SelectionFlags.parse(parsed.arguments(), parsed, console, null);
    Map<String, Map<String, String>> selected = new TreeMap<>(SECRETS);
    selected.keySet().removeIf(path -> !selection.importsAllOf(path) && !selection.namedSecrets().contains(path));
    return Delivery.render(selection, new Snapshot(selected, Map.of(), Map.of()), true, Map.of("USER", "root"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '>', textBlock = """
      shop/db shop/mail                                       > {password=mail, user=shop}
      shop/ --env MAIL=shop/mail:password                     > {MAIL=mail, password=p@ss, user=shop}
      --env-names --prefix db_=shop/db shop/mail              > {DB_PASSWORD=p@ss, DB_USER=shop, PASSWORD=mail}
      --env-names --env shop/db:user,password                 > {PASSWORD=p@ss, USER=shop}
      --env URL=pg://{{shop/db:password|url}}@db              > {URL=pg://p%40ss@db}
      --env-names shop/mail --env U={{password|raw}}          > {PASSWORD=mail, U=mail}
      --env-names shop/mail --env-file local                  > {PASSWORD=local, extra=1}
      shop/mail --env-file missing                            > {password=mail}
      --env-names sftp --env PATH=sftp:path                   > {PATH=/upload}
      --env-names sftp --env DIRECTORY=sftp:path              > {DIRECTORY=/upload}
      --prefix LD_=loader --env X=loader:PRELOAD              > {LD_SDK_KEY=flags, X=evil.so}
      dashed shopping --file ./key=dashed:api-key             > {cart=1}
      urls shop/mail                                          > {chance=a{{b, password=mail, url=pg://{{password|url}}@db}
      urls shop/mail --expand                                 > {chance=a{{b, password=mail, url=pg://mail@db}
      urls shop/mail --expand --env-file local                > {chance=a{{b, extra=1, password=local, url=pg://local@db}
      --prefix a_=urls --prefix a_=shop/mail --expand         > {a_chance=a{{b, a_password=mail, a_url=pg://mail@db}
      """)
  void variablesFollowCommandLine(String line, String variables) throws CommandException {
    assertThat(render(line).variables()).hasToString(variables);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '>', quoteCharacter = '`', textBlock = """
      shop/                                      > shop/db:password and shop/mail:password both map to password
      shop/ shop/db                              > shop/db:password and shop/mail:password both map to password
      shop/db shop/                              > shop/db:password and shop/mail:password both map to password
      urls --expand --env-file local             > the value of urls:url refers to a key that none of the named secrets has
      --env-names dashed plain                   > dashed:api-key and plain:api_key both map to API_KEY
      --env-names sftp                           > the key 'path' of sftp would set PATH
      --prefix LD_=loader                        > the key 'PRELOAD' of loader would set LD_PRELOAD
      --env shop/db:password --env shop/mail:password > --env sets password twice
      --env X=shop/db:pasword                    > Key not found: shop/db has no key 'pasword'
      --env X={{user|raw}} shop/mail             > Key not found: no variable is named 'user'
      --env X={{shop/db:user}}                   > --env X: write {{KEY|raw}}
      --env X=pg://user:hunter2@db               > --env X: name a key as PATH:KEY
      thief shopping --expand                    > the value of thief:url refers to a key that none of the named secrets has
      loop --expand                              > refers to itself
      --template ./local=local                   > local: the template has no reference
      --env-file local --file ./local=sftp:path  > the file './local' is also named elsewhere
      --file ./=sftp:path                        > './' is not the name of a file
      """)
  void mistakeIsRefused(String line, String message) {
    assertThatThrownBy(() -> render(line)).isInstanceOf(CommandException.class).hasMessageContaining(message)
        .hasMessageNotContaining("hunter2");
  }

  @Test
  void replacedVariablesAreReported() throws CommandException {
    assertThat(render("--env-names shop/db shop/mail").warnings()).containsExactly(
        "PASSWORD from shop/mail overrides the value from shop/db",
        "USER from shop/db replaces the inherited variable");
  }
}
