package io.spike.cli.tree;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.SecretAttributes;
import io.spike.api.SecretType;
import io.spike.api.secret.PendingPaths;
import io.spike.api.wire.JsonText;
import io.spike.api.wire.RawJson;
import io.spike.cli.line.CommandException;
import io.spike.cli.output.Format;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The files of {@code spike export} and {@code spike apply} keep every value, in JSON and YAML. */
class SecretFileTest {

  private static final String FOLDER = "tenants/acme/clusters/prod/global_secrets/";
  private static final List<String> NAME_PIECES = List.of("no", "1.10", "0x1F", "~", "null", "<<", "-", "---", "...",
      " ", ": ", " #", "'", "\"", "\\", "*", "&", "!", "|", ">", "%", "{", "[", ",", "?", "a", "ü", "🔑", "\u2028",
      "\ufeff", "\u00a0", "2026-01-01", "e");
  private static final List<String> CONTROL_PIECES = List.of("\n", "\n", "\n\n", "\n  ", "\r\n", "\t", "\0", "\u0085");
  private static final List<String> LITERALS = List.of("1.10", "1234567890123456789012", "1e400", "-0", "0.5", "5432",
      "null", "true", "[]", "{}", "[[1,\"a\\nb\"],{\"a\":[null]}]", "{\"a\":1,\"a\":2}", "\"\\ud800\"",
      "{\"mac\":\"ENC[AES256_GCM,x\"}", "\"sops:\\n  mac: ENC[AES256_GCM,x\\n\"", "{\"" + "k".repeat(2000) + "\":1}");

  private static SecretTree.Secret secret(String path, SecretAttributes attributes, String json) {
    return new SecretTree.Secret(path, attributes, true, RawJson.of(json.getBytes(UTF_8)), null, null);
  }

  private static SecretTree read(byte[] file) throws CommandException {
    return SecretFile.read("file", new String(file, UTF_8));
  }

  private static String text(Random random, boolean withControls) {
    return random.ints(random.nextInt(5))
        .mapToObj(_ -> withControls && random.nextInt(3) == 0 ? CONTROL_PIECES : NAME_PIECES)
        .map(pieces -> pieces.get(random.nextInt(pieces.size()))).collect(Collectors.joining());
  }

  private static String quotedText(Random random) {
    return new String(JsonText.string(text(random, true)), UTF_8);
  }

  private static void assertSameSecret(SecretTree file, SecretTree.Secret expected, byte[] content) {
    assertThat(file.secrets()).singleElement().as(new String(content, UTF_8)).matches(
        actual -> actual.path().equals(expected.path()) && actual.attributes().equals(expected.attributes())
            && actual.data().isEquivalent(expected.data()));
  }

