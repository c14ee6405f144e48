package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The response to any issuer operation.
 *
 * @param issuers the requested issuer, or all issuers sorted by name; empty after a deletion
 * @param warnings about those issuers; null after a deletion, and absent from a server that is too old to check them
 */
@Json
public record IssuersAnswer(List<Issuer> issuers, @Nullable List<IssuerWarning> warnings,
    @Nullable ErrorCode err) {

  public IssuersAnswer(List<Issuer> issuers, @Nullable ErrorCode err) {
    this(issuers, null, err);
  }
}
