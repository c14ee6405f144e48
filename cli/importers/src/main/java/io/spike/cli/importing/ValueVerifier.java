package io.spike.cli.importing;

import io.spike.api.wire.RawJson;
import io.spike.cli.importing.VerifyReport.Result;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads a secret from both sides as a Vault client does, and compares it. Thread-safe. */
record ValueVerifier(ImportRun run, VerifyReport report) {

  void compare(VaultMount mount, String name) throws IOException, InterruptedException {
    String what = "secret " + mount.path() + name;
    String path = mount.targetPath(name);
    try {
      Optional<RawJson> latest = mount.versioned()
          ? run.source().readVersion(mount.path(), name, 0)
          : run.source().read(VaultApi.encodePath(mount.path() + name));
      if (!mount.versioned() && latest.isEmpty())
        report.add(Result.UNKNOWN, what, "the source lists it, but returned no values");
      else if (compare(what, "the latest version", latest, readHere(path, 0)) && mount.versioned())
        compareHistory(what, mount, name);
      report.countSecret();
    } catch (VaultApi.StatusException e) {
      if (!e.isItemSpecific())
        throw e;
      report.add(Result.UNKNOWN, what, "one side " + e.getMessage());
    }
  }

  private void compareHistory(String what, VaultMount mount, String name) throws IOException, InterruptedException {
    String path = mount.targetPath(name);
    VaultFields metadata = VaultFields
        .of(run.source().read(VaultApi.encodePath(mount.path() + "metadata/" + name)).orElse(RawJson.NULL));
    VaultFields metadataHere = run.target().metadata(path);
    if (metadata.isEmpty())
      report.add(Result.UNKNOWN, what, "the source lists it, but returned no metadata");
    Set<String> fields = VaultMetadataDiff.differingFields(mount, metadata.members(), metadataHere.members());
    if (!fields.isEmpty())
      report.add(Result.DIFFERENT, what, String.join(", ", fields));
    Map<Long, VersionState> there = VersionState.ofAll(metadata);
    Map<Long, VersionState> here = VersionState.ofAll(metadataHere);
    for (long number : Stream.concat(there.keySet().stream(), here.keySet().stream()).distinct().toList()) {
      VersionState inVault = there.getOrDefault(number, VersionState.DESTROYED);
      VersionState state = here.getOrDefault(number, VersionState.DESTROYED);
      String version = "version " + number;
      // No import can copy it, and no client can read it on either side. Check-and-set needs the newest number, though.
      if (inVault == VersionState.DELETED && state == VersionState.DESTROYED
          && here.keySet().stream().anyMatch(each -> each >= number))
        run.report().warn(what, version + " is deleted, and only Vault can undelete it; if you need it, copy it first");
      else if (state != inVault)
        report.add(state.compareTo(inVault) < 0 ? Result.WIDER : Result.MISSING, what, version + " is "
            + (there.containsKey(number) ? inVault.word() : "absent") + " in Vault, and "
            + (here.containsKey(number) ? state.word() : "absent") + " here");
      else if (state == VersionState.LIVE
          && compare(what, version, run.source().readVersion(mount.path(), name, number), readHere(path, number))
          && expires(metadata, number) != expires(metadataHere, number))
        report.add(Result.DIFFERENT, what, version + " expires on only one side");
    }
  }

  private static boolean expires(VaultFields metadata, long number) {
    return !metadata.object("versions").object(Long.toString(number)).text("deletion_time").isEmpty();
  }

  private Optional<RawJson> readHere(String path, long version) throws IOException, InterruptedException {
    return run.target().vaultApi().readVersion("secret/", path, version);
  }

  /** Closes both, and returns whether they are equal. */
  private boolean compare(String what, String version, Optional<RawJson> there, Optional<RawJson> here) {
    boolean isEqual = there.isPresent() && here.isPresent()
        ? there.get().isEquivalent(here.get())
        : there.isEmpty() && here.isEmpty();
    there.ifPresent(RawJson::close);
    here.ifPresent(RawJson::close);
    if (!isEqual && there.isEmpty())
      report.add(Result.WIDER, what, version + " can be read only here");
    else if (!isEqual)
      report.add(here.isEmpty() ? Result.MISSING : Result.DIFFERENT, what, "the values of " + version);
    return isEqual;
  }
}
