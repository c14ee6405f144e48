package io.spike.cli.holder;

import io.spike.api.HoldersResponse;
import io.spike.api.UncoveredBackup;
import io.spike.cli.output.Table;
import java.io.PrintStream;
import java.time.Instant;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;

/** Prints the holders of recovery shards. */
public final class HolderTable {

  private HolderTable() {}

  public static void print(HoldersResponse holders, PrintStream out) {
    Table table = new Table("HOLDER", "FINGERPRINT", "STATE", "LAST PROOF", "KEY EXPIRES");
    holders.holders().forEach(holder -> table.row(holder.name(), holder.fingerprint(), holder.state(),
        dateOf(holder.lastProof()), dateOf(holder.expiresAt())));
    table.print(out);
    out.println();
    out.println(holders.summary());
    holders.uncoveredBackups().forEach(backup -> out.println(describe(backup)));
  }

  /** The lines of {@code spike status}. */
  public static void printStatus(HoldersResponse holders, PrintStream out) {
    String indent = " ".repeat(10);
    out.println("Holders   " + holders.summary());
    holders.holders().forEach(holder -> out
        .println(indent + holder.name() + ": " + holder.state() + ", last proof " + dateOf(holder.lastProof())));
    holders.uncoveredBackups().forEach(backup -> out.println(indent + describe(backup)));
  }

  private static String describe(UncoveredBackup backup) {
    return backup.file() + " (root epoch " + backup.rootEpoch() + ") needs " + backup.needs();
  }

  private static String dateOf(@Nullable Instant time) {
    return time == null ? "never" : time.atOffset(ZoneOffset.UTC).toLocalDate().toString();
  }
}
