package io.spike.keeper.sealer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.config.ConfigException;
import io.spike.keeper.KeeperSettings;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SealerSettingsTest {

  static SealerAddress parse(String sealer) throws ConfigException {
    return Objects.requireNonNull(
        KeeperSettings.parse(List.of("--sealer", sealer, "--sealed-file", "/f", "--name", "k"), Map.of()).sealer())
        .current();
  }

  @Test
  void parsesEachKind() throws Exception {
    String arn = "arn:aws:kms:eu-west-1:111122223333:key/1234";
    assertThat(parse("aws-kms:" + arn)).isEqualTo(new SealerAddress.AwsKms(arn, "eu-west-1", null));
    assertThat(parse("aws-kms:alias/a?region=r&endpoint=https://kms.internal"))
        .isEqualTo(new SealerAddress.AwsKms("alias/a", "r", URI.create("https://kms.internal")));
    assertThat(parse("pkcs11:object=my%20key+1;slot-id=7?module-path=/m.so&pin-source=file:/pin"))
        .isEqualTo(new SealerAddress.Pkcs11(Path.of("/m.so"), 7, false, "my key+1", Path.of("/pin")));
    assertThat(parse("key-file:/k")).isEqualTo(new SealerAddress.KeyFile(Path.of("/k")));
  }

  @Test
  void onlyBuiltInSealerNeedsName() throws Exception {
    assertThat(KeeperSettings.parse(List.of("--sealer", "/p", "--sealed-file", "/f"), Map.of()).encrypter())
        .isEqualTo(new KeeperSettings.Encrypter(Path.of("/p"), Path.of("/f")));
    assertThatThrownBy(() -> KeeperSettings.parse(List.of("--sealer", "key-file:/k", "--sealed-file", "/f"), Map.of()))
        .hasMessageStartingWith("SPIKE_KEEPER_NAME must be");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      seal.sh                                                   | expected aws-kms:KEY
      key-file:key                                              | must be an absolute path
      aws-kms:alias/a                                           | add its region
      aws-kms:arn:aws:kms:a:1:key/1?region=b                    | the key is in a, not b
      aws-kms:alias/a?region=r&endpoint=http://kms.internal     | must be an https URL
      pkcs11:object=k?module-path=/m&pin-value=hunter2          | pin-value' is not supported
      pkcs11:object=k;slot-id=x?module-path=/m&pin-source=/p    | must be a decimal number
      pkcs11:object=k?module-path=/m%0Aslot=1&pin-source=/p     | control characters
      """)
  void invalidSealerIsRejected(String sealer, String problem) {
    assertThatThrownBy(() -> parse(sealer)).isInstanceOf(ConfigException.class).hasMessageStartingWith("--sealer: ")
        .hasMessageContaining(problem).hasMessageNotContaining("hunter2");
  }
}
