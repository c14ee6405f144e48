package io.spike.bench.growth;

import java.time.Duration;
import java.util.UUID;

/** The polling that growth is measured with: reads of random secrets through all nodes in turn, and no writes. */
public final class ReferenceLoad {

  public static final int READS_PER_SECOND = 30;
  public static final int TENANTS = 20;
  public static final int SECRETS_PER_TENANT = 10;
  static final int NODES = 3;
  static final long READS_PER_YEAR = READS_PER_SECOND * Duration.ofDays(365).toSeconds();

  private ReferenceLoad() {}

  /** @param tenant from 1 */
  public static String tenantName(int tenant) {
    return "tenant-" + tenant;
  }

  /** @param tenant from 1 */
  public static String fullPath(int tenant, int secret) {
    return "tenants/" + tenantName(tenant) + "/" + path(secret);
  }

  static String path(int secret) {
    return "services/service-" + secret + "/credentials";
  }

  /** A random UUID, as Vault clients get. The Java client's own IDs count up, and would compress better. */
  public static String newRequestId() {
    return UUID.randomUUID().toString();
  }
}
