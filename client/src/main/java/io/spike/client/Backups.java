package io.spike.client;

import io.spike.api.endpoint.OperatorEndpoints;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** Backups of the whole cluster; from {@link SpikeClient#backups()}, and fails as that does. */
public final class Backups {

  private final SpikeClient client;

  Backups(SpikeClient client) {
    this.client = client;
  }

  /**
   * Writes a backup of now; for superuser pilots.
   *
   * @param file gets the bytes as they come; where this throws, it may have some of them
   * @throws IOException where {@code file} cannot be written
   */
  public void save(OutputStream file) throws IOException {
    // Of unknown length, so that the server is given the time that it takes to write it.
    client.pass(OperatorEndpoints.SAVE_BACKUP, new Upload(InputStream::nullInputStream, -1, true), file);
  }

  /**
   * Has an empty cluster take the next part of a backup, in their order; for the restore role alone. The same part may be given again.
   *
   * @param part as the file has it
   */
  public void restore(byte[] part) {
    client.call(OperatorEndpoints.RESTORE_BACKUP, part);
  }
}
