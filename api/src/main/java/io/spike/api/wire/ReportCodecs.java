package io.spike.api.wire;

import io.spike.api.DiffAnswer;
import io.spike.api.DiffRequest;
import io.spike.api.Difference;
import io.spike.api.WhyAnswer;
import io.spike.api.WhyRequest;

/** JSON codecs for two audit reports: what changed between two times (diff), and why a request was denied. */
public final class ReportCodecs {

  public static final Codec<DiffRequest> DIFF_REQUEST = Codecs.of(DiffRequest.class);
  public static final Codec<DiffAnswer> DIFF_ANSWER = Codecs.of(DiffAnswer.class);
  public static final Codec<WhyRequest> WHY_REQUEST = Codecs.of(WhyRequest.class);
  public static final Codec<WhyAnswer> WHY_ANSWER = Codecs.of(WhyAnswer.class);

  private ReportCodecs() {}

  /** Encodes one item as a JSON object without line breaks. */
  public static byte[] line(Difference difference) {
    return DifferenceCodec.INSTANCE.encode(difference);
  }
}
