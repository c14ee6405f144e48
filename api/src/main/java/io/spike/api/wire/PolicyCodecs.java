package io.spike.api.wire;

import io.spike.api.ErrorCode;
import io.spike.api.ListPoliciesAnswer;
import io.spike.api.ListPoliciesRequest;
import io.spike.api.PolicyAnswer;
import io.spike.api.PolicyDetails;
import io.spike.api.PolicyIdRequest;
import io.spike.api.PutPolicyRequest;
import io.spike.api.SecretMetadata;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The messages of SPIKE's policy routes. Requests say {@code spiffeidPattern}, answers {@code spiffiedPattern}: the slip is
 * part of the format. Answers fill {@code id} with the name, for clients of SPIKE 0.8.0, which send it back.
 */
public final class PolicyCodecs {

  /** See {@link PutPolicyRequest}. */
  public static final Codec<PutPolicyRequest> PUT_REQUEST = new PutRequest(false);
  /** See {@link PolicyIdRequest}. */
  public static final Codec<PolicyIdRequest> ID_REQUEST = new Message<>() {
    final Field<String> id = text("id", PolicyIdRequest::id);
    final Field<Long> version = number("version", PolicyIdRequest::version).optional();
    final Field<OptionalLong> cas = field("cas", Kind.CAS, PolicyIdRequest::cas).optional();

    @Override
    PolicyIdRequest make(Found found) {
      return new PolicyIdRequest(found.get(id), found.get(cas), found.get(version));
    }
  };
  /** See {@link ListPoliciesRequest}. */
  public static final Codec<ListPoliciesRequest> LIST_REQUEST = new Message<>() {
    final Field<String> spiffeIdPattern = text("spiffeidPattern", ListPoliciesRequest::spiffeIdPattern);
    final Field<String> pathPattern = text("pathPattern", ListPoliciesRequest::pathPattern);

    @Override
    ListPoliciesRequest make(Found found) {
      return new ListPoliciesRequest(found.get(spiffeIdPattern), found.get(pathPattern));
    }
  };

  /** What stands in an answer that has no policy, but for its permissions, which are null. */
  private static final PolicyDetails NONE = new PolicyDetails("", "", "", List.of(), SecretMetadata.ZERO_TIME,
      SecretMetadata.ZERO_TIME, 0);
  private static final Message<PolicyDetails> DETAILS = new Message<>() {
    {
      text("id", PolicyDetails::name);
    }
    final Field<String> name = text("name", PolicyDetails::name);
    final Field<String> spiffeIdPattern = text("spiffiedPattern", PolicyDetails::spiffeIdPattern)
        .alias("spiffeidPattern");
    final Field<String> pathPattern = text("pathPattern", PolicyDetails::pathPattern);
    final Field<@Nullable List<String>> permissions = field("permissions", Kind.orNull(Kind.list(Kind.TEXT)),
        policy -> policy.equals(NONE) ? null : policy.permissions());
    final Field<Instant> created = field("createdAt", Kind.TIME, PolicyDetails::createdAt);
    final Field<Instant> updated = field("updatedAt", Kind.TIME, PolicyDetails::updatedAt);
    final Field<Long> version = number("version", PolicyDetails::version).optional();

    @Override
    PolicyDetails make(Found found) {
      return new PolicyDetails(found.get(name), found.get(spiffeIdPattern), found.get(pathPattern),
          Objects.requireNonNullElse(found.get(permissions), List.of()), found.get(created), found.get(updated),
          found.get(version));
    }
  };
  /** See {@link ListPoliciesAnswer}. */
  public static final Codec<ListPoliciesAnswer> LIST_ANSWER = new Message<>() {
    final Field<@Nullable List<PolicyDetails>> policies = field("policies", Kind.orNull(Kind.list(DETAILS.kind())),
        ListPoliciesAnswer::policies);
    final Field<@Nullable ErrorCode> err = err(ListPoliciesAnswer::err);

    @Override
    ListPoliciesAnswer make(Found found) {
      return new ListPoliciesAnswer(found.get(policies), found.get(err));
    }
  };
  /** See {@link PolicyAnswer}: the fields of the policy and the error stand in one object. */
  public static final Codec<PolicyAnswer> ANSWER = new Codec<>() {

    @Override
    public PolicyAnswer decode(byte[] json) throws BadMessageException {
      ErrorCode err = EmptyCodecs.ANSWER.decode(json).err();
      return new PolicyAnswer(err == null ? DETAILS.decode(json) : null, err);
    }

    @Override
    public byte[] encode(PolicyAnswer answer) {
      JsonOutput out = new JsonOutput().beginObject();
      DETAILS.writeFields(out, Objects.requireNonNullElse(answer.policy(), NONE));
      ErrorCode err = answer.err();
      if (err != null)
        out.name("err").string(err.wire());
      return out.endObject().finish();
    }
  };

  private PolicyCodecs() {}

  /** An array of whole policies, each as {@link #ANSWER} has it. */
  public static byte[] list(List<PolicyDetails> policies) {
    JsonOutput out = new JsonOutput().beginArray();
    for (PolicyDetails policy : policies) {
      DETAILS.writeFields(out.beginObject(), policy);
      out.endObject();
    }
    return out.endArray().finish();
  }

  /** An array of ids and names alone, as SPIKE's command prints a list. */
  public static byte[] names(List<PolicyDetails> policies) {
    JsonOutput out = new JsonOutput().beginArray();
    policies.forEach(policy -> out.beginObject().name("id").string(policy.name()).name("name").string(policy.name())
        .endObject());
    return out.endArray().finish();
  }

  /** A policy as somebody wishes it. */
  static final class PutRequest extends Message<PutPolicyRequest> {

    private final Field<String> name = text("name", PutPolicyRequest::name);
    private final Field<String> spiffeIdPattern = text("spiffeidPattern", PutPolicyRequest::spiffeIdPattern);
    private final Field<String> pathPattern = text("pathPattern", PutPolicyRequest::pathPattern);
    private final Field<List<String>> permissions = list("permissions", Kind.TEXT, PutPolicyRequest::permissions);
    private final Field<OptionalLong> cas = field("cas", Kind.CAS, PutPolicyRequest::cas).optional();

    /** {@code asAnswered}: whether the field may be misspelt as in answers. */
    PutRequest(boolean asAnswered) {
      if (asAnswered)
        spiffeIdPattern.alias("spiffiedPattern");
    }

    @Override
    PutPolicyRequest make(Found found) {
      return new PutPolicyRequest(found.get(name), found.get(spiffeIdPattern), found.get(pathPattern),
          found.get(permissions), found.get(cas));
    }
  }
}
