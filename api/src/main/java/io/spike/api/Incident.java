package io.spike.api;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An investigation of what one identity, or one leak, has exposed. The counts cover the items that the caller may see.
 *
 * @param id its number, after {@code TENANT/} if it covers only that tenant; empty in a preview
 * @param subject a login, a subject at any issuer, a SPIFFE ID, the path of a secret or folder, or the words {@code a leaked value}
 * @param subjectType which of these it is
 * @param since the start of the period; null for the beginning of the log
 * @param until its end; null if it lasts as long as the subject's access
 * @param opened who opened it and why; null in a preview
 * @param closed who closed it; null while it is open, also if an item has reopened it
 * @param exposed the number of items that the subject can still use
 * @param replaced the number of those that were changed, but whose revocation nobody has confirmed
 * @param unknown the number of gaps that nobody has acknowledged
 * @param resolved the number of items that evidence or a confirmation has resolved
 * @param accepted the number of accepted risks
 * @param tasks the same counts for the to-do list, which has credentials in place of the items that they cover; null from older nodes
 * @param discarded whether it was closed as a mistake, because no record names its subject; it then has no items
 * @param reopened when a scan found that it is open again, and why; null unless it is open and was closed before
 * @param lastClosed the closing before that
 */
@Json
public record Incident(String id, String subject,
    @JsonField(oneOf = {
        "login", "address", "spiffe-id", "path", "value"}) String subjectType,
    @OmitEmpty @Nullable Instant since, @OmitEmpty @Nullable Instant until, @OmitEmpty @Nullable IncidentEvent opened,
    @OmitEmpty @Nullable IncidentEvent closed, long exposed, long replaced, long unknown, long resolved,
    @OmitEmpty long accepted, @OmitEmpty @Nullable IncidentCounts tasks, @OmitEmpty boolean discarded,
    @OmitEmpty @Nullable IncidentEvent reopened, @OmitEmpty @Nullable IncidentEvent lastClosed) {

  public boolean isOpen() {
    return closed == null;
  }

  /** {@code open}, {@code closed} or {@code discarded}. */
  public String describeState() {
    return isOpen() ? "open" : discarded ? "discarded" : "closed";
  }

  public long unresolved() {
    return exposed + replaced + unknown;
  }
}
