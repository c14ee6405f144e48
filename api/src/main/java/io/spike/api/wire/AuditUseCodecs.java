package io.spike.api.wire;

import io.spike.api.AuditGap;
import io.spike.api.ErrorCode;
import io.spike.api.Position;
import io.spike.api.Recording;
import io.spike.api.Retention;
import io.spike.api.SecretUse;
import io.spike.api.SecretUsesAnswer;
import io.spike.api.SecretUsesRequest;
import io.spike.api.UnusedAnswer;
import io.spike.api.UnusedRequest;
import io.spike.api.WhoCanAnswer;
import io.spike.api.WhoCanRequest;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages of what incidents ask of the audit trail, see {@code openapi.yaml}. */
public final class AuditUseCodecs {

  /** See {@link SecretUsesRequest}. */
  public static final Codec<SecretUsesRequest> USES_REQUEST = new Message<>() {
    final Field<String> path = text("path", SecretUsesRequest::path).optional();
    final Field<String> actor = text("actor", SecretUsesRequest::actor).optional();
    final Field<@Nullable Instant> since = field("since", Kind.orNull(Kind.TIME), SecretUsesRequest::since).optional();
    final Field<@Nullable Instant> until = field("until", Kind.orNull(Kind.TIME), SecretUsesRequest::until).optional();
    final Field<String> after = text("after", SecretUsesRequest::after).optional();
    final Field<List<String>> ignoreKeys = list("ignoreKeys", Kind.TEXT, SecretUsesRequest::ignoreKeys).optional();

    @Override
    SecretUsesRequest make(Found found) {
      return new SecretUsesRequest(found.get(path), found.get(actor), found.get(since), found.get(until),
          found.get(after), found.get(ignoreKeys));
    }
  };
  private static final Message<SecretUse.Carried> CARRIED = new Message<>() {
    final Field<Long> version = number("version", SecretUse.Carried::version);
    final Field<Long> keyCount = number("keyCount", SecretUse.Carried::keyCount);
    final Field<List<String>> keys = list("keys", Kind.TEXT, SecretUse.Carried::keys).optional();
    final Field<Boolean> assumed = bool("assumed", SecretUse.Carried::assumed);

    @Override
    SecretUse.Carried make(Found found) {
      return new SecretUse.Carried(found.get(version), found.get(keyCount), found.get(keys), found.get(assumed));
    }
  };
  private static final Message<SecretUse> USE = new Message<>() {
    final Field<String> path = text("path", SecretUse::path);
    final Field<String> actor = text("actor", SecretUse::actor);
    final Field<Boolean> read = bool("read", SecretUse::read);
    final Field<Boolean> exported = bool("exported", SecretUse::exported).optional();
    final Field<Long> version = number("version", SecretUse::version);
    final Field<Long> count = number("count", SecretUse::count);
    final Field<Instant> first = field("first", Kind.TIME, SecretUse::first);
    final Field<Instant> last = field("last", Kind.TIME, SecretUse::last);
    final Field<String> policy = text("policy", SecretUse::policy);
    final Field<Position> grant = field("grant", Kind.POSITION, SecretUse::grant);
    final Field<SecretUse.State> state = field("state",
        Kind.word(SecretUse.State.GONE, SecretUse.State::wire, SecretUse.State::fromWire), SecretUse::state);
    final Field<Boolean> allowed = bool("allowed", SecretUse::allowed);
    final Field<SecretUse.@Nullable Carried> carried = field("carried", Kind.orNull(CARRIED.kind()), SecretUse::carried)
        .optional();
    final Field<String> tokenOf = text("tokenOf", SecretUse::tokenOf).optional();

    @Override
    SecretUse make(Found found) {
      return new SecretUse(found.get(path), found.get(actor), found.get(read), found.get(exported), found.get(version),
          found.get(count),
          found.get(first), found.get(last), found.get(policy), found.get(grant), found.get(state),
          found.get(allowed), found.get(carried), found.get(tokenOf));
    }
  };
  /** See {@link SecretUsesAnswer}. */
  public static final Codec<SecretUsesAnswer> USES_ANSWER = new Message<>() {
    final Field<List<SecretUse>> uses = list("uses", USE.kind(), SecretUsesAnswer::uses);
    final Field<String> next = text("next", SecretUsesAnswer::next);
    final Field<List<AuditGap>> gaps = list("gaps", AuditGapCodec.GAP, SecretUsesAnswer::gaps).optional();
    final Field<@Nullable ErrorCode> err = err(SecretUsesAnswer::err);

    @Override
    SecretUsesAnswer make(Found found) {
      return new SecretUsesAnswer(found.get(uses), found.get(next), found.get(err), found.get(gaps));
    }
  };