  @ParameterizedTest
  @EnumSource(names = {"JSON", "YAML"})
  void randomSecretsSurviveWriteAndRead(Format format) throws CommandException {
    Random random = new Random(53);
    for (int i = 0; i < 500; i++) {
      String value = i % 4 == 0 ? LITERALS.get(i / 4 % LITERALS.size()) : quotedText(random);
      String json = "{" + (i % 3 == 0 ? "\"value\"" : quotedText(random)) + ":" + value + "}";
      SecretAttributes attributes = new SecretAttributes(SecretType.RAW, "", Map.of("no", "1.10"),
          Map.of("note", text(random, true)), null, Instant.EPOCH.plusSeconds(i));
      SecretTree.Secret odd = secret(FOLDER + text(random, false) + (i % 5 == 0 ? "/../" : ""), attributes, json);
      byte[] file = TreeWriter.writeFolder(FOLDER, List.of(odd), false, format);
      assertSameSecret(read(file), odd, file);
      if (format == Format.YAML) {
        SecretTree.Secret located = secret(FOLDER + "a", attributes, json);
        file = TreeWriter.writeHierarchy(List.of(located), false, false, format);
        assertSameSecret(read(file), located, file);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.10", "1.0", "1e3", "0.00001", "1234567890123456789", "{\"<<\":{}}", "[\"\\na\"]",
      "\"\\ta\\nb\"", "\"\\u2028\""})
  void valueThatSopsWouldAlterIsWrittenAsJsonText(String value) {
    List<SecretTree.Secret> secrets = List.of(secret("a", SecretAttributes.NONE, "{\"k\":" + value + "}"));
    assertThat(TreeWriter.writeFolder("", secrets, false, Format.JSON)).asString(UTF_8).contains("\"valueJson\"");
  }

  @Test
  void folderFileHasOnlyFieldsThatAreSet() {
    List<SecretTree.Secret> secrets = List.of(secret("app/limits", SecretAttributes.NONE, "{\"ratio\":1.10}"),
        secret("app/db/creds", SecretAttributes.NONE, "{\"user\":\"no\",\"port\":5432,\"ca\":\"a\\nb\\n\"}"),
        secret("app/key", new SecretAttributes(SecretType.WORKLOAD, "spiffe://a/b", Map.of("app", "shop"), Map.of(),
            null, null), "{\"value\":\"k3y\"}"));
    assertThat(TreeWriter.writeFolder("app/", secrets, false, Format.YAML)).asString(UTF_8).isEqualTo("""
        folder: app/
        secrets:
          db/creds:
            value:
              user: "no"
              port: 5432
              ca: |
                a
                b
          key:
            type: workload
            value: k3y
            metadata:
              labels:
                app: shop
            spiffeId: spiffe://a/b
          limits:
            valueJson: '{"ratio":1.10}'
        """);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      no                   | "no"
      1.10                 | 1.10
      12345678901234567890 | 12345678901234567890
      0123                 | "0123"
      0x1F                 | "0x1F"
      123e4567             | "123e4567"
      2026-01-02           | "2026-01-02"
      True                 | true
      ~                    | null
      !!merge <<           | "<<"
      !!str 5              | "5"
      !!int "5"            | 5
      """)
  void yamlScalarKeepsItsCharacters(String yaml, String json) throws CommandException {
    SecretTree file = SecretFile.read("file", "folder: a\nsecrets:\n  b:\n    value:\n      1.0: " + yaml);
    assertThat(file.secrets().getFirst().data().text()).isEqualTo("{\"1.0\":" + json + "}");
  }

  @ParameterizedTest
  @CsvSource({"false", "true"})
  void commentsAnchorsMergesAndLineEndingsGiveCleanResult(boolean crlf) throws CommandException {
    String yaml = """
        # Staging
        ---
        secrets:
          a:
            value: &base
              user: &user app  # shared
              ca: |
                one
                two
          b:
            value:
              <<: [*base, {user: ignored, port: 1}]
              ca: own
          c: {value: *user}
        folder: /
        ---
        """;
    List<String> secrets = new ArrayList<>();
    SecretFile.read("file", crlf ? yaml.replace("\n", "\r\n") : yaml).secrets()
        .forEach(secret -> secrets.add(secret.path() + " " + secret.data().text().replace('"', '\'')));
    assertThat(secrets).containsExactly("a {'user':'app','ca':'one\\ntwo\\n'}", "b {'ca':'own','user':'app','port':1}",
        "c {'value':'app'}");
  }

  @Test
  void timestampMayHaveSpaceBeforeTime() throws CommandException {
    SecretTree file = SecretFile.read("file",
        "folder: a\nsecrets: {b: {value: c, notBefore: 2030-01-01 01:00:00+01:00}}");
    assertThat(file.secrets().getFirst().attributes().notBefore()).isEqualTo("2030-01-01T00:00:00Z");
  }

  @Test
  void yamlLargerThanParserBufferKeepsSupplementaryCharacters() throws CommandException {
    String json = "{\"value\":\"" + "🔑".repeat(200_000) + "\"}";
    for (String folder : List.of("a/", "ab/")) {
      List<SecretTree.Secret> secrets = List.of("1", "2", "3").stream()
          .map(name -> secret(folder + name, SecretAttributes.NONE, json)).toList();
      assertThat(read(TreeWriter.writeFolder(folder, secrets, false, Format.YAML)).secrets()).hasSize(3)
          .allMatch(secret -> secret.data().isEquivalent(secrets.getFirst().data()));
    }
  }

  @ParameterizedTest
  @CsvSource(textBlock = """
      '',                       spike-rotator/a,                true
      '',                       tenants/t/spike-rotator/a/b,    true
      tenants/t/,               tenants/t/spike-rotator/a,      true
      tenants/t/spike-rotator/, tenants/t/spike-rotator/a,      false
      tenants/t/,               tenants/t/app/spike-rotator/a,  false
      '',                       spike-rotator-old/a,            false
      """)
  void onlyRotatorFolderAtTenantRootIsReserved(String folder, String path, boolean reserved) {
    assertThat(PendingPaths.isEnclosedBy(folder, path)).isEqualTo(reserved);
  }
}
