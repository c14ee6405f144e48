package io.spike.api.wire;

import io.spike.api.Change;
import io.spike.api.ErrorCode;
import io.spike.api.ExplainAnswer;
import io.spike.api.Json;
import io.spike.api.JsonField;
import io.spike.api.OmitEmpty;
import io.spike.api.PolicyAnswer;
import io.spike.api.PolicyDetails;
import io.spike.api.Position;
import io.spike.api.PutPolicyRequest;
import io.spike.api.SecretMetadata;
import io.spike.api.TimeLimit;
import io.spike.api.WatchEnd;
import io.spike.api.WatchLine;
import io.spike.api.access.PolicyMarker;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The messages whose JSON does not have the shape of their Java type. */
final class IrregularCodecs {

  /** What Go SPIKE writes in an error response in place of a policy. */
  private static final PolicyDetails NO_POLICY = new PolicyDetails("", "", "", List.of(), SecretMetadata.ZERO_TIME,
      SecretMetadata.ZERO_TIME, 0);

  private IrregularCodecs() {}

  static Codec<?> of(Class<?> type) {
    if (type == PolicyAnswer.class)
      return new PolicyAnswerCodec();
    if (type == WatchLine.class)
      return new WatchLineCodec();
    throw new IllegalArgumentException(type.getName() + " has no JSON codec: annotate the record with @Json");
  }

  /**
   * A policy as SPIKE writes it.
   *
   * @param id the same as {@code name}; clients of SPIKE 0.8.0 send it back
   * @param name unique name of the policy
   * @param spiffiedPattern RE2 pattern that can match anywhere in a SPIFFE ID; the misspelled name is part of SPIKE's format
   * @param pathPattern RE2 pattern that can match anywhere in a path
   * @param permissions any of {@code read}, {@code write}, {@code list}, {@code execute}, {@code super}, {@code put},
   *     {@code metadata}, {@code get}, {@code delete} and {@code undelete}; also {@code has-exclusions} if it has any,
   *     and {@code has-time-limit} if it has one
   * @param createdAt when the policy took effect
   * @param updatedAt when this version was written
   * @param version version number for check-and-set, starting at 1
   * @param excludePatterns RE2 patterns for the paths that this policy does not grant
   * @param timeLimit absent if it gives access at all times
   */
  @Json(replaces = PolicyDetails.class)
  record Policy(String id, String name, @JsonField(alias = "spiffeidPattern") String spiffiedPattern,
      String pathPattern, @Nullable List<String> permissions, Instant createdAt, Instant updatedAt,
      @OmitEmpty long version, @OmitEmpty List<String> excludePatterns, @OmitEmpty @Nullable TimeLimit timeLimit) {

    static Policy of(PolicyDetails policy) {
      return new Policy(policy.name(), policy.name(), policy.spiffeIdPattern(), policy.pathPattern(),
          policy.equals(NO_POLICY)
              ? null
              : PolicyMarker.TIME_LIMIT.addTo(
                  PolicyMarker.EXCLUSIONS.addTo(policy.permissions(), !policy.excludePatterns().isEmpty()),
                  policy.timeLimit() != null),
          policy.createdAt(), policy.updatedAt(), policy.version(), policy.excludePatterns(), policy.timeLimit());
    }

    PolicyDetails toMessage() {
      return new PolicyDetails(name, spiffiedPattern, pathPattern,
          withoutMarkers(Objects.requireNonNullElse(permissions, List.of()), excludePatterns, timeLimit), createdAt,
          updatedAt, version, excludePatterns, timeLimit);
    }
  }

