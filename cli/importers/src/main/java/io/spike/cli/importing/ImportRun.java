package io.spike.cli.importing;

/** What the parts of one import from Vault share. */
record ImportRun(VaultApi source, VaultScope scope, ImportTarget target, Provenance provenance, ConfigWrites writes,
    Pruning pruning,
    ImportReport report) {}
