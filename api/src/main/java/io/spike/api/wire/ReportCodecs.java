package io.spike.api.wire;

import io.spike.api.AuditGap;
import io.spike.api.DiffAnswer;
import io.spike.api.DiffRequest;
import io.spike.api.Difference;
import io.spike.api.ErrorCode;
import io.spike.api.Position;
import io.spike.api.WhyAnswer;
import io.spike.api.WhyRequest;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages of reports on the log, see {@code openapi.yaml}. */
public final class ReportCodecs {

  /** See {@link DiffRequest}. */
  public static final Codec<DiffRequest> DIFF_REQUEST = new Message<>() {
    final Field<String> from = text("from", DiffRequest::from);
    final Field<String> to = text("to", DiffRequest::to).optional();
    final Field<Long> next = number("next", DiffRequest::next).optional();

    @Override
    DiffRequest make(Found found) {
      return new DiffRequest(found.get(from), found.get(to), found.get(next));
    }
  };
  private static final Message<Difference> DIFFERENCE = new Message<>() {
    final Field<String> subject = text("subject", Difference::subject);
    final Field<String> name = text("name", Difference::name);
    final Field<String> tenant = text("tenant", Difference::tenant).optional();
    final Field<String> before = text("before", Difference::before);
    final Field<String> after = text("after", Difference::after);
    final Field<List<String>> kinds = list("kinds", Kind.TEXT, Difference::kinds);
    final Field<List<String>> actors = list("actors", Kind.TEXT, Difference::actors);
    final Field<Long> entries = number("entries", Difference::entries);
    final Field<Position> position = field("position", Kind.POSITION, Difference::position);
    final Field<Instant> time = field("time", Kind.TIME, Difference::time);

    @Override
    Difference make(Found found) {
      return new Difference(found.get(subject), found.get(name), found.get(tenant), found.get(before),
          found.get(after), found.get(kinds), found.get(actors), found.get(entries), found.get(position),
          found.get(time));
    }
  };
  /** See {@link DiffAnswer}. */
  public static final Codec<DiffAnswer> DIFF_ANSWER = new Message<>() {
    final Field<Position> from = field("from", Kind.POSITION, DiffAnswer::from);
    final Field<Position> to = field("to", Kind.POSITION, DiffAnswer::to);
    final Field<List<Difference>> differences = list("differences", DIFFERENCE.kind(), DiffAnswer::differences);
    final Field<Long> next = number("next", DiffAnswer::next).optional();
    final Field<List<AuditGap>> gaps = list("gaps", AuditGapCodec.GAP, DiffAnswer::gaps).optional();
    final Field<@Nullable ErrorCode> err = err(DiffAnswer::err);

    @Override
    DiffAnswer make(Found found) {
      return new DiffAnswer(found.get(from), found.get(to), found.get(differences), found.get(next), found.get(err),
          found.get(gaps));
    }
  };

  /** See {@link WhyRequest}. */
  public static final Codec<WhyRequest> WHY_REQUEST = new Message<>() {
    final Field<String> reference = text("reference", WhyRequest::reference);

    @Override
    WhyRequest make(Found found) {
      return new WhyRequest(found.get(reference));
    }
  };
  private static final Message<WhyAnswer.Near> NEAR = new Message<>() {
    final Field<String> policy = text("policy", WhyAnswer.Near::policy);
    final Field<Long> version = number("version", WhyAnswer.Near::version);
    final Field<String> missing = text("missing", WhyAnswer.Near::missing);
    final Field<String> spiffeIdPattern = text("spiffeidPattern", WhyAnswer.Near::spiffeIdPattern);
    final Field<String> pathPattern = text("pathPattern", WhyAnswer.Near::pathPattern);
    final Field<String> author = text("author", WhyAnswer.Near::author);
    final Field<Position> position = field("position", Kind.POSITION, WhyAnswer.Near::position);

    @Override
    WhyAnswer.Near make(Found found) {
      return new WhyAnswer.Near(found.get(policy), found.get(version), found.get(missing), found.get(spiffeIdPattern),
          found.get(pathPattern), found.get(author), found.get(position));
    }
  };
  private static final Message<WhyAnswer.Lost> LOST = new Message<>() {
    final Field<String> policy = text("policy", WhyAnswer.Lost::policy);
    final Field<Long> version = number("version", WhyAnswer.Lost::version);
    final Field<String> change = text("change", WhyAnswer.Lost::change);
    final Field<String> author = text("author", WhyAnswer.Lost::author);
    final Field<Position> position = field("position", Kind.POSITION, WhyAnswer.Lost::position);
    final Field<Instant> time = field("time", Kind.TIME, WhyAnswer.Lost::time);

    @Override
    WhyAnswer.Lost make(Found found) {
      return new WhyAnswer.Lost(found.get(policy), found.get(version), found.get(change), found.get(author),
          found.get(position), found.get(time));
    }
  };
  /** See {@link WhyAnswer}. */
  public static final Codec<WhyAnswer> WHY_ANSWER = new Message<>() {
    final Field<Position> position = field("position", Kind.POSITION, WhyAnswer::position);
    final Field<Instant> time = field("time", Kind.TIME, WhyAnswer::time);
    final Field<String> actor = text("actor", WhyAnswer::actor);
    final Field<String> operation = text("operation", WhyAnswer::operation);
    final Field<String> path = text("path", WhyAnswer::path);
    final Field<String> rule = text("rule", WhyAnswer::rule);
    final Field<Long> count = number("count", WhyAnswer::count);
    final Field<List<WhyAnswer.Near>> near = list("near", NEAR.kind(), WhyAnswer::near);
    final Field<WhyAnswer.@Nullable Lost> lost = field("lost", Kind.orNull(LOST.kind()), WhyAnswer::lost);
    final Field<Boolean> allowedNow = bool("allowedNow", WhyAnswer::allowedNow);
    final Field<List<AuditGap>> gaps = list("gaps", AuditGapCodec.GAP, WhyAnswer::gaps).optional();
    final Field<@Nullable ErrorCode> err = err(WhyAnswer::err);

    @Override
    WhyAnswer make(Found found) {
      return new WhyAnswer(found.get(position), found.get(time), found.get(actor), found.get(operation),
          found.get(path), found.get(rule), found.get(count), found.get(near), found.get(lost), found.get(allowedNow),
          found.get(err), found.get(gaps));
    }
  };

  private ReportCodecs() {}

  /** One as a JSON object without line breaks. */
  public static byte[] line(Difference difference) {
    return DIFFERENCE.encode(difference);
  }
}
