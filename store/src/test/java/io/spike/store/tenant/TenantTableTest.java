package io.spike.store.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class TenantTableTest {

  private static Tenant tenant(int number, long last) {
    return Tenant.created(number, 1, 1, 1, last, last);
  }

  /** Numbers may have gaps of any size, because older logs accepted any number above the last. */
  @Test
  void tableBehavesAsImmutableSortedMap() {
    Random random = new Random(25);
    TenantTable table = TenantTable.of(Map.of());
    TreeMap<Integer, Tenant> expected = new TreeMap<>();
    Map<TenantTable, Map<Integer, Tenant>> older = new HashMap<>();
    for (int i = 0; i < 3000; i++) {
      Tenant tenant = tenant(random.nextInt() >>> 1 + random.nextInt(30), i);
      table = table.with(tenant);
      expected.put(tenant.number(), tenant);
      assertThat(table.get(tenant.number())).isSameAs(tenant);
      if (i % 500 == 0) {
        older.put(table, Map.copyOf(expected));
      }
    }
    assertThat(table).isEqualTo(expected).hasSameSizeAs(expected);
    assertThat(table.keySet()).containsExactlyElementsOf(expected.keySet());
    assertThat(table.containsKey(-1)).isFalse();
    older.forEach((then, held) -> assertThat(then).isEqualTo(held));
    assertThat(TenantTable.of(expected)).isEqualTo(table);
    assertThat(TenantTable.of(table)).isSameAs(table);
  }

  @Test
  void memoryAllocatedPerUpdateIsIndependentOfTenantCount() {
    assertThat(bytesAllocatedPerUpdate(10_000)).isEqualTo(bytesAllocatedPerUpdate(10)).isLessThan(4096);
  }

  private static long bytesAllocatedPerUpdate(int tenants) {
    TenantTable table = TenantTable.of(Map.of());
    for (int number = 0; number < tenants; number++) {
      table = table.with(tenant(number, number));
    }
    Tenant changed = tenant(7, tenants);
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long min = Long.MAX_VALUE;
    for (int i = 0; i < 100; i++) {
      long before = threads.getCurrentThreadAllocatedBytes();
      table = table.with(changed);
      min = Math.min(min, threads.getCurrentThreadAllocatedBytes() - before);
    }
    assertThat(table).hasSize(tenants);
    return min;
  }
}
