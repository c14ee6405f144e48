package io.spike.nexus.inspect.value;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VersionFieldsTest {

  private static final String TOKEN = "Zk3vQ9xLm2Tn7Bw5Yc8Hd1Mf";

  private final KeyedHash hash = KeyedHash.withRandomKey();

  private VersionValues scan(String key, String value) {
    return VersionValues.withFields(hash, each -> each.accept(key, key, value.getBytes(UTF_8)), Set.of());
  }

  private List<ValueField> credentials(String key, String value) {
    VersionFields fields = scan(key, value).fields();
    return fields.all().stream().filter(fields::isCredential).toList();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      password      | %s                                    | password
      .env          | A=1%nexport API_KEY="%s" # live%nB=2  | API_KEY
      url           | postgres://app:%s@db:5432/shop        | url
      .env          | A=1%nDB=postgres://app:%s@db/shop     | DB
      url           | jdbc:postgresql://db/x?password=%s    | password
      credentials   | {"user":"app","secret":"%s"}          | secret
      basic_auth    | preview:%s                            | basic_auth
      authorization | Bearer %s                             | authorization
      env.yaml      | - name: DB_PASSWORD%n  value: %s      | DB_PASSWORD
      backup.sh     | set -e%nmysqldump -uapp -p%s shop     | backup.sh
      """)
  void findsOneFieldAtExactRange(String key, String format, String name) {
    String text = format.formatted(TOKEN);
    assertThat(credentials(key, text)).singleElement().satisfies(field -> {
      assertThat(field.name()).isEqualTo(name);
      assertThat(field.range()).isEqualTo(new ValueField.Range(0, text.indexOf(TOKEN), TOKEN.length(), false));
    });
  }

  @Test
  void basicAuthenticationHasItsPassword() {
    String encoded = Base64.getEncoder().encodeToString(("app:" + TOKEN).getBytes(UTF_8));
    assertThat(credentials("auth", encoded)).singleElement().satisfies(field -> {
      assertThat(field.hashes()).isEqualTo(credentials("password", TOKEN).getFirst().hashes());
      assertThat(field.range().isNested()).isTrue();
    });
  }

  @Test
  void listedTokensAreSeparate() {
    assertThat(credentials("api_keys", TOKEN + ",x" + TOKEN)).hasSize(2);
  }

  @Test
  void generatedPasswordIsOneField() {
    Random random = new Random(1);
    String alphabet = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789!#$%&()*+,-.:;<=>?@[]^_{|}~";
    for (int i = 0; i < 2000; i++) {
      String password = random.ints(12 + i % 28, 0, alphabet.length()).mapToObj(at -> alphabet.substring(at, at + 1))
          .collect(Collectors.joining());
      assertThat(credentials("password", password)).as(password).extracting(field -> field.range().length())
          .containsExactly(password.length());
    }
  }

  @Test
  void byteOrderMarkHidesNoField() {
    assertThat(credentials(".env", "\uFEFFDB_PASSWORD=tangerine\r\nAPI_TOKEN=" + TOKEN)).extracting(ValueField::name)
        .containsExactly("DB_PASSWORD", "API_TOKEN");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      Pl3Mn4Bv5Cx6Zl7Kj8 | \uFEFFPl3Mn4Bv5Cx6Zl7Kj8
      N3w:p@/s #9%Zq&    | db:5432:shop:app:N3w\\:p@/s #9%Zq&
      it's "Zx9" ok,77   | password: 'it''s "Zx9" ok,77'
      """)
  void findsValueAsFilesStoreIt(String password, String line) {
    ValueMatch.Side plain = new ValueMatch.Side(scan("password", password), Set.of());
    ValueMatch.Side file = new ValueMatch.Side(scan("file", line + "\r\n"), Set.of());

    assertThat(new ValueMatch(plain, file, true, false).keys(false).ofHolder()).containsExactly("file");
    assertThat(new ValueMatch(file, plain, true, false).keys(false).ofHolder()).containsExactly("password");
  }
}
