package io.spike.nexus.inspect.value;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.spike.nexus.inspect.value.ValueMatch.Side;
import io.spike.nexus.inspect.value.ValueTable.Filter;
import io.spike.testkit.ConfigCorpus;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ValueMatchTest {

  private static final int MAX_VALUE = 1 << 20;
  private static final String PADDING = "HOST=db.internal\nUSER=shop\nLOG=info\nREGION=eu-west-1\nPOOL_SIZE=10\n";

  /** Texts that name the password, or have it where a password belongs. */
  private static final List<UnaryOperator<String>> CONTAINERS = List.of(
      pw -> "postgres://shop:" + percent(pw) + "@db.internal:5432/shop",
      pw -> "redis+sentinel://:" + percent(pw) + "@cache",
      pw -> "jdbc:postgresql://db/shop?user=shop&password=" + URLEncoder.encode(pw, UTF_8) + "&ssl=true",
      pw -> "Server=db;User Id=shop;Password=" + pw + ";Encrypt=True",
      pw -> PADDING + "DB_PASSWORD=" + pw + "\nPORT=5432",
      pw -> PADDING.replace("\n", "\r\n") + "export PGPASSWORD='" + pw + "' # since May\r\n",
      pw -> "db:\n  user: shop\n  password: " + pw + "\n  port: 5432\n",
      pw -> "db:\n  password: >-\n    " + pw + "\n  port: 5432\n",
      pw -> "env:\n- name: DB_PASSWORD\n  value: " + quote(pw) + "\n- name: LOG\n  value: info\n",
      pw -> "db.user=shop\ndb.password = " + pw.replace("\\", "\\\\").replace(":", "\\:") + "\n",
      pw -> "<db><user>shop</user><password>" + pw + "</password></db>",
      pw -> "{\"user\":\"shop\",\"password\":" + quote(pw).replace("/", "\\/").replace("@", "\\u0040") + "}",
      pw -> "{\"tokens\": [\"" + "\", " + quote(pw) + "], \"user\": \"shop\"}",
      pw -> "{\"config\":" + quote("{\"password\":" + quote(pw) + ",\"log\":\"info\"}") + "}",
      pw -> "{\"env\":" + quote(PADDING + "TOKEN=" + pw + "\n") + "}",
      pw -> (PADDING + "TOKEN=" + pw.replace("\\", "\\\\") + "\n").replace("\n", "\\n"),
      pw -> "mysql --user shop --password " + quote(pw) + " --host db",
      pw -> "next=" + percent("amqp://shop:" + percent(pw) + "@mq/prod") + "&mode=fast",
      pw -> "apiVersion: v1\ndata:\n  username: " + base64("shop") + "\n  password: " + base64(pw) + "\n",
      pw -> base64(PADDING + "PASSWORD=" + pw + "\n"),
      pw -> "data: |\n  " + wrapped(PADDING + "PASSWORD=" + pw + "\n" + PADDING).replace("\n", "\n  ")
          + "\nlog: info\n",
      pw -> "LOG=info\nCONFIG=" + wrapped(PADDING + "PASSWORD=" + pw + "\n") + "\nEMPTY=\n",
      pw -> "https://example.org/setup?state="
          + Base64.getUrlEncoder().withoutPadding().encodeToString(("log=???>>>\npassword=" + pw).getBytes(UTF_8)),
      pw -> "Authorization: Basic " + base64("shop:" + pw),
      pw -> "{\"auths\":{\"registry.example.org\":{\"auth\":\"" + base64("shop:" + pw) + "\"}}}",
      pw -> base64("{\"auths\":{\"registry.example.org\":{\"auth\":\"" + base64("shop:" + pw) + "\"}}}"));

  private final KeyedHash hash = KeyedHash.withRandomKey();

  private static String percent(String text) {
    return URLEncoder.encode(text, UTF_8).replace("+", "%20");
  }

  private static String quote(String text) {
    return ConfigCorpus.quote(text);
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }

  private static String wrapped(String text) {
    return Base64.getMimeEncoder(64, new byte[]{'\n'}).encodeToString(text.getBytes(UTF_8));
  }

  private Side side(String key, String value) {
    return sideOf(Map.of(key, value));
  }

  private Side sideOf(Map<String, String> values) {
    return new Side(VersionValues.of(hash,
        each -> values.forEach((key, value) -> each.accept(key, key, value.getBytes(UTF_8))), false), Set.of());
  }

  /** Also checks that the index would yield the holder. */
  private static boolean exposes(Side source, Side holder) {
    ValueTable table = new ValueTable(Long.MAX_VALUE);
    table.add(0, new ValueTable.Postings(holder.values()));
    table.sort();
    boolean isMatch = !new ValueMatch(source, holder, true, false).keys(false).isEmpty();
    assertThat(!isMatch
        || table.probesOf(source, true).stream().anyMatch(probe -> table.find(probe, Filter.CREDENTIALS).length > 0))
        .as("the index yields every match").isTrue();
    return isMatch;
  }

  private boolean textExposes(String source, String holder) {
    return exposes(side("v", source), side("v", holder));
  }

  @ParameterizedTest
  @ValueSource(strings = {"sunshine", "p@ss:w/rd", "k3Jx9QmZ2pLw7RtB", "correct horse battery", "50%25+tax\"q\\z",
      "pässwörd😀", "12345678", "=ends?with="})
  void passwordIsFoundInTextUntilItChanges(String password) {
    Side stored = side("password", password);
    List<String> failures = new ArrayList<>();
    for (UnaryOperator<String> container : CONTAINERS) {
      String text = container.apply(password);
      Side holder = side("v", text);
      List<Boolean> results = List.of(exposes(stored, holder), exposes(holder, stored),
          textExposes(text, CONTAINERS.getFirst().apply(password)), !textExposes(text, container.apply("moonlight")),
          !exposes(stored, side("v", container.apply("moonlight"))));
      if (results.contains(false)) {
        failures.add(text + " " + results);
      }
    }
    assertThat(failures).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"p@ss:w/rd\n", " p@ss:w/rd", "cEBzczp3L3Jk", "cEBzczp3L3JkCg==", "p%40ss%3aw%2frd",
      "postgres://shop:p@ss:w/rd@db/shop?user=a@b", "shop:p@ss:w/rd@tcp(db)/shop", "db:5432:shop:shop:p@ss:w/rd",
      "The password is p@ss:w/rd. Keep it.", "connect(\"shop\", \"p@ss:w/rd\")", "host=p@ss:w/rd",
      "mysql -ushop -pp@ss:w/rd shop", "PW=${PW:-p@ss:w/rd}"})
  void storedPasswordIsFoundWithoutName(String text) {
    assertThat(exposes(side("password", "p@ss:w/rd"), side("v", text))).isTrue();
    assertThat(exposes(side("v", text), side("password", "p@ss:w/rd"))).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"sunshin", "unshine", "sunshines", "Sunshine", "my-sunshine", "sunshine.2"})
  void pieceOfWordDoesNotMatch(String guess) {
    assertThat(exposes(side("password", guess), side("v", "postgres://shop:sunshine@db/shop"))).isFalse();
  }

  @Test
  void withoutTextSearchOnlyEqualValuesMatch() {
    Side password = side("password", "sunshine");
    assertThat(new ValueMatch(password, side("v", "sunshine"), false, false).keys(false).ofHolder())
        .containsExactly("v");
    assertThat(new ValueMatch(password, side("v", "sunshine\n"), false, false).keys(true).isEmpty()).isTrue();
    assertThat(new ValueMatch(side("port", "5432"), side("v", "db://h:1/?p=5432"), false, false).keys(true).isEmpty())
        .isTrue();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      port         | 5432                                            | false
      v            | 5432                                            | false
      v            | info                                            | false
      v            | true                                            | false
      v            | db.internal                                     | false
      v            | main.c9akciq32x7z.eu-west-1.rds.amazonaws.com   | false
      v            | eu-west-1                                       | false
      v            | https://example.org/v1/orders?limit=5           | false
      v            | ops@example.org                                 | false
      username     | shop_a                                          | false
      PGHOST       | primary                                         | false
      token_ttl    | 86400000                                        | false
      client_id    | 0b1f6c1e-5a53-4c0e-9a0b-7d3c2f1e8a44            | false
      password     | 5432                                            | true
      password     | info                                            | true
      DB_PASS_OLD  | admin                                           | true
      apiKey       | a                                               | true
      secret_id    | 0b1f6c1e-5a53-4c0e-9a0b-7d3c2f1e8a44            | true
      host         | k3Jx9QmZ2pLw7RtB                                | true
      username     | Summer2024!                                     | true
      url          | https://hooks.example.org/k3Jx9QmZ2pLw7RtB      | true
      url          | https://k3Jx9QmZ2pLw7RtB@git.example.org/shop   | true
      v            | sunshine                                        | true
      v            | 483920                                          | true
      v            | p@ss:w/rd                                       | true
      """)
  void equalValueCountsUnlessItIsSetting(String key, String value, boolean isCredential) {
    assertThat(exposes(side(key, value), side(key, value))).isEqualTo(isCredential);
    assertThat(side(key, value).values().sensitiveKeys().isEmpty()).isNotEqualTo(isCredential);
    assertThat(new ValueMatch(side(key, value), side(key, value), false, false).keys(true).ofHolder())
        .containsExactly(key);
  }

  @ParameterizedTest
  @CsvSource({"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789, 24",
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_, 32", "0123456789abcdef, 32",
      "abcdefghijklmnopqrstuvwxyz0123456789, 32"})
  void generatedTokenIsCredentialUnderInnocentKey(String alphabet, int length) {
    Random random = new Random(1);
    List<String> missed = IntStream.range(0, 10_000)
        .mapToObj(_ -> random.ints(length, 0, alphabet.length()).mapToObj(i -> alphabet.substring(i, i + 1))
            .collect(Collectors.joining()))
        .filter(token -> side("host", token).values().sensitiveKeys().isEmpty()).toList();
    assertThat(missed).hasSizeLessThan(5);
  }

  @ParameterizedTest
  @ValueSource(strings = {"DB_PASSWORD_REPORTS", "password_support", "password_restore", "password_source",
      "password_storage", "PASSWORD_DOMAIN", "token_passport"})
  void purposeOfPasswordIsNotTakenForItsAttribute(String key) {
    assertThat(exposes(side(key, "Summer2024"), side(key, "Summer2024"))).isTrue();
  }

  @Test
  void weakPasswordDoesNotMatchSettingOfSameSpelling() {
    Side password = side("password", "postgres");
    assertThat(exposes(password, side("url", "postgres://postgres:other@postgres/postgres"))).isFalse();
    assertThat(exposes(password, side("user", "postgres"))).isFalse();
    assertThat(exposes(password, side("url", "postgres://shop:postgres@db/shop"))).isTrue();
    assertThat(exposes(side("user", "postgres"), password)).isTrue();
  }

  @Test
  void textWithoutRecognizedCredentialErrsTowardListing() {
    assertThat(textExposes("LOG=info\nVENDOR=sunshine\n", "LOG=debug\nVENDOR=sunshine\n")).isTrue();
    assertThat(textExposes("amber falcon\nriver maple\n", "amber falcon\nriver maple\nnew line\n")).isTrue();
    assertThat(textExposes(PADDING, PADDING)).isFalse();
  }

  @Test
  void wordUnderUnknownKeyIsSettingNextToCredential() {
    Side withPassword = sideOf(Map.of("acks", "all", "flavor", "vanilla", "password", "one"));
    Side withoutPassword = sideOf(Map.of("acks", "all", "flavor", "vanilla"));
    assertThat(exposes(withPassword, sideOf(Map.of("acks", "all", "password", "two")))).isFalse();
    assertThat(exposes(withoutPassword, withoutPassword)).isTrue();
    assertThat(exposes(side("v", "vanilla"), withPassword)).isTrue();
    assertThat(new ValueMatch(withoutPassword, withPassword, false, true).keys(false).ofHolder())
        .containsExactly("acks", "flavor");
  }

  @Test
  void keysAndTokensMatchAsWholes() {
    UnaryOperator<String> pem = body -> "-----BEGIN OPENSSH PRIVATE KEY-----\n"
        + "b3BlbnNzaC1rZXktdjEAAAAABG5vbmUAAAAEbm9uZQAAAAAAAAABAAAAMwAAAAtzc2gtZW\n" + body
        + "\n-----END OPENSSH PRIVATE KEY-----\n";
    String key = pem.apply("QyNTUxOQAAACD9/x1");
    assertThat(textExposes(key, "{\"private_key\":" + quote(key) + "}")).isTrue();
    assertThat(textExposes(key, "KEY=" + key.replace("\n", "\\n") + "\nLOG=info\n")).isTrue();
    assertThat(textExposes(key, pem.apply("QyNTUxOQAAACB7/z2"))).isFalse();
    String certificate = key.replace("OPENSSH PRIVATE KEY", "CERTIFICATE");
    assertThat(textExposes(certificate, certificate)).isFalse();

    String header = base64("{\"alg\":\"RS256\",\"kid\":\"k3Jx9QmZ2pLw7RtB12\"}").replace("=", "");
    assertThat(textExposes(header + ".e30.Zx81Lq0P", "Bearer " + header + ".e30.Zx81Lq0P")).isTrue();
    assertThat(textExposes(header + ".e30.Zx81Lq0P", header + ".e30.b7Tq2mW9")).isFalse();
  }

  @Test
  void markedKeyIsNotSearched() {
    Side text = side("v", "postgres://shop:sunshine@db/shop");
    Side marked = new Side(text.values(), Set.of("v"));
    assertThat(exposes(side("password", "sunshine"), marked)).isFalse();
    assertThat(exposes(marked, side("password", "sunshine"))).isFalse();
  }

  @Test
  void credentialsIncludeDecodedWords() {
    String text = base64("LOG=info\nVAULT_TOKEN=s.k3Jx9QmZ2pLw7RtB\nURL=https://u:long%40enough-to-count@h\n");
    assertThat(CredentialCandidates.in("v", "v", text.getBytes(UTF_8)))
        .contains(text, "s.k3Jx9QmZ2pLw7RtB", "long@enough-to-count").doesNotContain("info");
  }

  @Test
  void tableReportsTextThatExceedsItsMemory() {
    ValueTable table = new ValueTable(Long.BYTES);
    Side text = side("v", "postgres://shop:sunshine@db/shop");
    assertThat(table.add(0, new ValueTable.Postings(text.values()))).isFalse();
    table.sort();
    assertThat(table.probesOf(text, false)).allMatch(probe -> table.find(probe, Filter.CREDENTIALS).length == 1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a ", "a:", "a://", "password=", "password ", " 'a", "\"a\":", "\\", "%25", "<a>",
      "-----BEGIN ",
      "a:b@", "x://a:@;", "x://a:b@/;aa=", "QUFBQUFBQUFBQUFB\n", "AAAAAAAAAAAAAAA/\n", "; ", "a.", "a=b;", "arn:",
      "pw=a b\n",
      "key ", "token:"})
  @Tag("slow")
  void repetitiveTextOfMaxSizeTakesLinearTime(String unit) {
    String text = unit.repeat(MAX_VALUE / unit.length()) + "\npassword=k3Jx9QmZ2pLw7RtB";
    assertTimeoutPreemptively(Duration.ofSeconds(30), () -> {
      Side large = side("v", text);
      assertThat(exposes(side("password", "k3Jx9QmZ2pLw7RtB"), large)).isTrue();
      assertThat(exposes(large, large)).isTrue();
    });
  }

  @Test
  void manyCredentialsOfOneTextAreComparedQuickly() {
    List<String> passwords = IntStream.range(0, 30_000).mapToObj(i -> "p@ss:" + i + "/word").toList();
    assertTimeoutPreemptively(Duration.ofSeconds(30), () -> {
      Side file = side("v", passwords.stream().map(each -> "PASSWORD=" + each).collect(Collectors.joining("\n")));
      assertThat(passwords.subList(0, 300))
          .allMatch(each -> !new ValueMatch(file, side("password", each), true, false).keys(false).isEmpty());
      ValueMatch itself = new ValueMatch(file, file, true, false);
      assertThat(itself.keys(false).isEmpty()).isFalse();
      assertThat(itself.isComplete()).isTrue();
    });
  }

  @Test
  @Tag("slow")
  void arbitraryTextIsScannedWithoutFailure() {
    List<String> pieces = List.of("password", "user", "=", ":", ": ", "://", "@", "/", "\\", "\\n", "\\u00", "\"", "'",
        "\n",
        "\r", " ", "%", "%40", "+", "&", ";", "?", "<", ">", "</", "[", "]", "{", "|", ".", "-----BEGIN ", "-----",
        "-----END ", "QUJDREVGR0hJSktM", "arn:", "value", "é", "\0", "#", "80");
    Random random = new Random(1);
    for (int i = 0; i < 50_000; i++) {
      String text = random.ints(1 + random.nextInt(14), 0, pieces.size()).mapToObj(pieces::get)
          .collect(Collectors.joining());
      assertThat(exposes(side("password", "k3Jx9QmZ2pLw7RtB"), side("v", text + " k3Jx9QmZ2pLw7RtB " + text))).as(text)
          .isTrue();
      assertThat(exposes(side("password", text), side("password", text))).as(text).isTrue();
    }
  }

  @Test
  void valueThatEndsInBackslashIsComparedCompletely() {
    for (String value : List.of("abc\\", "\\", "abc\\\\", "C:\\temp\\", "p%40ss\\")) {
      ValueMatch match = new ValueMatch(side("password", "k3Jx9QmZ2pLw7RtB"), side("v", value), true, false);
      assertThat(match.keys(false).isEmpty()).as(value).isTrue();
      assertThat(match.isComplete()).as(value).isTrue();
    }
  }

  @Test
  void hashMatchesSipHashReference() {
    byte[] message = new byte[15];
    IntStream.range(0, message.length).forEach(i -> message[i] = (byte) i);
    assertThat(new KeyedHash(0x0706050403020100L, 0x0f0e0d0c0b0a0908L).of(message, 0, message.length))
        .isEqualTo(0xa129ca6149be45e5L);
  }
}
