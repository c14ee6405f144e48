package io.spike.nexus.secret;

import io.spike.nexus.call.Failure;
import io.spike.store.crypto.Crypto;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Writes a new version of a secret by patching the one that the {@link VersionSelection} selects. Changes nothing if
 * that version is not readable.
 *
 * @param argumentsDigest the {@link RequestDigest} of what {@code patch} was built from
 * @param cas as for {@link PutWrite}
 * @param maySeeKeyNames whether the caller may learn that a key is missing
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record PatchWrite(ValuesPatch patch, byte[] argumentsDigest, OptionalLong cas,
    Predicate<SecretState> maySeeKeyNames) implements SecretWrite {

  @Override
  public void addToDigest(RequestDigest digest) {
    digest.addText("patch").add(cas).add(argumentsDigest);
  }

  @Override
  public WritePlan plan(WriteContext context) throws Exception {
    SecretState secret = context.secret();
    if (!secret.hasVersions(context.selection())) {
      throw context.notFoundFailure().get();
    }
    context.requireCasIfMandatory(cas.isPresent());
    context.requireCasMatch(cas);
    Optional<SecretValue> selected = secret.version(context.selection(), 0).filter(SecretState.Version::isReadable)
        .flatMap(version -> context.valueReader().apply(version.stored()));
    if (selected.isEmpty()) {
      return WritePlan.NO_CHANGE;
    }
    byte[] json;
    try (SecretValue base = selected.get()) {
      if (!patch.requiredKeys().isEmpty() && maySeeKeyNames.test(secret)) {
        requireKeys(context.keys().extract(base.json()));
      }
      json = patch.apply(base.json());
    }
    try {
      context.keys().requireValid(secret.attributes().type(), json);
    } catch (Failure e) {
      Crypto.wipe(json);
      throw e;
    }
    return new WritePlan(List.of(context.newVersion(json)), true, json);
  }

  /** Does not quote the key, because errors are logged and key names are secret. */
  private void requireKeys(Collection<String> existing) throws Failure {
    List<String> required = patch.requiredKeys();
    Set<String> keys = Set.copyOf(existing);
    for (int i = 0; i < required.size(); i++) {
      if (!keys.contains(required.get(i))) {
        throw Failure.notFound((required.size() == 1 ? "the key" : "key " + (i + 1) + " of those")
            + " to remove does not exist, so nothing was changed; 'spike secret metadata get' lists the keys");
      }
    }
  }
}
