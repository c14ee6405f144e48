package io.spike.cli.importing;

import io.spike.api.ErrorCode;
import io.spike.api.ImportTransitKeyRequest;
import io.spike.api.ImportTransitKeyResponse;
import io.spike.api.endpoint.CipherEndpoints;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Imports the keys of one transit mount, and only reads from Vault. The mount's alias need not exist yet. Methods throw
 * {@link IOException} or {@link SpikeException} for errors that affect all keys.
 *
 * @param mount its path, in Vault and here
 */
record TransitImporter(VaultApi source, SpikeClient client, ImportReport report, String tenant, boolean dryRun,
    String mount) {
  TransitImporter {
    mount = mount.endsWith("/") ? mount : mount + "/";
  }

  /** Something that Vault has, and that is missing, different or unknown here. */
  record Difference(String what, String reason) {}

  /**
   * @param differences empty only if every key of Vault is here, with its versions and settings
   * @param matchingKeys the names, within the mount, of the keys that hold Vault's material
   */
  record Verification(List<Difference> differences, Set<String> matchingKeys) {}

  /**
   * Returns the names, within the mount, of the keys that now hold Vault's material; in a dry run, that would. Any other name may
   * belong to an unrelated key, to which Vault's policies must not apply.
   */
  Set<String> importKeys(Predicate<String> isSelected) throws IOException, InterruptedException {
    Set<String> imported = new TreeSet<>();
    sendKeys(isSelected, dryRun, report::skip, (key, response) -> {
      imported.add(key.name());
      describeChange(response).ifPresent(change -> report.addChange(describe(key.name()), change
          + (key.rotatesAutomatically()
              ? "; it rotates automatically, so encrypt on only one side until the last import"
              : "")));
    });
    return imported;
  }

  /** Changes nothing on either side, nor the report. Keys and later versions that exist only here are no difference. */
  Verification verify(Predicate<String> isSelected) throws IOException, InterruptedException {
    List<Difference> differences = new ArrayList<>();
    Set<String> matching = new TreeSet<>();
    sendKeys(isSelected, true, (what, reason) -> differences.add(new Difference(what, reason)), (key, response) -> {
      if (!response.created())
        matching.add(key.name());
      describeChange(response).ifPresent(change -> differences.add(new Difference(describe(key.name()),
          (response.created() ? "it is missing" : "it differs") + " here; an import would " + change)));
    });
    return new Verification(differences, matching);
  }

  private void sendKeys(Predicate<String> isSelected, boolean onlyCompare, BiConsumer<String, String> omitted,
      BiConsumer<VaultTransitKey, ImportTransitKeyResponse> accepted) throws IOException, InterruptedException {
    for (String name : listKeys(omitted).stream().filter(isSelected).toList()) {
      try {
        VaultTransitKey key = VaultTransitKey.read(source, mount, name);
        ImportTransitKeyResponse response = send(key, onlyCompare);
        accepted.accept(key, response);
        if (response.settingsDiffer())
          omitted.accept(describe(name),
              "its settings differ from Vault's, and are kept because it was configured or trimmed here; "
                  + "compare 'vault read " + mount + "keys/" + name + "' on both sides, and make them equal");
        if (response.firstVersion() > key.firstKeptVersion())
          omitted.accept(describe(name),
              "its versions below " + response.firstVersion() + " are only in Vault; trim them there, or run "
                  + key.configCommand("min_decryption_version=" + key.firstKeptVersion())
                  + " there and import again, which adds them unless the key was configured or trimmed here");
      } catch (VaultTransitKey.UnavailableException e) {
        omitted.accept(describe(name), String.valueOf(e.getMessage()));
      }
    }
  }

  private List<String> listKeys(BiConsumer<String, String> omitted) throws IOException, InterruptedException {
    try {
      return source.list(VaultApi.encodePath(mount + "keys"));
    } catch (VaultApi.StatusException e) {
      if (!e.isItemSpecific())
        throw e;
      omitted.accept("transit keys of " + mount,
          "Vault " + e.getMessage() + "; let the token list " + mount + "keys, and import again");
      return List.of();
    }
  }

  private ImportTransitKeyResponse send(VaultTransitKey key, boolean onlyCompare)
      throws IOException, InterruptedException, VaultTransitKey.UnavailableException {
    try (ImportTransitKeyRequest request = key.export(source, tenant, onlyCompare)) {
      return client.call(CipherEndpoints.IMPORT_TRANSIT_KEY, request);
    } catch (SpikeException e) {
      if (e.kind() == SpikeException.Kind.CONFLICT)
        throw new VaultTransitKey.UnavailableException(
            e.getMessage() + "; it is unchanged. If it has encrypted nothing here, delete it "
                + "here and import with --recreate-keys; otherwise " + VaultTransitKey.REENCRYPT);
      // The limit on keys leaves room for everything else.
      throw new VaultTransitKey.UnavailableException(e.code() == ErrorCode.TENANT_LIMIT_REACHED
          ? "rejected by this cluster: " + e.getMessage()
          : ImportTarget.describeRejection(e));
    }
  }

  String describe(String name) {
    return "transit key " + mount + name;
  }

  private static Optional<String> describeChange(ImportTransitKeyResponse response) {
    List<String> changes = new ArrayList<>();
    int added = response.addedVersions();
    if (added > 0)
      changes.add((response.created() ? "create it with " : "add ") + added + (added == 1 ? " version" : " versions"));
    if (response.settingsChanged())
      changes.add("take Vault's settings");
    return changes.isEmpty() ? Optional.empty() : Optional.of(String.join(" and ", changes));
  }
}
