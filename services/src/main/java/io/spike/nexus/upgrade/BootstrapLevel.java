package io.spike.nexus.upgrade;

import io.spike.store.EventStore;
import io.spike.store.crypto.SealedException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The feature level of the release that bootstrapped a cluster. Every log starts at the first level, so without it a
 * new cluster would look like an upgraded one, and be held there.
 *
 * <p>It is kept in the audit reason of the first entry, which is replicated, and which earlier releases can read.
 */
public final class BootstrapLevel {

  private static final long FIRST_ENTRY = 1;
  private static final String PREFIX = "; supports feature level ";
  private static final Pattern SUFFIX = Pattern.compile(PREFIX + "(\\d{1,5})$");

  private BootstrapLevel() {}

  public static String appendTo(String reason, int level) {
    return reason + PREFIX + level;
  }

  /** 0 if the first entry does not record it, or while this node is sealed or installing a snapshot. */
  public static int read(EventStore store) {
    try {
      return store.history().descriptor(FIRST_ENTRY).map(first -> parse(first.policy())).orElse(0);
    } catch (SealedException | IllegalStateException _) {
      return 0;
    }
  }

  static int parse(String reason) {
    Matcher suffix = SUFFIX.matcher(reason);
    return suffix.find() ? Integer.parseInt(suffix.group(1)) : 0;
  }
}
