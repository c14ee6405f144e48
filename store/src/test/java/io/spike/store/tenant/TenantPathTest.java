package io.spike.store.tenant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TenantPathTest {

  @ParameterizedTest
  @CsvSource({"db/creds,'',db/creds", "tenants/pepsi/db/creds,pepsi,db/creds", "tenants/p-1//a/,p-1,/a/",
      "tenants2/pepsi/x,'',tenants2/pepsi/x", "a/tenants/pepsi/x,'',a/tenants/pepsi/x", "//a,'',//a",
      "tenants/pepsi/tenants/cola/x,pepsi,tenants/cola/x"})
  void pathWithoutTenantPrefixBelongsToSystemTenant(String full, String tenant, String path) {
    assertThat(TenantPath.parse(full)).isEqualTo(new TenantPath(tenant, path));
    assertThat(TenantPath.parse(full).fullPath()).isEqualTo(full);
  }

  @Test
  void tenantIsFoundExactlyIfItsNameIsValid() {
    Random random = new Random(1);
    String edges = "az09-`{:.A_\né";
    for (int i = 0; i < 5_000; i++) {
      String name = "a".repeat(random.nextBoolean() ? 0 : 61) + random.ints(random.nextInt(4), 0, edges.length())
          .mapToObj(at -> edges.substring(at, at + 1)).collect(Collectors.joining());
      assertThat(TenantPath.find("tenants/" + name + "/x")).as(name).isEqualTo(
          TenantPath.NAME.matcher(name).matches() ? Optional.of(new TenantPath(name, "x")) : Optional.empty());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"tenants", "tenants/", "tenants/pepsi", "tenants/pepsi/", "Tenants/pepsi/x", "TENANTS/a/b",
      "/tenants/pepsi/x", "//tenants/pepsi/x", "tenants//x", "tenants/Pepsi/x", "tenants/-p/x", "tenants/p.q/x"})
  void malformedTenantPathIsRejected(String full) {
    assertThatThrownBy(() -> TenantPath.parse(full)).isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("'" + full + "'");
  }
}
