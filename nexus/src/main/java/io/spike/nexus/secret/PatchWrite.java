package io.spike.nexus.secret;

import io.spike.nexus.call.Failure;
import io.spike.store.crypto.Crypto;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Writes a new version derived from the selected one. Changes nothing if that version is not readable.
 *
 * @param arguments the {@link RequestDigest} of what {@code patch} was built from
 * @param cas as for {@link Put}
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record PatchWrite(Patch patch, byte[] arguments, OptionalLong cas) implements SecretWrite {

  @Override
  public void addTo(RequestDigest digest) {
    digest.addText("patch").add(cas).add(arguments);
  }

  @Override
  public Plan plan(WriteContext context) throws Exception {
    SecretState secret = context.secret();
    if (!secret.hasVersions(context.selection())) {
      throw context.noSecret().get();
    }
    context.requireCasIfMandatory(cas.isPresent());
    context.requireMatch(cas);
    Optional<SecretValue> selected = secret.version(context.selection(), 0).filter(SecretState.Version::readable)
        .flatMap(version -> context.values().apply(version.stored()));
    if (selected.isEmpty()) {
      return Plan.NO_CHANGE;
    }
    byte[] json;
    try (SecretValue base = selected.get()) {
      json = patch.on(base.json());
    }
    try {
      context.keys().requireValid(secret.attributes().type(), json);
    } catch (Failure e) {
      Crypto.wipe(json);
      throw e;
    }
    return new Plan(List.of(context.newVersion(json)), true, json);
  }
}
