package io.spike.store.tenant;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An immutable map of tenants, ordered by number. A change returns a new table that shares almost all nodes with this
 * one, at a cost that does not depend on the number of tenants.
 */
public final class TenantTable extends AbstractMap<Integer, Tenant> {

  private static final int BITS = 5;
  private static final int WIDTH = 1 << BITS;
  /** Shift of the highest of the seven digits that make up 32 bits. */
  private static final int TOP_SHIFT = 30;
  private static final @Nullable Node[] NO_CHILDREN = {};
  private static final TenantTable EMPTY = new TenantTable(new Node(new Node[WIDTH], null), 0);

  private final Node root;
  private final int size;

  /**
   * A trie node: the tenants whose numbers share their upper digits, indexed by the next digit. A leaf holds one
   * tenant.
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Node(@Nullable Node[] children, @Nullable Tenant tenant) {}

  private TenantTable(Node root, int size) {
    this.root = root;
    this.size = size;
  }

  /** The same tenants as in {@code tenants}, which is returned when it is such a table. */
  public static TenantTable of(Map<Integer, Tenant> tenants) {
    if (tenants instanceof TenantTable table) {
      return table;
    }
    TenantTable table = EMPTY;
    for (Tenant tenant : tenants.values()) {
      table = table.with(tenant);
    }
    return table;
  }

  /** A copy with this tenant, replacing the one with the same number. */
  public TenantTable with(Tenant tenant) {
    return new TenantTable(with(root, TOP_SHIFT, tenant), containsKey(tenant.number()) ? size : size + 1);
  }

  private static Node with(@Nullable Node old, int shift, Tenant tenant) {
    if (shift < 0) {
      return new Node(NO_CHILDREN, tenant);
    }
    @Nullable
    Node[] children = old == null ? new Node[WIDTH] : old.children.clone();
    int digit = digit(tenant.number(), shift);
    children[digit] = with(children[digit], shift - BITS, tenant);
    return new Node(children, null);
  }

  private static int digit(int number, int shift) {
    return number >>> shift & WIDTH - 1;
  }

  @Override
  public @Nullable Tenant get(@Nullable Object number) {
    if (!(number instanceof Integer key)) {
      return null;
    }
    Node node = root;
    for (int shift = TOP_SHIFT; node != null && shift >= 0; shift -= BITS) {
      node = node.children[digit(key, shift)];
    }
    return node == null ? null : node.tenant;
  }

  @Override
  public boolean containsKey(@Nullable Object number) {
    return get(number) != null;
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public Set<Map.Entry<Integer, Tenant>> entrySet() {
    return new AbstractSet<>() {
      @Override
      public Iterator<Map.Entry<Integer, Tenant>> iterator() {
        List<Map.Entry<Integer, Tenant>> all = new ArrayList<>(size);
        collect(root, all);
        return List.copyOf(all).iterator();
      }

      @Override
      public int size() {
        return size;
      }
    };
  }

  private static void collect(Node node, List<Map.Entry<Integer, Tenant>> all) {
    Tenant tenant = node.tenant;
    if (tenant != null) {
      all.add(Map.entry(tenant.number(), tenant));
    }
    for (Node each : node.children) {
      if (each != null) {
        collect(each, all);
      }
    }
  }
}
