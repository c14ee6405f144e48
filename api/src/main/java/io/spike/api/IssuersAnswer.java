package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The response to any issuer operation.
 *
 * @param issuers the requested issuer, or all issuers sorted by name; empty after a deletion
 * @param warnings about those issuers; null after a deletion, and absent from a server that is too old to check them
 * @param changes only from a dry run: what the write would remove, and how it may widen access
 * @param superuserOnly for a pilot, the issuers at which only a superuser can unblock a login or change a setting
 */
@Json
public record IssuersAnswer(List<Issuer> issuers, @Nullable List<IssuerWarning> warnings,
    @OmitEmpty @Nullable List<IssuerChange> changes, @Nullable ErrorCode err, @OmitEmpty List<String> superuserOnly) {
  public IssuersAnswer(List<Issuer> issuers, @Nullable List<IssuerWarning> warnings, @Nullable ErrorCode err) {
    this(issuers, warnings, null, err, List.of());
  }

  public IssuersAnswer(List<Issuer> issuers, @Nullable ErrorCode err) {
    this(issuers, null, err);
  }

  /** For a dry run: false only if the server has proved that the write gives nobody more access. */
  public boolean mayWidenAccess() {
    return changes == null || changes.stream().anyMatch(IssuerChange::mayWiden);
  }
}
