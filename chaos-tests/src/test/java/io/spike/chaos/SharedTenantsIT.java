package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.testkit.process.Spike;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sets up two tenants on real processes, with the exact commands of Go SPIKE's multi-tenancy guide. */
@Tag("nightly")
class SharedTenantsIT {

  @Test
  void workloadsAndAdministratorsAreConfinedToTheirTenant() {
    String out = Spike.runScript(Map.of(), "examples/shared-tenants.sh").orFail().out();

    assertThat(out).endsWith("done\n").contains(
        "denied   tenant/pepsi/workload/shop secret get tenants/coca/db/credentials\n",
        "denied   tenant/pepsi/admin secret get tenants/coca/api/keys\n",
        "denied   tenant/pepsi/admin policy create --template tenant-admin --tenant pepsi --name second-admin\n",
        "denied   tenant/pepsi/admin policy delete pepsi-admin --yes\n",
        "denied   tenant/pepsi/admin operator shards export\n",
        "denied   tenant/pepsi/admin operator shards submit\n");
    String[] checks = out.split("ID +CATEGORY", -1);
    assertThat(checks).as("one check of a correct setup and one of a broken setup").hasSize(3);
    assertThat(checks[1]).contains("pass").doesNotContain("fail");
    assertThat(checks[2].lines().skip(1).limit(7).map(line -> line.replaceAll(" +", " "))).containsExactly(
        "policy-crosses-tenants isolation 1 fail everybody",
        "policy-loose-pattern isolation 1 fail loose of pepsi",
        "foreign-identity-allowed isolation 1 fail /tenant/pepsi/workload/tenancy-check may read tenants/coca/tenancy-check, "
            + "/tenancy-check may read tenants/coca/tenancy-check, "
            + "/tenant/coca/workload/tenancy-check may read tenants/pepsi/db/credentials, "
            + "/tenancy-check may read tenants/pepsi/db/credentials",
        "tenant-without-storage-limit fairness 1 fail coca", "tenant-without-request-limit fairness 2 fail coca",
        "tenant-open-to-operators operators 3 fail coca", "grant-in-force operators 3 fail pepsi");
  }
}
