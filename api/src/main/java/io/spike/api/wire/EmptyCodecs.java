package io.spike.api.wire;

import io.spike.api.EmptyAnswer;

/** JSON codecs for requests and responses that have no fields, other than an error code. */
public final class EmptyCodecs {

  public static final Codec<EmptyAnswer> ANSWER = Codecs.of(EmptyAnswer.class);

  private EmptyCodecs() {}

  /**
   * Checks the body of a request without parameters, such as a list: an object, whose fields are ignored, or null. An
   * empty body is rejected.
   */
  public static void checkRequest(byte[] json) throws BadMessageException {
    try (JsonInput in = JsonInput.of(json)) {
      if (in.beginObject("")) {
        while (in.nextField() != null) {
          in.skip();
        }
      }
      in.finish();
    }
  }

  /** {@code {}}, what clients send to list and to read a shard. */
  public static byte[] request() {
    return new JsonOutput().beginObject().endObject().finish();
  }
}
