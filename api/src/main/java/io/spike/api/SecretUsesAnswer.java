package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The response to a {@link SecretUsesRequest}.
 *
 * @param uses unordered; a use may appear again on the next page, for the caller to merge
 * @param next the cursor for the next page, empty for the last; a page may be empty without being the last
 * @param err null on success
 * @param gaps what the result leaves out; empty if it is complete
 * @param login the request's login filter
 * @param copies whether values were followed into other secrets, which earlier versions never do
 * @param settingMatches how many secrets the page leaves out because only ordinary settings match, such as a port. Counting
 *     stops early for common settings, and another page may count a secret again
 * @param openIncidents the IDs of the open incidents: all for the rotation debt, and those about the identity for its uses
 * @param notes the gaps that an administrator has acknowledged
 * @param progress on some pages before the last, if the request asks for it
 */
@Json
public record SecretUsesAnswer(List<SecretUse> uses, String next, @Nullable ErrorCode err,
    @OmitEmpty List<AuditGap> gaps, @OmitEmpty String login, @OmitEmpty boolean copies,
    @OmitEmpty long settingMatches, @OmitEmpty List<String> openIncidents, @OmitEmpty List<String> notes,
    @OmitEmpty @Nullable ScanProgress progress) {

  public SecretUsesAnswer {
    uses = List.copyOf(uses);
    gaps = List.copyOf(gaps);
    openIncidents = List.copyOf(openIncidents);
    notes = List.copyOf(notes);
  }

  /** A result without incidents. */
  public SecretUsesAnswer(List<SecretUse> uses, String next, @Nullable ErrorCode err, List<AuditGap> gaps, String login,
      boolean copies, long settingMatches) {
    this(uses, next, err, gaps, login, copies, settingMatches, List.of(), List.of(), null);
  }

  /** Returns a copy with what incidents change. */
  public SecretUsesAnswer with(List<SecretUse> otherUses, String otherNext, List<AuditGap> otherGaps,
      List<String> incidents, List<String> otherNotes) {
    return new SecretUsesAnswer(otherUses, otherNext, err, otherGaps, login, copies, settingMatches, incidents,
        otherNotes, progress);
  }

  public SecretUsesAnswer withProgress(@Nullable ScanProgress other) {
    return new SecretUsesAnswer(uses, next, err, gaps, login, copies, settingMatches, openIncidents, notes, other);
  }

  /** A result that leaves out no matches on settings. */
  public SecretUsesAnswer(List<SecretUse> uses, String next, @Nullable ErrorCode err, List<AuditGap> gaps, String login,
      boolean copies) {
    this(uses, next, err, gaps, login, copies, 0);
  }
}
