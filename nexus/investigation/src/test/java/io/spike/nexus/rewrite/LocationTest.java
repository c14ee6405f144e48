package io.spike.nexus.rewrite;

import static io.spike.nexus.rewrite.Sample.OLD;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LocationTest {

  private static String pem(String label, String body) {
    return "-----BEGIN " + label + "-----\n" + body.repeat(8) + "\n" + body + "\n-----END " + label + "-----";
  }

  @ParameterizedTest
  @ValueSource(strings = {"A=1\n# API_KEY=OLD\n", "A=1\r\n#export API_KEY='OLD' # retired\r\n",
      "[db]\n; password = OLD\n",
      "preview:OLD", "https://OLD:x-oauth-basic@git.example.org/a.git",
      "A=1\nHEADERS=\"dd-api-key=OLD\"\n",
      "OLD", "OLD\n", "Bearer OLD", "redis://:OLD@cache:6379/0",
      "https://OLD@o1.ingest.sentry.io/42",
      "mongodb://app:OLD@a:27017,b:27017/shop?replicaSet=rs0", "https://hooks.example.org/services/T01/OLD",
      "app:OLD@tcp(db:3306)/shop?parseTime=true", "jdbc:sqlserver://db:1433;user=app;password=OLD;encrypt=true",
      "Server=db;User ID=app;Password=OLD;", "DRIVER={ODBC Driver};UID=app;PWD=OLD",
      "host=db user=app password=OLD dbname=shop",
      "\ufeff# Grüße 🔑\r\nexport API_KEY = \"OLD\" # live\r\nEMPTY=\r\nB=${UNSET}\r\n",
      "A=1\nDATABASE_URL=postgres://${DB_USER}:OLD@${HOST}/shop?a=1&b=2", "A=1\nDB=\"Server=db;Password=OLD\"\n",
      "@acme:registry=https://npm.example.org/\n//npm.example.org/:_authToken=OLD\n",
      "[client]\nskip-ssl\npassword = OLD\n",
      "[db]\npassword = \"OLD\" # live\n", "spring.datasource.username=app\nspring.datasource.password=OLD\n",
      "# 🔑\ndb:\n  password: OLD # live\nport: &port 1\nother: *port\n", "environment:\n  - API_TOKEN=OLD\n",
      "url: jdbc:postgresql://db/shop?user=app&password=OLD\n",
      "{ \"n\": 1.50,\n  \"url\": \"postgres:\\/\\/\\u0061pp:OLD@db\\/shop\" }"})
  void everyOtherByteStays(String text) {
    assertThat(new Sample("config", text).replace(OLD, "new-Value_1")).hasValue(text.replace("OLD", "new-Value_1"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"A=1\n# the key was OLD\n", "<db><password>OLD</password></db>", "mysql -u app -pOLD shop",
      "#!/bin/sh\ncurl --token OLD\n", "A=\"unclosed\nAPI_KEY=OLD\n", "password: |\n  OLD\n"})
  void otherTextIsNotRewritten(String text) {
    assertThat(new Sample("config", text).locate(OLD)).isEmpty();
  }

  @Test
  void equalUserAndSchemeStay() {
    assertThat(new Sample("url", "postgres://postgres:postgres@postgres/postgres").replace("postgres", "a@b/c"))
        .hasValue("postgres://postgres:a%40b%2Fc@postgres/postgres");
  }

  @Test
  void encodedOldValueIsDecoded() {
    Sample sample = new Sample("url", "postgres://app:OLD%40%2F@db/shop");
    assertThat(sample.locate(OLD + "@/").flatMap(at -> at.read(sample.json()))).hasValue(OLD + "@/");
  }

  @Test
  void valueCannotAddSettings() {
    assertThat(new Sample(".env", "# TOKEN='OLD'\n").replace(OLD, "x\nHOST=other").orElse("")).doesNotContain("\nHOST");
    assertThat(new Sample("dsn", "Server=db;Password=OLD").replace(OLD, "x;Server=other")).isEmpty();
    assertThat(new Sample("dsn", "host=db password=OLD").replace(OLD, "x' host=other"))
        .hasValue("host=db password='x\\' host=other'");
  }

  @Test
  void pemKeepsItsLineBreaksAndNeighbors() {
    String old = pem("PRIVATE KEY", "MIIEvQ+/");
    String fresh = pem("PRIVATE KEY", "MC4CAQ/+");
    for (UnaryOperator<String> form : List.<UnaryOperator<String>>of(key -> key + "\n",
        key -> key.replace("\n", "\r\n"),
        key -> pem("CERTIFICATE", "MIIDdzCC") + "\n" + key + "\n",
        key -> Sample.toJson(Map.of("private_key", key + "\n")),
        key -> "A=1\nKEY=\"" + key + "\"\n", key -> "A=1\nKEY=\"" + key.replace("\n", "\\n") + "\\n\"\n",
        key -> "A=1\nKEY='" + key.replace("\n", "\\n") + "'\n")) {
      assertThat(new Sample("config", form.apply(old)).replace(old, fresh)).hasValue(form.apply(fresh));
    }
  }

  @Test
  void userIsTheOneNamedLikeThePassword() {
    Sample sample = new Sample(".env", "MQ_USER=shop_a\nDB_NAME=shop_a\nDB_USER=shop_a\nDB_PASSWORD=OLD\n");
    Location password = sample.locate(OLD).orElseThrow();

    assertThat(password.findUser(sample.json(), "shop_a").flatMap(user -> user.write(sample.json(), "shop_b"))
        .map(sample::textIn))
        .hasValue(sample.text().replace("DB_USER=shop_a", "DB_USER=shop_b"));
    assertThat(password.findUser(sample.json(), "other")).isEmpty();
  }
}
