package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a subject stands for, and the filter that selects its audit records: either {@code actor} or {@code login}.
 *
 * @param actor a SPIFFE ID or, if no single ID or login selects all its records, the subject itself
 * @param login {@code ISSUER:SUBJECT}, in which {@code *} matches any text
 * @param spiffeIds the IDs of which every credential is the subject's
 * @param logins those to block, as {@code ISSUER:SUBJECT}
 * @param coveredLogins its further logins, for which those blocks hold too
 * @param gaps why it may have other logins or IDs
 * @param obstacle why it cannot be blocked, or have its tokens revoked; empty if it can
 */
@Json
public record ResolveSubjectResponse(@OmitEmpty String actor, @OmitEmpty String login, @Nullable ErrorCode err,
    @OmitEmpty List<String> spiffeIds, @OmitEmpty List<String> logins, @OmitEmpty List<String> coveredLogins,
    @OmitEmpty List<AuditGap> gaps, @OmitEmpty String obstacle) {
  /** Only a filter. */
  public ResolveSubjectResponse(String actor, String login, @Nullable ErrorCode err) {
    this(actor, login, err, List.of(), List.of(), List.of(), List.of(), "");
  }
}
