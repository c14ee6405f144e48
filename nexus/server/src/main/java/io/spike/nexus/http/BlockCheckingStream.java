package io.spike.nexus.http;

import io.spike.nexus.access.DeniedException;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.Permissions;
import io.spike.nexus.call.BulkInputStream;
import java.io.IOException;
import java.io.InputStream;

/** Aborts a download once its caller is blocked. Not thread-safe. */
final class BlockCheckingStream extends BulkInputStream {

  private final InputStream source;
  private final Permissions permissions;

  private BlockCheckingStream(InputStream source, Permissions permissions) {
    this.source = source;
    this.permissions = permissions;
  }

  /** A watch checks its own credential, so that it can tell a cache what to drop. */
  static HttpResponse wrap(HttpResponse response, Permissions permissions) {
    HttpResponse.StreamedBody body = response.streamed();
    return body == null || permissions.access().operation() == Operation.WATCH
        ? response
        : response.withStreamedBody(
            new HttpResponse.StreamedBody(body.length(), new BlockCheckingStream(body.bytes(), permissions)));
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    try {
      permissions.requireNotBlocked();
    } catch (DeniedException e) {
      throw new IOException("the response stream was aborted", e);
    }
    return source.read(into, offset, length);
  }

  @Override
  public void close() throws IOException {
    source.close();
  }
}
