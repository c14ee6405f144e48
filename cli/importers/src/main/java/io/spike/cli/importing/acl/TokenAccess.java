package io.spike.cli.importing.acl;

import java.util.List;
import java.util.Optional;

/** What Vault's rules say about creating tokens. Both endpoints count, because every created token is an orphan here. */
public final class TokenAccess {
  private static final List<String> PATHS = List.of("auth/token/create", "auth/token/create-orphan");
  private static final String CAPABILITY = "update";

  private TokenAccess() {}

  /** Whether a rule for this path concerns nothing else. */
  public static boolean serves(String path) {
    return PATHS.contains(path);
  }

  public static boolean isReachedBy(VaultRule rule) {
    return PATHS.stream().map(PathGlob::literal).anyMatch(rule.reach()::overlaps);
  }

  /** Whether all tokens with these rules may create tokens. */
  public static boolean isGranted(VaultAcl acl) {
    return PATHS.stream().map(PathGlob::literal).map(PathRange::of)
        .anyMatch(acl.granted(CAPABILITY, Optional::of)::covers);
  }

  /** Whether some tokens with these rules may. */
  public static boolean isPossible(VaultAcl acl) {
    return PATHS.stream().anyMatch(acl.possible(CAPABILITY, Optional::of)::mayContain);
  }
}