  /**
   * Creates or replaces a policy.
   *
   * @param cas the expected active version (extension), 0 for none; empty for no check
   * @param excludePatterns RE2 patterns for the paths that this policy does not grant (extension)
   * @param removeExclusions whether a policy without exclusions may replace one that has some (extension)
   * @param timeLimit when it gives access; add {@code has-time-limit} to the permissions, so that a server that does not
   *     know this field rejects it (extension)
   * @param permanent whether a policy without a time limit may replace one that has one (extension)
   */
  @Json(replaces = PutPolicyRequest.class)
  record PutPolicy(String name, String spiffeidPattern, String pathPattern, List<String> permissions,
      @OmitEmpty OptionalLong cas, @OmitEmpty List<String> excludePatterns, @OmitEmpty boolean removeExclusions,
      @OmitEmpty @Nullable TimeLimit timeLimit, @OmitEmpty boolean permanent) {

    static PutPolicy of(PutPolicyRequest policy) {
      return new PutPolicy(policy.name(), policy.spiffeIdPattern(), policy.pathPattern(),
          PolicyMarker.TIME_LIMIT.addTo(policy.permissions(), policy.timeLimit() != null), policy.cas(),
          policy.excludePatterns(), policy.removeExclusions(), policy.timeLimit(), policy.permanent());
    }

    PutPolicyRequest toMessage() {
      return new PutPolicyRequest(name, spiffeidPattern, pathPattern,
          withoutMarkers(permissions, excludePatterns, timeLimit), cas, excludePatterns, removeExclusions, timeLimit,
          permanent);
    }
  }

  private static List<String> withoutMarkers(List<String> permissions, List<String> excludePatterns,
      @Nullable TimeLimit timeLimit) {
    return PolicyMarker.TIME_LIMIT.removeFrom(
        PolicyMarker.EXCLUSIONS.removeFrom(permissions, !excludePatterns.isEmpty()),
        timeLimit != null);
  }

  /**
   * A policy that fails one condition, with the fields of its version inline.
   *
   * @param position position of the entry that wrote this version
   * @param missing the condition that it fails, such as {@code does not permit it}
   */
  @Json(replaces = ExplainAnswer.Near.class)
  record NearMatch(String name, long version, Position position, String missing) {

    static NearMatch of(ExplainAnswer.Near near) {
      return new NearMatch(near.policy().name(), near.policy().version(), near.policy().position(), near.missing());
    }

    ExplainAnswer.Near toMessage() {
      return new ExplainAnswer.Near(new ExplainAnswer.PolicyVersion(name, version, position), missing);
    }
  }

  /** The policy's fields and the error share one object. */
  private static final class PolicyAnswerCodec implements Codec<PolicyAnswer> {

    @Override
    public PolicyAnswer decode(byte[] json) throws BadMessageException {
      ErrorCode err = EmptyAnswerCodec.INSTANCE.decode(json).err();
      return new PolicyAnswer(err == null ? PolicyDetailsCodec.INSTANCE.decode(json) : null, err);
    }

    @Override
    public byte[] encode(PolicyAnswer answer) {
      JsonOutput out = new JsonOutput().beginObject();
      PolicyDetailsCodec.INSTANCE.writeFields(out, Objects.requireNonNullElse(answer.policy(), NO_POLICY));
      ErrorCode err = answer.err();
      if (err != null)
        out.name("err").string(err.wire());
      return out.endObject().finish();
    }

    @Override
    public @Nullable ErrorCode errorOf(PolicyAnswer answer) {
      return answer.err();
    }
  }

  /** A change, or the end of the watch. Older clients read the end as a heartbeat. */
  private static final class WatchLineCodec implements Codec<WatchLine> {

    @Override
    public WatchLine decode(byte[] json) throws BadMessageException {
      Change change = ChangeCodec.INSTANCE.decode(json);
      return change.isNone() && EmptyAnswerCodec.INSTANCE.decode(json).err() != null
          ? WatchEndCodec.INSTANCE.decode(json)
          : change;
    }

    @Override
    public byte[] encode(WatchLine line) {
      return switch (line) {
        case Change change -> ChangeCodec.INSTANCE.encode(change);
        case WatchEnd end -> WatchEndCodec.INSTANCE.encode(end);
      };
    }
  }
}
