package io.spike.api.wire;

import io.spike.api.EmptyAnswer;

/** JSON codecs for requests and responses that have no fields, other than an error code. */
public final class EmptyCodecs {

  public static final Codec<EmptyAnswer> ANSWER = Codecs.of(EmptyAnswer.class);

  private EmptyCodecs() {}

  /** The body of list and of reading a shard: an object or null, its fields ignored; but never an empty body. */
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
