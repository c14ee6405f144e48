package io.spike.nexus.secret;

import io.spike.api.SecretAttributes;
import io.spike.nexus.call.Failure;
import io.spike.store.EventStore;
import io.spike.store.entry.PayloadType;
import io.spike.store.secret.Secret;
import io.spike.store.secret.VersionEntries;
import java.util.List;

/** Keeps a workload binding while it protects earlier values, because the latest binding decides who may read them. */
record BindingGuard(EventStore store) {

  void check(SecretWrite write, WriteContext context) throws Failure {
    SecretState secret = context.secret();
    SecretAttributes old = secret.attributes();
    Secret stored = secret.stored();
    if (!(write instanceof TypedWrite typed) || stored == null || old.spiffeId().isEmpty()
        || old.hasConsumerOf(typed.attributes())) {
      return;
    }
    // Without new values, the caller hands over the current ones on purpose.
    long current = typed.json() == null ? secret.currentVersionNumber() : 0;
    List<Long> earlier = context.versionsAbove(0).stream().filter(number -> number != current).toList();
    // Deleted versions can be undeleted, and dropped ones can be read as of an earlier time.
    if (VersionEntries.of(stored, earlier, store.log()::requireEntry).values().stream()
        .anyMatch(entry -> store.log().hasPayload(entry, PayloadType.VALUE))) {
      throw Failure.badRequest("changing or removing the workload binding would let other workloads read the secret's "
          + "earlier values; use a new path, or first run 'spike secret destroy' with "
          + (current == 0 ? "--all" : "--versions for every version below " + current));
    }
  }
}
