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
        .add("checkpoint", () -> AuditText.checkpoint())
        .add("consistency", () -> new AuditConsistency())
        .add("key", () -> AuditText.key())
        .add("prove", () -> new AuditProve())
        .add("verify", () -> new AuditVerify())
        .add("query", () -> new AuditSearch())
        .add("who-read", () -> AuditUses.whoRead())
        .add("who-can", () -> new AuditWhoCan())
        .add("blast-radius", () -> AuditUses.blastRadiusCommand())
        .add("rotation-debt", () -> AuditUses.rotationDebt())
        .add("unused", () -> new AuditUnused())
        .add("recording", () -> new AuditRecording())
        .add("retention", () -> new AuditRetention())
        .add("diff", () -> new AuditDiff())
        .add("replay", () -> new AuditReplay())
        .add("tail", () -> new AuditTail())
        .add("export", () -> new AuditExport());
  }
}
