package io.spike.api.wire;

import io.spike.api.AuditBundle;
import io.spike.api.AuditBundle.AuditRecord;
import io.spike.api.AuditBundle.OpenedPart;
import io.spike.api.ConsistencyProof;
import io.spike.api.ConsistencyRequest;
import io.spike.api.AuditFindings;
import io.spike.api.AuditHistory;
import io.spike.api.AuditSpan;
import io.spike.api.ProveRequest;
import io.spike.api.SpanRequest;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The messages of the audit routes, see {@code openapi.yaml}.
 *
 * <p>A bundle is evidence, so it is read strictly, unlike all other messages: a field that is unknown, twice there or
 * written in another case is refused, since people and programs might take different ones for the truth.
 */
public final class AuditCodecs {

  private static final String BUNDLE_NAME = "a bundle";
  private static final String SPAN_NAME = "a span";
  private static final String FINDINGS_NAME = "a file of findings";
  /** What null is read as where a number belongs: none that an entry has. */
  private static final Kind<Long> NUMBER_OR_NONE = Kind.NUMBER.absent(-1L);
  private static final Kind<Integer> PART_NUMBER = new Kind<Integer>(0, AuditCodecs::part, JsonOutput::number);
  private static final Kind<byte[]> BASE64 = new Kind<>(new byte[0], (in, field, _) -> base64(in, field),
      JsonOutput::base64);
  private static final Kind<List<byte[]>> HASHES = array(BASE64);

  /** See {@link ProveRequest}. */
  public static final Codec<ProveRequest> PROVE_REQUEST = new Message<>() {
    final Field<Long> sequence = number("sequence", ProveRequest::sequence);

    @Override
    ProveRequest make(Found found) {
      return new ProveRequest(found.get(sequence));
    }
  };
  /** See {@link ConsistencyRequest}. */
  public static final Codec<ConsistencyRequest> CONSISTENCY_REQUEST = new Message<>() {
    final Field<Long> size = number("size", ConsistencyRequest::size);
    final Field<Long> to = number("to", ConsistencyRequest::to).optional();

    @Override
    ConsistencyRequest make(Found found) {
      return new ConsistencyRequest(found.get(size), found.get(to));
    }
  };
  /**
   * See {@link ConsistencyProof}. Nothing in it is read by people, and each byte is covered by the signature or by the roots: later
   * fields do no harm.
   */
  public static final Codec<ConsistencyProof> CONSISTENCY_PROOF = new Message<>() {
    final Field<String> checkpoint = text("checkpoint", ConsistencyProof::checkpoint);
    final Field<List<byte[]>> consistency = field("consistency", HASHES, ConsistencyProof::consistency);

    @Override
    ConsistencyProof make(Found found) {
      return new ConsistencyProof(found.get(checkpoint), found.get(consistency));
    }
  };

