package io.spike.cli.importing;

import io.spike.api.ImportSecretRequest;
import io.spike.api.PolicyDetails;
import io.spike.api.SecretValues;
import io.spike.cli.command.Console;
import io.spike.cli.command.Progress;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Imports from another SPIKE deployment: secrets first, so that no policy grants access to missing data. Existing data
 * is kept, so an import can be resumed. Values are wiped after use. Not thread-safe.
 */
final class SpikeSourceImporter {

  private static final String SOURCE = "the source";
  private static final String TARGET = "this cluster";

  private final SpikeClient source;
  private final SpikeClient target;
  private final boolean dryRun;
  private final ImportReport report;
  private final Console console;

  SpikeSourceImporter(SpikeClient source, SpikeClient target, boolean dryRun, ImportReport report, Console console) {
    this.source = source;
    this.target = target;
    this.dryRun = dryRun;
    this.report = report;
    this.console = console;
  }

  /** Throws {@link SpikeException} on a fatal error; data imported until then is kept. */
  void run() {
    List<String> paths = listSourcePaths();
    console.hint("the source has " + paths.size() + " secrets");
    try (Progress progress = Progress.start(console, "importing", "secrets", paths.size())) {
      for (String path : paths) {
        importSecret(path);
        progress.advance(1);
      }
    }
    importPolicies();
    report.markComplete();
  }

  // ---- secrets

  private List<String> listSourcePaths() {
    try {
      return source.list();
    } catch (SpikeException e) {
      throw abort(SOURCE, e);
    }
  }

  private void importSecret(String path) {
    SourceSecret secret;
    try {
      secret = SourceSecret.read(source, path);
    } catch (SpikeException e) {
      report.skipSecret(path, e.kind() == SpikeException.Kind.NOT_FOUND
          ? "it has no live version, and SPIKE does not return deleted versions"
          : sourceSkipReason(e));
      return;
    }
    secret.deletedVersions().forEach(number -> report.skipVersion(path, number,
        "it is deleted in the source, and SPIKE does not return deleted versions"));
    SortedMap<Long, Instant> versions = new TreeMap<>(secret.liveVersions());
    while (secret.maxVersions() > 0 && versions.size() > secret.maxVersions()) {
      report.skipVersion(path, versions.firstKey(), "the secret keeps at most " + secret.maxVersions() + " versions");
      versions.remove(versions.firstKey());
    }
    if (!secret.hasVersionTimestamps())
      report.skipSecret(path,
          "the source does not report when its versions were written; they get the secret's timestamp");
    // Include existing versions: Go SPIKE can reuse a number and its timestamp for a different value.
    for (Map.Entry<Long, Instant> version : versions.entrySet()) {
      if (!importVersion(path, version.getKey(), version.getValue(), secret))
        return;
    }
  }

  /** Whether to continue with later versions. A skipped version could not be inserted below them afterwards. */
  private boolean importVersion(String path, long number, Instant created, SourceSecret secret) {
    SecretValues values;
    try {
      values = source.get(path, number);
    } catch (SpikeException e) {
      report.skipVersion(path, number, sourceSkipReason(e) + "; later versions were also skipped");
      return false;
    }
    try (ImportSecretRequest request = new ImportSecretRequest(path, number, values, created,
        secret.metadata().createdTime(), secret.maxVersions(), dryRun)) {
      send(request);
    }
    return true;
  }

  private void send(ImportSecretRequest request) {
    try {
      report.countVersion(target.importSecret(request));
    } catch (SpikeException e) {
      report.skipVersion(request.path(), request.version(), targetSkipReason(e));
    }
  }

  // ---- policies

  private void importPolicies() {
    List<PolicyDetails> sourcePolicies;
    try {
      sourcePolicies = source.policies("", "");
    } catch (SpikeException e) {
      report.skipPolicies(sourceSkipReason(e));
      return;
    }
    try {
      PolicyImporter importer = new PolicyImporter(target, dryRun, report);
      sourcePolicies.forEach(policy -> importPolicy(policy, importer));
    } catch (SpikeException e) {
      throw abort(TARGET, e);
    }
  }

  private void importPolicy(PolicyDetails listed, PolicyImporter importer) {
    PolicyDetails policy;
    try {
      // Current Go SPIKE lists only names; releases up to v0.8.0 list all fields and use different IDs.
      policy = listed.spiffeIdPattern().isEmpty() ? source.policy(listed.name()) : listed;
    } catch (SpikeException e) {
      report.skipPolicy(listed.name(), sourceSkipReason(e));
      return;
    }
    importer.importPolicy(policy);
  }

  // ---- error handling

  /** Why the source failed for one item; rethrows errors that affect all items. */
  private String sourceSkipReason(SpikeException e) {
    if (e.status() == 0 || e.kind() == SpikeException.Kind.NOT_READY || e.kind() == SpikeException.Kind.QUOTA)
      throw abort(SOURCE, e);
    return e.kind() == SpikeException.Kind.DENIED ? SOURCE + " denied access" : SOURCE + ": " + message(e);
  }

  /** Why this cluster rejected one item; rethrows errors that affect all items. */
  private String targetSkipReason(SpikeException e) {
    return switch (e.kind()) {
      case INVALID, CONFLICT, NOT_FOUND, CLOSED -> "rejected by this cluster: " + message(e);
      case DENIED, GONE, QUOTA, NOT_READY, UNAVAILABLE -> throw abort(TARGET, e);
    };
  }

  /** Records which side failed, because the error message does not always say. */
  private SpikeException abort(String failedSystem, SpikeException e) {
    report.markAborted(failedSystem);
    return e;
  }

  private static String message(SpikeException e) {
    return e.getMessage() == null ? e.code().wire() : e.getMessage();
  }
}
