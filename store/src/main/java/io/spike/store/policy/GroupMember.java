package io.spike.store.policy;

import java.util.List;

/**
 * A SPIFFE ID together with its current groups, which policy lookups take in place of the ID. Only access that was
 * started through a group matches it, and that access matches nothing else. So it ends with the membership, and a lookup
 * that knows no groups denies it.
 */
public final class GroupMember {

  /** No SPIFFE ID or group begins like this, or contains a line break. */
  private static final String PREFIX = "member\n";

  private GroupMember() {}

  public static String of(String id, List<String> groups) {
    return prefixOf(id) + String.join("\n", groups) + "\n";
  }

  static String prefixOf(String id) {
    return PREFIX + id + "\n";
  }

  static boolean isGroupMember(String caller) {
    return caller.startsWith(PREFIX);
  }

  static boolean includes(String caller, String id, String group) {
    return caller.startsWith(prefixOf(id)) && caller.contains("\n" + group + "\n");
  }
}
