package io.spike.cli.importing;

import io.spike.api.ImportSecretRequest;
import io.spike.api.PolicyDetails;
import io.spike.api.PutPolicyRequest;
import io.spike.api.SecretValues;
import io.spike.cli.command.Console;
import io.spike.cli.command.Progress;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Imports from another SPIKE deployment: secrets first, so that no policy grants access to missing data. Existing data
 * is kept, so an import can be resumed. Values are wiped after use. Not thread-safe.
 */
final class Importer {

  private static final String SOURCE = "the source";
  private static final String HERE = "this cluster";

  private final SpikeClient source;
  private final SpikeClient here;
  private final boolean dryRun;
  private final ImportReport report;
  private final Console console;

  Importer(SpikeClient source, SpikeClient here, boolean dryRun, ImportReport report, Console console) {
    this.source = source;
    this.here = here;
    this.dryRun = dryRun;
    this.report = report;
    this.console = console;
  }

  /** Throws {@link SpikeException} on a fatal error; data imported until then is kept. */
  void run() {
    List<String> paths = paths();
    console.hint("the source has " + paths.size() + " secrets");
    try (Progress progress = Progress.start(console, "importing", "secrets", paths.size())) {
      for (String path : paths) {
        secret(path);
        progress.advance(1);
      }
    }
    policies();
    report.end();
  }

  // ---- secrets

  private List<String> paths() {
    try {
      return source.list();
    } catch (SpikeException e) {
      throw ended(SOURCE, e);
    }
  }

  private void secret(String path) {
    SourceSecret secret;
    try {
      secret = SourceSecret.read(source, path);
    } catch (SpikeException e) {
      report.lost(path, e.kind() == SpikeException.Kind.NOT_FOUND
          ? "it has no live version, and SPIKE does not return deleted versions"
          : ofOneAnswer(e));
      return;
    }
    secret.deleted().forEach(number -> report.lostVersion(path, number,
        "it is deleted in the source, and SPIKE does not return deleted versions"));
    SortedMap<Long, Instant> wanted = new TreeMap<>(secret.live());
    while (secret.maxVersions() > 0 && wanted.size() > secret.maxVersions()) {
      report.lostVersion(path, wanted.firstKey(), "the secret keeps at most " + secret.maxVersions() + " versions");
      wanted.remove(wanted.firstKey());
    }
    if (!secret.timesKnown())
      report.lost(path, "the source does not report when its versions were written; they get the secret's timestamp");
    // Include existing versions: SPIKE can reuse a number and its timestamp for a different value.
    for (Map.Entry<Long, Instant> version : wanted.entrySet()) {
      if (!version(path, version.getKey(), version.getValue(), secret))
        return;
    }
  }

  /** Whether to continue with later versions. A skipped version could not be inserted below them afterwards. */
  private boolean version(String path, long number, Instant created, SourceSecret secret) {
    SecretValues values;
    try {
      values = source.get(path, number);
    } catch (SpikeException e) {
      report.lostVersion(path, number, ofOneAnswer(e) + "; later versions were also skipped");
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
      report.version(here.importSecret(request));
    } catch (SpikeException e) {
      report.lostVersion(request.path(), request.version(), refusedHere(e));
    }
  }

  // ---- policies

  private void policies() {
    List<PolicyDetails> there;
    try {
      there = source.policies("", "");
    } catch (SpikeException e) {
      report.lostPolicies(ofOneAnswer(e));
      return;
    }
    try {
      PolicyImporter ours = new PolicyImporter(here, dryRun, report);
      there.forEach(policy -> policy(policy, ours));
    } catch (SpikeException e) {
      throw ended(HERE, e);
    }
  }

  private void policy(PolicyDetails listed, PolicyImporter ours) {
    PolicyDetails policy;
    try {
      // Current SPIKE lists only names; releases up to v0.8.0 list all fields and use different IDs.
      policy = listed.spiffeIdPattern().isEmpty() ? source.policy(listed.name()) : listed;
    } catch (SpikeException e) {
      report.lostPolicy(listed.name(), ofOneAnswer(e));
      return;
    }
    ours.take(new PutPolicyRequest(policy.name(), policy.spiffeIdPattern(), policy.pathPattern(), policy.permissions(),
        OptionalLong.of(0)));
  }

  // ---- error handling

  /** Why the source failed for one item; rethrows errors that affect all items. */
  private String ofOneAnswer(SpikeException e) {
    if (e.status() == 0 || e.kind() == SpikeException.Kind.NOT_READY || e.kind() == SpikeException.Kind.QUOTA)
      throw ended(SOURCE, e);
    return e.kind() == SpikeException.Kind.DENIED ? SOURCE + " denied access" : SOURCE + ": " + message(e);
  }

  /** Why this cluster rejected one item; rethrows errors that affect all items. */
  private String refusedHere(SpikeException e) {
    return switch (e.kind()) {
      case INVALID, CONFLICT, NOT_FOUND, CLOSED -> "rejected by this cluster: " + message(e);
      case DENIED, GONE, QUOTA, NOT_READY, UNAVAILABLE -> throw ended(HERE, e);
    };
  }

  /** Records which side failed, because the error message does not always say. */
  private SpikeException ended(String side, SpikeException e) {
    report.endedBy(side);
    return e;
  }

  private static String message(SpikeException e) {
    return e.getMessage() == null ? e.code().wire() : e.getMessage();
  }
}