  private static final Message<OpenedPart> PART = new Message<>(BUNDLE_NAME) {
    final Field<Integer> part = field("part", PART_NUMBER, OpenedPart::part);
    final Field<byte[]> salt = field("salt", BASE64, OpenedPart::salt);
    final Field<byte[]> content = field("content", BASE64, OpenedPart::content);

    @Override
    OpenedPart make(Found found) {
      return new OpenedPart(found.get(part), found.get(salt), found.get(content));
    }
  };
  private static final Message<AuditRecord> RECORD = new Message<>(BUNDLE_NAME) {
    final Field<String> time = text("time", AuditRecord::time);
    final Field<Long> tenant = field("tenant", NUMBER_OR_NONE, AuditRecord::tenant);
    final Field<String> kind = text("kind", AuditRecord::kind);
    final Field<Long> version = field("version", NUMBER_OR_NONE, AuditRecord::version);
    final Field<@Nullable String> actor = textOrNull("actor", AuditRecord::actor);
    final Field<@Nullable String> path = textOrNull("path", AuditRecord::path);
    final Field<@Nullable String> policy = textOrNull("policy", AuditRecord::policy);
    final Field<@Nullable String> reason = textOrNull("reason", AuditRecord::reason);
    final Field<@Nullable String> address = textOrNull("address", AuditRecord::address);
    final Field<@Nullable String> operation = textOrNull("operation", AuditRecord::operation);

    @Override
    AuditRecord make(Found found) {
      return new AuditRecord(found.get(time), found.get(tenant), found.get(kind), found.get(version),
          found.get(actor), found.get(path), found.get(policy), found.get(reason), found.get(address),
          found.get(operation));
    }
  };
  /** See {@link AuditBundle}. */
  public static final Codec<AuditBundle> BUNDLE = new Message<>(BUNDLE_NAME) {
    final Field<String> format = text("format", AuditBundle::format);
    final Field<String> logKey = text("logKey", AuditBundle::logKey);
    final Field<String> checkpoint = text("checkpoint", AuditBundle::checkpoint);
    final Field<Long> sequence = number("sequence", AuditBundle::sequence);
    final Field<byte[]> entry = field("entry", BASE64, AuditBundle::entry);
    final Field<List<byte[]>> inclusion = field("inclusion", HASHES, AuditBundle::inclusion);
    final Field<List<OpenedPart>> parts = field("parts", array(PART.kind()), AuditBundle::parts);
    final Field<AuditRecord> record = field("record", RECORD.kind(), AuditBundle::record);

    @Override
    AuditBundle make(Found found) {
      return new AuditBundle(found.get(format), found.get(logKey), found.get(checkpoint), found.get(sequence),
          found.get(entry), found.get(inclusion), found.get(parts), found.get(record));
    }
  };

  /** See {@link SpanRequest}. */
  public static final Codec<SpanRequest> SPAN_REQUEST = new Message<>() {
    final Field<Long> first = number("first", SpanRequest::first);
    final Field<Long> last = number("last", SpanRequest::last);
    final Field<Boolean> support = bool("support", SpanRequest::support).optional();

    @Override
    SpanRequest make(Found found) {
      return new SpanRequest(found.get(first), found.get(last), found.get(support));
    }
  };
  private static final Message<AuditSpan.Entry> SPAN_ENTRY = new Message<>(SPAN_NAME) {
    final Field<byte[]> entry = field("entry", BASE64, AuditSpan.Entry::entry);
    final Field<List<OpenedPart>> parts = field("parts", array(PART.kind()), AuditSpan.Entry::parts);
    final Field<byte[]> seed = field("seed", BASE64, AuditSpan.Entry::seed);
    final Field<List<byte[]>> answers = field("answers", HASHES, AuditSpan.Entry::answers);

    @Override
    AuditSpan.Entry make(Found found) {
      return new AuditSpan.Entry(found.get(entry), found.get(parts), found.get(seed), found.get(answers));
    }
  };
  private static final Message<AuditSpan.Support> SUPPORT = new Message<>(SPAN_NAME) {
    final Field<byte[]> entry = field("entry", BASE64, AuditSpan.Support::entry);
    final Field<List<byte[]>> inclusion = field("inclusion", HASHES, AuditSpan.Support::inclusion);
    final Field<List<OpenedPart>> parts = field("parts", array(PART.kind()), AuditSpan.Support::parts);

    @Override
    AuditSpan.Support make(Found found) {
      return new AuditSpan.Support(found.get(entry), found.get(inclusion), found.get(parts));
    }
  };
  private static final Message<AuditSpan> WHOLE_SPAN = new Message<>(SPAN_NAME) {
    final Field<String> format = text("format", AuditSpan::format);
    final Field<String> logKey = text("logKey", AuditSpan::logKey);
    final Field<String> checkpoint = text("checkpoint", AuditSpan::checkpoint);
    final Field<Long> first = number("first", AuditSpan::first);
    final Field<List<byte[]>> beside = field("beside", HASHES, AuditSpan::beside);
    final Field<List<AuditSpan.Entry>> entries = field("entries", array(SPAN_ENTRY.kind()), AuditSpan::entries);
    final Field<List<AuditSpan.Support>> support = field("support", array(SUPPORT.kind()), AuditSpan::support)
        .optional();

    @Override
    AuditSpan make(Found found) {
      return new AuditSpan(found.get(format), found.get(logKey), found.get(checkpoint), found.get(first),
          found.get(beside), found.get(entries), found.get(support));
    }
  };

