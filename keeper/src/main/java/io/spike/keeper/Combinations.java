package io.spike.keeper;

import java.util.ArrayList;
import java.util.List;

/** Iterates over all k-combinations of n positions in lexicographic order, starting with the first k. */
final class Combinations {

  private final int n;
  private final int[] chosen;
  private boolean hasCurrent;

  Combinations(int n, int k) {
    this.n = n;
    this.chosen = new int[k];
    this.hasCurrent = k >= 1 && k <= n;
    for (int i = 0; i < k; i++) {
      chosen[i] = i;
    }
  }

  boolean hasCurrent() {
    return hasCurrent;
  }

  <T> List<T> select(List<T> all) {
    var selected = new ArrayList<T>();
    for (int i : chosen) {
      selected.add(all.get(i));
    }
    return selected;
  }

  void advance() {
    int i = chosen.length - 1;
    while (i >= 0 && chosen[i] == n - chosen.length + i) {
      i--;
    }
    if (i < 0) {
      hasCurrent = false;
      return;
    }
    chosen[i]++;
    for (int j = i + 1; j < chosen.length; j++) {
      chosen[j] = chosen[j - 1] + 1;
    }
  }
}
