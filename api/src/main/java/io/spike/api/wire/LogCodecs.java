package io.spike.api.wire;

import io.spike.api.LogAnswer;
import io.spike.api.LogEntry;
import io.spike.api.LogRequest;

/** JSON codecs for {@code /v1/audit/log}, which lists entries of the event log. */
public final class LogCodecs {

  public static final Codec<LogRequest> REQUEST = Codecs.of(LogRequest.class);
  public static final Codec<LogAnswer> ANSWER = Codecs.of(LogAnswer.class);

  private LogCodecs() {}

  /** One entry as a JSON object without line breaks. */
  public static byte[] line(LogEntry entry) {
    return LogEntryCodec.INSTANCE.encode(entry);
  }
}
