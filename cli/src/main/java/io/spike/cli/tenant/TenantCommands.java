package io.spike.cli.tenant;

import io.spike.cli.command.CommandTable;
import io.spike.cli.importing.TenantImport;
import io.spike.cli.keys.TenantHoldKey;
import io.spike.cli.tenancy.TenantManifests;

/** The {@code spike tenant} commands. */
public final class TenantCommands {

  private TenantCommands() {}

  public static CommandTable table() {
    return new CommandTable()
        .withEveryday("create", "list", "get", "update", "usage")
        .add("create", () -> TenantWrite.create())
        .add("list", () -> TenantGet.list())
        .add("get", () -> TenantGet.get())
        .add("update", () -> TenantWrite.update())
        .add("suspend", () -> TenantStateChange.suspend())
        .add("resume", () -> TenantStateChange.resume())
        .add("seal", () -> new TenantSeal())
        .add("unseal", () -> new TenantUnseal())
        .add("erase", () -> new TenantErase())
        .add("usage", () -> TenantGet.usage())
        .add("close", () -> TenantStateChange.close())
        .add("open", () -> TenantStateChange.open())
        .add("break-glass", () -> new TenantBreakGlass())
        .add("grants", () -> new TenantGrants())
        .add("restore", () -> new TenantRestore())
        .add("get-import-key", () -> new TenantImportKey())
        .add("export", () -> new TenantExport())
        .add("import", () -> new TenantImport())
        .add("hold-key", () -> new TenantHoldKey())
        .add("return-key", () -> TenantStateChange.returnKey())
        .add("spire-entries", () -> new TenantSpireEntries())
        .add("manifests", () -> new TenantManifests())
        .add("advise", () -> new TenantAdvise());
  }
}