  /** See {@link WhoCanRequest}. */
  public static final Codec<WhoCanRequest> WHO_CAN_REQUEST = new Message<>() {
    final Field<String> path = text("path", WhoCanRequest::path);
    final Field<String> action = text("action", WhoCanRequest::action).optional();

    @Override
    WhoCanRequest make(Found found) {
      return new WhoCanRequest(found.get(path), found.get(action));
    }
  };
  private static final Message<WhoCanAnswer.Able> ABLE = new Message<>() {
    final Field<String> actor = text("actor", WhoCanAnswer.Able::actor);
    final Field<String> policy = text("policy", WhoCanAnswer.Able::policy);
    final Field<Position> grant = field("grant", Kind.POSITION, WhoCanAnswer.Able::grant);
    final Field<Instant> seen = field("seen", Kind.TIME, WhoCanAnswer.Able::seen);

    @Override
    WhoCanAnswer.Able make(Found found) {
      return new WhoCanAnswer.Able(found.get(actor), found.get(policy), found.get(grant), found.get(seen));
    }
  };
  private static final Message<WhoCanAnswer.Admitting> ADMITTING = new Message<>() {
    final Field<String> tenant = text("tenant", WhoCanAnswer.Admitting::tenant);
    final Field<String> policy = text("policy", WhoCanAnswer.Admitting::policy);
    final Field<String> pattern = text("pattern", WhoCanAnswer.Admitting::pattern);
    final Field<Position> grant = field("grant", Kind.POSITION, WhoCanAnswer.Admitting::grant);

    @Override
    WhoCanAnswer.Admitting make(Found found) {
      return new WhoCanAnswer.Admitting(found.get(tenant), found.get(policy), found.get(pattern), found.get(grant));
    }
  };
  /** See {@link WhoCanAnswer}. */
  public static final Codec<WhoCanAnswer> WHO_CAN_ANSWER = new Message<>() {
    final Field<List<WhoCanAnswer.Able>> identities = list("identities", ABLE.kind(), WhoCanAnswer::identities);
    final Field<List<WhoCanAnswer.Admitting>> patterns = list("patterns", ADMITTING.kind(), WhoCanAnswer::patterns);
    final Field<List<AuditGap>> gaps = list("gaps", AuditGapCodec.GAP, WhoCanAnswer::gaps).optional();
    final Field<@Nullable ErrorCode> err = err(WhoCanAnswer::err);

    @Override
    WhoCanAnswer make(Found found) {
      return new WhoCanAnswer(found.get(identities), found.get(patterns), found.get(err), found.get(gaps));
    }
  };

  /** See {@link UnusedRequest}. */
  public static final Codec<UnusedRequest> UNUSED_REQUEST = new Message<>() {
    final Field<@Nullable Instant> since = field("since", Kind.orNull(Kind.TIME), UnusedRequest::since).optional();
    final Field<String> after = text("after", UnusedRequest::after).optional();

    @Override
    UnusedRequest make(Found found) {
      return new UnusedRequest(found.get(since), found.get(after));
    }
  };
  private static final Message<UnusedAnswer.Unused> UNUSED = new Message<>() {
    final Field<String> name = text("name", UnusedAnswer.Unused::name);
    final Field<Instant> written = field("written", Kind.TIME, UnusedAnswer.Unused::written);
    final Field<@Nullable Instant> used = field("used", Kind.orNull(Kind.TIME), UnusedAnswer.Unused::used);

    @Override
    UnusedAnswer.Unused make(Found found) {
      return new UnusedAnswer.Unused(found.get(name), found.get(written), found.get(used));
    }
  };
  /** See {@link UnusedAnswer}. */
  public static final Codec<UnusedAnswer> UNUSED_ANSWER = new Message<>() {
    final Field<List<UnusedAnswer.Unused>> secrets = list("secrets", UNUSED.kind(), UnusedAnswer::secrets);
    final Field<List<UnusedAnswer.Unused>> policies = list("policies", UNUSED.kind(), UnusedAnswer::policies);
    final Field<String> next = text("next", UnusedAnswer::next);
    final Field<List<AuditGap>> gaps = list("gaps", AuditGapCodec.GAP, UnusedAnswer::gaps).optional();
    final Field<@Nullable ErrorCode> err = err(UnusedAnswer::err);

    @Override
    UnusedAnswer make(Found found) {
      return new UnusedAnswer(found.get(secrets), found.get(policies), found.get(next), found.get(err),
          found.get(gaps));
    }
  };

  /** See {@link Recording}. */
  public static final Codec<Recording> RECORDING = new Message<>() {
    final Field<String> tenant = text("tenant", Recording::tenant);
    final Field<String> mode = text("mode", Recording::mode);
    final Field<@Nullable ErrorCode> err = err(Recording::err);

    @Override
    Recording make(Found found) {
      return new Recording(found.get(tenant), found.get(mode), found.get(err));
    }
  };

  /** See {@link Retention}. */
  public static final Codec<Retention> RETENTION = new Message<>() {
    final Field<String> tenant = text("tenant", Retention::tenant);
    final Field<@Nullable Long> answers = field("answers", Kind.orNull(Kind.NUMBER), Retention::answers).optional();
    final Field<@Nullable Long> denials = field("denials", Kind.orNull(Kind.NUMBER), Retention::denials).optional();
    final Field<@Nullable ErrorCode> err = err(Retention::err);

    @Override
    Retention make(Found found) {
      return new Retention(found.get(tenant), found.get(answers), found.get(denials), found.get(err));
    }
  };

  private AuditUseCodecs() {}
}