  /** See {@link AuditSpan}. */
  public static final Codec<AuditSpan> SPAN = WHOLE_SPAN;
  private static final Message<AuditFindings.Found> FOUND = new Message<>(FINDINGS_NAME) {
    final Field<Long> sequence = field("sequence", NUMBER_OR_NONE, AuditFindings.Found::sequence);
    final Field<Long> ordinal = field("ordinal", NUMBER_OR_NONE, AuditFindings.Found::ordinal);

    @Override
    AuditFindings.Found make(Found found) {
      return new AuditFindings.Found(found.get(sequence), found.get(ordinal));
    }
  };
  /** See {@link AuditFindings}. */
  public static final Codec<AuditFindings> FINDINGS = new Message<>(FINDINGS_NAME) {
    final Field<String> format = text("format", AuditFindings::format);
    final Field<String> query = text("query", AuditFindings::query);
    final Field<List<AuditFindings.Found>> records = field("found", array(FOUND.kind()), AuditFindings::found);
    final Field<AuditSpan> span = field("span", WHOLE_SPAN.kind(), AuditFindings::span);

    @Override
    AuditFindings make(Found found) {
      return new AuditFindings(found.get(format), found.get(query), found.get(records), found.get(span));
    }
  };

  /** See {@link AuditHistory}. */
  public static final Codec<AuditHistory> HISTORY = new Message<>("a history") {
    final Field<String> format = text("format", AuditHistory::format);
    final Field<String> logKey = text("logKey", AuditHistory::logKey);
    final Field<String> checkpoint = text("checkpoint", AuditHistory::checkpoint);
    final Field<Long> tenant = field("tenant", NUMBER_OR_NONE, AuditHistory::tenant);
    final Field<Long> first = number("first", AuditHistory::first);
    final Field<Long> last = number("last", AuditHistory::last);
    final Field<List<byte[]>> beside = field("beside", HASHES, AuditHistory::beside);
    final Field<List<AuditSpan.Entry>> entries = field("entries", array(SPAN_ENTRY.kind()), AuditHistory::entries);
    final Field<byte[]> signature = field("signature", BASE64, AuditHistory::signature);

    @Override
    AuditHistory make(Found found) {
      return new AuditHistory(found.get(format), found.get(logKey), found.get(checkpoint), found.get(tenant),
          found.get(first), found.get(last), found.get(beside), found.get(entries), found.get(signature));
    }
  };

  private AuditCodecs() {}

  /** An array that null does not stand for. */
  private static <E> Kind<List<E>> array(Kind<E> element) {
    Kind<List<E>> list = Kind.list(element);
    return new Kind<>(List.of(), (in, field, old) -> {
      if (in.isNull())
        throw new BadMessageException("field '" + field + "' is not an array");
      return list.reader().read(in, field, old);
    }, list.writer());
  }

  private static int part(JsonInput in, String field, int old) throws BadMessageException {
    long part = in.integer(field, old);
    if (part < 1 || part > 255)
      throw new BadMessageException("field '" + field + "' is not a number from 1 to 255");
    return (int) part;
  }

  private static byte[] base64(JsonInput in, String field) throws BadMessageException {
    String text = in.string(field, "");
    try {
      byte[] bytes = Base64.getDecoder().decode(text);
      if (Base64.getEncoder().encodeToString(bytes).equals(text))
        return bytes;
    } catch (IllegalArgumentException _) {
      // falls through to the one sentence
    }
    throw new BadMessageException("field '" + field + "' is not padded base64");
  }
}
