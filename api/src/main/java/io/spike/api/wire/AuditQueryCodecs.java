package io.spike.api.wire;

import io.spike.api.AuditGap;
import io.spike.api.AuditPage;
import io.spike.api.AuditQuery;
import io.spike.api.AuditRecord;
import io.spike.api.ErrorCode;
import io.spike.api.Position;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages of {@code /v1/audit/query}, see {@code openapi.yaml}. */
public final class AuditQueryCodecs {

  /** See {@link AuditQuery}. */
  public static final Codec<AuditQuery> QUERY = new Message<>() {
    final Field<@Nullable String> tenant = textOrNull("tenant", AuditQuery::tenant).optional();
    final Field<String> actor = text("actor", AuditQuery::actor).optional();
    final Field<String> path = text("path", AuditQuery::path).optional();
    final Field<String> prefix = text("prefix", AuditQuery::prefix).optional();
    final Field<String> operation = text("operation", AuditQuery::operation).optional();
    final Field<String> outcome = text("outcome", AuditQuery::outcome).optional();
    final Field<String> policy = text("policy", AuditQuery::policy).optional();
    final Field<String> request = text("request", AuditQuery::request).optional();
    final Field<String> node = text("node", AuditQuery::node).optional();
    final Field<@Nullable Instant> since = field("since", Kind.orNull(Kind.TIME), AuditQuery::since).optional();
    final Field<@Nullable Instant> until = field("until", Kind.orNull(Kind.TIME), AuditQuery::until).optional();
    final Field<Long> from = number("from", AuditQuery::from).optional();
    final Field<Long> to = number("to", AuditQuery::to).optional();
    final Field<String> after = text("after", AuditQuery::after).optional();
    final Field<Long> limit = number("limit", AuditQuery::limit).optional();
    final Field<String> groupBy = text("groupBy", AuditQuery::groupBy).optional();

    @Override
    AuditQuery make(Found found) {
      return new AuditQuery(found.get(tenant), found.get(actor), found.get(path), found.get(prefix),
          found.get(operation), found.get(outcome), found.get(policy), found.get(request), found.get(node),
          found.get(since), found.get(until), found.get(from), found.get(to), found.get(after), found.get(limit),
          found.get(groupBy));
    }
  };

  private static final Message<AuditRecord> RECORD = new Message<>() {
    final Field<Position> position = field("position", Kind.POSITION, AuditRecord::position);
    final Field<Long> ordinal = number("ordinal", AuditRecord::ordinal).optional();
    final Field<Instant> time = field("time", Kind.TIME, AuditRecord::time);
    final Field<Instant> last = field("last", Kind.TIME, AuditRecord::last);
    final Field<Long> count = number("count", AuditRecord::count);
    final Field<String> tenant = text("tenant", AuditRecord::tenant);
    final Field<String> actor = text("actor", AuditRecord::actor);
    final Field<String> operation = text("operation", AuditRecord::operation);
    final Field<String> path = text("path", AuditRecord::path);
    final Field<Long> version = number("version", AuditRecord::version);
    final Field<String> policy = text("policy", AuditRecord::policy);
    final Field<String> outcome = text("outcome", AuditRecord::outcome);
    final Field<String> node = text("node", AuditRecord::node);
    final Field<String> request = text("request", AuditRecord::request);
    final Field<String> address = text("address", AuditRecord::address);
    final Field<String> presenter = text("presenter", AuditRecord::presenter).optional();

    @Override
    AuditRecord make(Found found) {
      return new AuditRecord(found.get(position), found.get(ordinal), found.get(time), found.get(last),
          found.get(count),
          found.get(tenant), found.get(actor), found.get(operation), found.get(path), found.get(version),
          found.get(policy), found.get(outcome), found.get(node), found.get(request), found.get(address),
          found.get(presenter));
    }
  };
  private static final Message<AuditPage.Group> GROUP = new Message<>() {
    final Field<String> key = text("key", AuditPage.Group::key);
    final Field<Long> count = number("count", AuditPage.Group::count);

    @Override
    AuditPage.Group make(Found found) {
      return new AuditPage.Group(found.get(key), found.get(count));
    }
  };
  /** See {@link AuditPage}. */
  public static final Codec<AuditPage> PAGE = new Message<>() {
    final Field<List<AuditRecord>> records = list("records", RECORD.kind(), AuditPage::records);
    final Field<List<AuditPage.Group>> groups = list("groups", GROUP.kind(), AuditPage::groups).optional();
    final Field<String> next = text("next", AuditPage::next);
    final Field<Long> first = number("first", AuditPage::first);
    final Field<Long> last = number("last", AuditPage::last);
    final Field<List<AuditGap>> gaps = list("gaps", AuditGapCodec.GAP, AuditPage::gaps).optional();
    final Field<@Nullable ErrorCode> err = err(AuditPage::err);

    @Override
    AuditPage make(Found found) {
      return new AuditPage(found.get(records), found.get(groups), found.get(next), found.get(first),
          found.get(last), found.get(err), found.get(gaps));
    }
  };

  private AuditQueryCodecs() {}

  /** One record as a JSON object without line breaks. */
  public static byte[] line(AuditRecord record) {
    return RECORD.encode(record);
  }
}
