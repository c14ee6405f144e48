package io.spike.client;

import io.spike.api.DeleteBackupsRequest;
import io.spike.api.DeleteBackupsResponse;
import io.spike.api.endpoint.OperatorEndpoints;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** Cluster backup and restore. Obtained from {@link SpikeClient#backups()}; throws the same exceptions. */
public final class Backups {

  private final SpikeClient client;

  Backups(SpikeClient client) {
    this.client = client;
  }

  /**
   * Writes a backup of the current state. Requires the superuser role.
   *
   * @param file receives the backup as it arrives; may hold partial output if this method throws
   * @throws IOException if {@code file} cannot be written
   */
  public void save(OutputStream file) throws IOException {
    // Declared with unknown length so that the server gets enough time to write the backup.
    client.stream(OperatorEndpoints.SAVE_BACKUP, new Upload(InputStream::nullInputStream, -1, true), file);
  }

  /**
   * Restores the next chunk of a backup into an empty cluster. Chunks must be sent in order and may be repeated.
   * Requires the restore role.
   *
   * @param part the chunk as stored in the backup file
   */
  public void restore(byte[] part) {
    client.call(OperatorEndpoints.RESTORE_BACKUP, part);
  }

  /** Like {@link #restore}, for a copy that runs beside the original and changes nothing outside itself. */
  public void rehearse(byte[] chunk) {
    client.call(OperatorEndpoints.REHEARSE_BACKUP, chunk);
  }

  /** Deletes another history's scheduled backups. Requires the superuser role. */
  public DeleteBackupsResponse delete(DeleteBackupsRequest request) {
    return client.call(OperatorEndpoints.DELETE_BACKUPS, request);
  }
}
