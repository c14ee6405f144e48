package io.spike.api.wire;

import io.spike.api.ErrorCode;
import io.spike.api.LogAnswer;
import io.spike.api.LogEntry;
import io.spike.api.LogEntry.Access;
import io.spike.api.LogEntry.Descriptor;
import io.spike.api.LogEntry.Part;
import io.spike.api.LogRequest;
import io.spike.api.Position;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages of {@code /v1/audit/log}, see {@code openapi.yaml}. */
public final class LogCodecs {

  /** See {@link LogRequest}. */
  public static final Codec<LogRequest> REQUEST = new Message<>() {
    final Field<Long> from = number("from", LogRequest::from);
    final Field<Long> to = number("to", LogRequest::to);
    final Field<String> kind = text("kind", LogRequest::kind);

    @Override
    LogRequest make(Found found) {
      return new LogRequest(found.get(from), found.get(to), found.get(kind));
    }
  };

  private static final Message<Descriptor> DESCRIPTOR = new Message<>() {
    final Field<String> actor = text("actor", Descriptor::actor);
    final Field<String> path = text("path", Descriptor::path);
    final Field<String> policy = text("policy", Descriptor::policy);
    final Field<String> reason = text("reason", Descriptor::reason);
    final Field<String> address = text("address", Descriptor::address);
    final Field<String> operation = text("operation", Descriptor::operation);
    final Field<String> presenter = text("presenter", Descriptor::presenter).optional();

    @Override
    Descriptor make(Found found) {
      return new Descriptor(found.get(actor), found.get(path), found.get(policy), found.get(reason),
          found.get(address), found.get(operation), found.get(presenter));
    }
  };
  private static final Message<Part> PART = new Message<>() {
    final Field<Long> part = number("part", each -> (long) each.part());
    final Field<Long> size = number("size", Part::size);
    final Field<String> commitment = text("commitment", Part::commitment);
    final Field<Boolean> kept = bool("kept", Part::kept);

    @Override
    Part make(Found found) {
      return new Part(found.get(part).intValue(), found.get(size), found.get(commitment), found.get(kept));
    }
  };
  private static final Message<Access> ACCESS = new Message<>() {
    final Field<Long> number = number("number", Access::number);
    final Field<Instant> time = field("time", Kind.TIME, Access::time);
    final Field<String> actor = text("actor", Access::actor);
    final Field<String> operation = text("operation", Access::operation);
    final Field<String> path = text("path", Access::path);
    final Field<String> policy = text("policy", Access::policy);
    final Field<String> address = text("address", Access::address);
    final Field<String> request = text("request", Access::request);
    final Field<String> outcome = text("outcome", Access::outcome);
    final Field<Long> version = number("version", Access::version).optional();
    final Field<Long> count = field("count", Kind.NUMBER.absent(1L), Access::count).optional();
    final Field<String> presenter = text("presenter", Access::presenter).optional();

    @Override
    Access make(Found found) {
      return new Access(found.get(number), found.get(time), found.get(actor), found.get(operation), found.get(path),
          found.get(policy), found.get(address), found.get(request), found.get(outcome),
          found.get(version), found.get(count), found.get(presenter));
    }
  };
  private static final Message<LogEntry> ENTRY = new Message<>() {
    final Field<Position> position = field("position", Kind.POSITION, LogEntry::position);
    final Field<Instant> time = field("time", Kind.TIME, LogEntry::time);
    final Field<Long> tenant = number("tenant", LogEntry::tenant);
    final Field<@Nullable String> tenantName = textOrNull("tenantName", LogEntry::tenantName);
    final Field<String> kind = text("kind", LogEntry::kind);
    final Field<Long> version = number("version", LogEntry::version);
    final Field<String> facts = text("facts", LogEntry::facts);
    final Field<@Nullable Descriptor> descriptor = field("descriptor", Kind.orNull(DESCRIPTOR.kind()),
        LogEntry::descriptor);
    final Field<Instant> stamp = field("stamp", Kind.TIME, LogEntry::stamp);
    final Field<Long> generation = number("generation", LogEntry::generation);
    final Field<Long> previous = number("previous", LogEntry::previous);
    final Field<Long> ordinal = number("ordinal", entry -> (long) entry.ordinal());
    final Field<Long> count = number("count", entry -> (long) entry.count());
    final Field<Long> size = number("size", entry -> (long) entry.size());
    final Field<String> leaf = text("leaf", LogEntry::leaf);
    final Field<String> stream = text("stream", LogEntry::stream);
    final Field<String> actorId = text("actorId", LogEntry::actorId);
    final Field<String> request = text("request", LogEntry::request);
    final Field<List<Part>> parts = list("parts", PART.kind(), LogEntry::parts);
    final Field<List<Access>> accesses = list("accesses", ACCESS.kind(), LogEntry::accesses).optional();
    final Field<String> withheld = text("withheld", LogEntry::withheld).optional();

    @Override
    LogEntry make(Found found) {
      return new LogEntry(found.get(position), found.get(time), found.get(stamp), found.get(tenant),
          found.get(tenantName), found.get(kind), found.get(version), found.get(generation), found.get(previous),
          found.get(ordinal).intValue(), found.get(count).intValue(), found.get(size).intValue(), found.get(leaf),
          found.get(facts), found.get(stream), found.get(actorId), found.get(request), found.get(parts),
          found.get(descriptor), found.get(accesses), found.get(withheld));
    }
  };
  /** See {@link LogAnswer}. */
  public static final Codec<LogAnswer> ANSWER = new Message<>() {
    final Field<List<LogEntry>> entries = list("entries", ENTRY.kind(), LogAnswer::entries);
    final Field<Long> next = number("next", LogAnswer::next);
    final Field<Long> newest = number("newest", LogAnswer::newest);
    final Field<@Nullable ErrorCode> err = err(LogAnswer::err);

    @Override
    LogAnswer make(Found found) {
      return new LogAnswer(found.get(entries), found.get(next), found.get(newest), found.get(err));
    }
  };

  private LogCodecs() {}

  /** One entry as a JSON object without line breaks. */
  public static byte[] line(LogEntry entry) {
    return ENTRY.encode(entry);
  }
}
