package io.spike.nexus.secret;

import io.spike.nexus.call.Failure;
import io.spike.store.metadata.MetadataCommand;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.metadata.RecordKind;
import io.spike.store.proposal.Mutation;
import io.spike.store.secret.Secret;
import io.spike.store.secret.SecretCommand;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * Everything that a {@link SecretWrite} is planned from.
 *
 * @param path the secret's path inside its tenant
 * @param defaultMaxVersions how many versions a new secret keeps unless its metadata says otherwise
 * @param valueReader decrypts a version; empty if its value was removed
 * @param notFoundFailure the error for a secret that does not exist
 */
record WriteContext(String path, VersionSelection selection, SecretState secret, int defaultMaxVersions,
    KeyNames keys, Function<Secret.Version, Optional<SecretValue>> valueReader, Supplier<Failure> notFoundFailure) {

  /** Throws unless {@code cas} is absent or matches. */
  void requireCasMatch(OptionalLong cas) throws Failure {
    if (cas.isPresent() && !selection.casMatches(secret, cas.getAsLong())) {
      throw Failure.conflict(secret.selectedVersionNumber(selection));
    }
  }

  /** Throws if the secret requires check-and-set and the request has none. */
  void requireCasIfMandatory(boolean hasCas) throws Failure {
    if (!hasCas && secret.casRequired()) {
      throw SecretService.CAS_REQUIRED;
    }
  }

  Mutation newVersion(byte[] json) {
    return Mutation.of(path, secret.writeCommand(OptionalLong.empty(), defaultMaxVersions), json);
  }

  Mutation command(SecretCommand command) {
    return Mutation.of(path, command);
  }

  Mutation newMetadata(MetadataFields next) {
    return Mutation.of(RecordKind.SECRET_METADATA.name(path),
        new MetadataCommand.WriteMetadata(secret.metadataSequence()),
        next.encode());
  }

  /** Includes the numbers of versions that are no longer kept, unless an import has left too large a gap. */
  List<Long> versionsAbove(long floor) {
    Secret stored = secret.stored();
    if (stored == null) {
      return List.of();
    }
    return stored.highest() - floor <= SecretCommand.MAX_VERSIONS_KEPT
        ? LongStream.rangeClosed(floor + 1, stored.highest()).boxed().toList()
        : stored.versions().stream().map(Secret.Version::number).filter(number -> number > floor).toList();
  }
}
