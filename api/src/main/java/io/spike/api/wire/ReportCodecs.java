package io.spike.api.wire;

import io.spike.api.DiffAnswer;
import io.spike.api.DiffRequest;
import io.spike.api.Difference;
import io.spike.api.WhyAnswer;
import io.spike.api.WhyRequest;

/** The messages of reports on the log, see {@code openapi.yaml}. */
public final class ReportCodecs {

  public static final Codec<DiffRequest> DIFF_REQUEST = Codecs.of(DiffRequest.class);
  public static final Codec<DiffAnswer> DIFF_ANSWER = Codecs.of(DiffAnswer.class);
  public static final Codec<WhyRequest> WHY_REQUEST = Codecs.of(WhyRequest.class);
  public static final Codec<WhyAnswer> WHY_ANSWER = Codecs.of(WhyAnswer.class);

  private ReportCodecs() {}

  /** One as a JSON object without line breaks. */
  public static byte[] line(Difference difference) {
    return DifferenceCodec.INSTANCE.encode(difference);
  }
}
