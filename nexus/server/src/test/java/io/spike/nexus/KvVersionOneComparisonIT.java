package io.spike.nexus;

import io.spike.api.endpoint.MountEndpoints;
import io.spike.testkit.process.DevVault;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A {@link VaultComparison} of KV version 1. */
@ExtendWith(SharedCluster.class)
@Tag("clients")
class KvVersionOneComparisonIT {
  private static final String SCRIPT = """
      LIST /
      GET /x
      DELETE /x
      POST /x {}
      POST /x
      POST /x {'a':1.10,'data':{'b':[null]}}
      GET /x
      POST /x {'ttl':'1h','lease':4}
      GET /x
      POST /x {'lease':30}
      GET /x
      POST /x {'ttl':'x'}
      GET /x
      POST /x {'ttl':null}
      GET /x
      POST /d/e/a%20b {'a':'b'}
      GET /d/e/a%20b
      POST /data/x {'a':'b'}
      GET /data/x
      POST /metadata/x {'a':'b'}
      GET /metadata/x
      POST /config {'a':'b'}
      GET /config
      POST /secret/data/x {'a':'b'}
      GET /secret/data/x
      POST /sys/health {'a':'b'}
      GET /sys/health
      POST /auth/jwt/login {'a':'b'}
      GET /auth/jwt/login
      POST /transit/keys/k {'a':'b'}
      GET /transit/keys/k
      GET ?list=true
      LIST /
      LIST /d
      GET /d/e/?list=true
      LIST /x
      LIST /auth
      GET /
      GET /d
      GET /d/
      POST /d/ {'a':1}
      DELETE /d/ {} != 204 400
      DELETE /d
      DELETE /d/e/a%20b
      DELETE /x
      DELETE /x
      GET /x
      GET /x?version=1
      LIST /d
      LIST /
      POST /x {'ttl':null}
      GET /x
      LIST /
      """;

  @Test
  void sameRequestsGiveSameResults(TestCluster cluster, @TempDir Path home) throws Exception {
    try (DevVault vault = new DevVault(home)) {
      vault.send("DELETE", "sys/mounts/secret", "");
      for (String mount : List.of("secret", "old")) {
        vault.mount(mount, "kv");
        new AuditCaller(cluster, TestCluster.SUPERUSER).ok(MountEndpoints.PUT_MOUNT.target(),
            "{'tenant':'kv1-compared','path':'%s','folder':'%s','type':'kv1'}".formatted(mount,
                mount.equals("secret") ? "/" : mount));
        VaultComparison.assertSame(SCRIPT, mount, vault, cluster, "kv1-compared");
      }
    }
  }
}
