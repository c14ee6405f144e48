package io.spike.client;

import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.Codec;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/** Decodes a streamed response that has one JSON object per line. A truncated last line is dropped. */
abstract class JsonLinesSink<T> extends OutputStream {

  private final Codec<T> codec;
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();

  JsonLinesSink(Codec<T> codec) {
    this.codec = codec;
  }

  abstract void accept(T decoded) throws IOException;

  @Override
  public final void write(int b) throws IOException {
    if (b != '\n') {
      line.write(b);
      return;
    }
    try {
      accept(codec.decode(line.toByteArray()));
    } catch (BadMessageException e) {
      throw new IOException("cannot parse a watch event", e);
    }
    line.reset();
  }
}
