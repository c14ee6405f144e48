package io.spike.nexus.secret;

import io.spike.api.SecretAttributes;

/** Warns when a write lifts or moves a workload binding, which also covers the secret's history. */
final class BindingWarning {

  private BindingWarning() {}

  /** Empty if no earlier value gets new readers. Deleted and expired versions count, because they can be undeleted. */
  static String of(SecretAttributes before, SecretState after) {
    String boundId = before.spiffeId();
    if (boundId.isEmpty() || boundId.equals(after.attributes().spiffeId())) {
      return "";
    }
    long earlier = after.versions(VersionSelection.CURRENT).stream()
        .filter(version -> !version.isDestroyed() && version.number() != after.currentVersionNumber()).count();
    return earlier == 0
        ? ""
        : "the changed binding also applies to " + earlier + (earlier == 1 ? " earlier version" : " earlier versions")
            + ", which other workloads may now read; 'spike secret destroy' removes versions";
  }
}
