package io.spike.api.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.SecretAttributes;
import io.spike.api.SecretType;
import io.spike.api.SecretValues;
import io.spike.api.wire.ValuesJson;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubernetesContentTest {

  private static final String CERTIFICATE = """
      -----BEGIN CERTIFICATE-----
      MIIBMjCB5aADAgECAhRSL1EXZwC+VhGDc+25pr2RRX3PBzAFBgMrZXAwDzENMAsG
      A1UEAwwEdGVzdDAeFw0yNjEyMjgxODA2MTNaFw0yNjEyMjkxODA2MTNaMA8xDTAL
      BgNVBAMMBHRlc3QwKjAFBgMrZXADIQBRK7oOHiB27tg+9YidCP+6Q12VnoBARbCh
      RiUuVbsu1qNTMFEwHQYDVR0OBBYEFKAz1rRZfnquexiy3dIZYfeFKYBnMB8GA1Ud
      IwQYMBaAFKAz1rRZfnquexiy3dIZYfeFKYBnMA8GA1UdEwEB/wQFMAMBAf8wBQYD
      K2VwA0EA3w8B8pwBorHAqstfT9UCfbAMu+L+BG2M9RVhPeyeIOKxHpBU5Cm1pk1/
      Dt2oWil8oCHqhGBmiJAF62X8AgSEAg==
      -----END CERTIFICATE-----
      """;

  private static String warning(SecretType type, String secretType, byte[] json) {
    return KubernetesContent.warning(new SecretAttributes(type, "", Map.of(),
        Map.of("spike.ist/secret-type", "kubernetes.io/" + secretType), null, null), json);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      tls                   | {"tls.key":"hunter"}                        | not be copied | requires the key tls.crt
      tls                   | {"tls.crt":"hunter"}                        | not be copied | requires the key tls.key
      tls                   | null                                        | not be copied | requires the key tls.crt
      tls                   | {"tls.crt":"hunter","tls.key":""}           | will be copied | PEM certificate
      dockerconfigjson      | {"config":"hunter"}                         | not be copied | requires the key .dockerconfigjson
      dockerconfigjson      | {".dockerconfigjson":"hunter"}              | not be copied | JSON object
      dockerconfigjson      | {".dockerconfigjson":""}                    | not be copied | JSON object
      dockerconfigjson      | {".dockerconfigjson":"\\ufeff{}"}           | not be copied | byte order mark
      dockerconfigjson      | {".dockerconfigjson":{"hunter":1}}          | will be copied | auths
      dockercfg             | {".dockercfg":"[]"}                         | not be copied | JSON object
      basic-auth            | {"user":"hunter"}                           | not be copied | username or password
      ssh-auth              | {"ssh-privatekey":""}                       | not be copied | is empty
      service-account-token | {}                                          | not be copied | is not allowed
      """)
  void warningNamesProblemWithoutValues(String secretType, String json, String effect, String cause) {
    assertThat(warning(SecretType.KUBERNETES, secretType, json.getBytes(UTF_8))).contains(effect, cause)
        .doesNotContain("hunter");
    assertThat(warning(SecretType.RAW, secretType, json.getBytes(UTF_8))).isEmpty();
  }

  @Test
  void registryFileMayHaveAnyWhitespace() {
    assertThat(warning(SecretType.KUBERNETES, "dockerconfigjson",
        ValuesJson.encode(SecretValues.of(Map.of(".dockerconfigjson", "{\r\n \"auths\": {}\r\n}\r\n"))))).isEmpty();
  }

  @Test
  void tlsNeedsPemCertificateAndKey() {
    String key = "-----BEGIN EC PRIVATE KEY-----";
    assertThat(tlsWarning(CERTIFICATE, key)).isEmpty();
    assertThat(tlsWarning("subject=CN=test\r\n" + CERTIFICATE.replace("\n", "\r\n"), key)).isEmpty();
    assertThat(tlsWarning(CERTIFICATE.substring(0, 200), key)).contains("tls.crt");
    assertThat(tlsWarning(CERTIFICATE, CERTIFICATE)).contains("tls.key");
  }

  private static String tlsWarning(String certificate, String key) {
    return warning(SecretType.KUBERNETES, "tls",
        ValuesJson.encode(SecretValues.of(Map.of("tls.crt", certificate, "tls.key", key))));
  }
}
