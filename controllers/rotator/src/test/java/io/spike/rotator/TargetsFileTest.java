package io.spike.rotator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TargetsFileTest {

  private static final String VALID = """
      targets:
        shop:
          kind: postgresql
          url: jdbc:postgresql://db/shop
          admin: ops/admin
          secrets:
            shop/db: [shop_a, shop_b] # alternating
      """;

  @Test
  void utf16IsRejected(@TempDir Path home) throws Exception {
    Path file = Files.writeString(home.resolve("targets.yaml"), VALID, StandardCharsets.UTF_16);

    assertThatThrownBy(() -> TargetsFile.read(file)).hasMessageContaining("save the file as UTF-8");
  }

  @Test
  void byteOrderMarkAndCrlfAreAccepted(@TempDir Path home) throws Exception {
    Path file = Files.writeString(home.resolve("targets.yaml"), "\uFEFF" + VALID.replace("\n", "\r\n"));

    assertThat(TargetsFile.read(file).get("shop")).isInstanceOfSatisfying(TargetConfig.OfDatabase.class,
        shop -> assertThat(shop.usersByPath()).isEqualTo(Map.of("shop/db", List.of("shop_a", "shop_b"))));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      admin:        | admim:                                  | unknown field 'admim'
      //db/shop     | //db/shop?password=hunter2              | must not contain a user or password
      jdbc:postgres | jdbc:h2:postgres                        | must start with jdbc:postgresql://
      admin:        | testUrl: jdbc:postgresql://pool/shop?password=hunter2\\n    admin: | testUrl must not contain
      admin:        | allowCleartext: no\\n    admin:        | allowCleartext must be true or false
      shop_b]       | shop_b, shop_c]                         | one user, or two
      shop_b]       | shop_b]\\n      web/db: [shop_b]       | listed for both shop/db and web/db
      shop_b]       | shop_b]\\n      shop/db: [other]       | line 8
      shop_b        | b234567890123456789012345678901234567890123456789012345678901234 | longer than 63 bytes
      """)
  void mistakeIsNamed(String original, String replacement, String error, @TempDir Path home) throws Exception {
    Path file = Files.writeString(home.resolve("targets.yaml"),
        VALID.replace(original, replacement.replace("\\n", "\n")));

    assertThatThrownBy(() -> TargetsFile.read(file)).hasMessageContaining(error).hasMessageNotContaining("hunter2");
  }
}
