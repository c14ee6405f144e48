package io.spike.cli.importing.acl;

import java.util.List;
import java.util.Optional;

/** What Vault's rules say about creating tokens. Here a token can create only children, and no orphans. */
public final class TokenAccess {
  public static final String CREATE = "auth/token/create";
  public static final String CREATE_ORPHAN = "auth/token/create-orphan";

  private static final List<String> PATHS = List.of(CREATE, CREATE_ORPHAN);
  private static final String CAPABILITY = "update";

  private TokenAccess() {}

  /** Whether a rule for this path concerns nothing else. */
  public static boolean serves(String path) {
    return PATHS.contains(path);
  }

  public static boolean isReachedBy(VaultRule rule) {
    return PATHS.stream().map(PathGlob::literal).anyMatch(rule.reach()::overlaps);
  }

  /** Whether all tokens with these rules may create children. */
  public static boolean isGranted(VaultAcl acl) {
    return acl.granted(CAPABILITY, Optional::of).covers(PathRange.of(PathGlob.literal(CREATE)));
  }

  /** Whether some tokens with these rules may use this endpoint. */
  public static boolean isPossible(VaultAcl acl, String path) {
    return acl.possible(CAPABILITY, Optional::of).mayContain(path);
  }
}
