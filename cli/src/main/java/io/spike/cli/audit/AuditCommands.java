package io.spike.cli.audit;

import io.spike.cli.command.CommandTable;
import io.spike.cli.export.AuditExport;

/** The {@code spike audit} commands. */
public final class AuditCommands {

  private AuditCommands() {}

  public static CommandTable table() {
    return new CommandTable()
        .withEveryday("query", "who-read", "rotation-debt", "export", "verify")
        .add("checkpoint", () -> AuditCheckpointOrKey.checkpoint())
        .add("consistency", () -> new AuditConsistency())
        .add("key", () -> AuditCheckpointOrKey.key())
        .add("prove", () -> new AuditProve())
        .add("verify", () -> new AuditVerify())
        .add("query", () -> new AuditQueryCommand())
        .add("who-read", () -> AuditExposureReport.whoRead())
        .add("rotation-debt", () -> AuditExposureReport.rotationDebt())
        .add("non-secret-keys", () -> new AuditNonSecretKeys())
        .add("unused", () -> new AuditUnused())
        .add("recording", () -> new AuditRecording())
        .add("retention", () -> new AuditRetention())
        .add("storage", () -> new AuditStorageCommand())
        .add("diff", () -> new AuditDiff())
        .add("replay", () -> new AuditReplay())
        .add("export", () -> new AuditExport());
  }
}
