package io.spike.cli.audit;

import io.spike.cli.command.CommandTable;
import io.spike.cli.export.AuditExport;
import io.spike.cli.export.AuditTail;

/** The {@code spike audit} commands. */
public final class AuditCommands {

  private AuditCommands() {}

  /** Returns the commands in the order that help lists them. */
  public static CommandTable table() {
    return new CommandTable()
        .add("checkpoint", () -> AuditCheckpointOrKey.checkpoint())
        .add("consistency", () -> new AuditConsistency())
        .add("key", () -> AuditCheckpointOrKey.key())
        .add("prove", () -> new AuditProve())
        .add("verify", () -> new AuditVerify())
        .add("query", () -> new AuditQueryCommand())
        .add("who-read", () -> AuditExposureReport.whoRead())
        .add("who-can", () -> new AuditWhoCan())
        .add("blast-radius", () -> AuditExposureReport.blastRadiusCommand())
        .add("rotation-debt", () -> AuditExposureReport.rotationDebt())
        .add("non-secret-keys", () -> new AuditNonSecretKeys())
        .add("unused", () -> new AuditUnused())
        .add("recording", () -> new AuditRecording())
        .add("retention", () -> new AuditRetention())
        .add("storage", () -> new AuditStorageCommand())
        .add("diff", () -> new AuditDiff())
        .add("replay", () -> new AuditReplay())
        .add("tail", () -> new AuditTail())
        .add("export", () -> new AuditExport());
  }
}
