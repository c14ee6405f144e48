package io.spike.nexus.backupservice;

import io.spike.nexus.backup.BackupName;
import java.time.Instant;

/** What scheduled backups need from continuous backup. */
public interface Shipping {

  /** Whether increments are being written. */
  boolean isActive();

  /** Whether no unbroken chain leads from this backup to the present, so that a new one is due. */
  boolean isBrokenAfter(BackupName backup);

  /** Has the entries up to this one uploaded now; false if that is failing, or not done by the deadline. */
  boolean awaitUpload(long sequence, Instant deadline) throws InterruptedException;
}
