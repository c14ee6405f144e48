package io.spike.api.config;

/** The default on which the nodes and bootstrap must agree. */
public final class ShamirDefaults {

  private ShamirDefaults() {}

  /**
   * A majority of the shares. If their number is set explicitly, it is at most 2: that is the threshold of the clusters
   * that Go SPIKE and releases up to 0.3.0 created from such settings.
   */
  public static int threshold(int shares, boolean isShareCountSet) {
    return isShareCountSet ? Math.min(2, shares) : shares / 2 + 1;
  }
}
