package io.spike.nexus.move;

import io.spike.nexus.secret.SecretPaths;
import io.spike.store.StoredMetadata.VersionedRecord;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.metadata.MetadataCommand;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.metadata.RecordKind;
import io.spike.store.move.Inventory;
import io.spike.store.move.MovedSecret;
import io.spike.store.proposal.Mutation;
import io.spike.store.secret.Secret;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Imports the secrets of one chunk with their metadata, and the tenant's defaults. */
record SecretsImport(ChunkImport run, Predicate<byte[]> isValidValuesJson) {

  private static final String REPLACE = "replace it with the source's";

  void importAll() throws Exception {
    // The defaults can extend lifetimes, so they wait for the revocations.
    if (run.chunk.number() == 0 && !run.isPreparing()) {
      importDefaults();
    }
    reportLocalSecrets();
    for (MovedSecret secret : run.chunk.secrets()) {
      if (secret.path().isEmpty() || SecretPaths.validationError(run.fullPath(secret.path())) != null) {
        run.report("a secret", "its path is invalid");
      } else {
        importSecret(secret);
      }
    }
  }

  private VersionedRecord find(String name) {
    return run.tenant.flatMap(tenant -> run.store.metadata().find(tenant, name))
        .orElseGet(() -> new VersionedRecord(0, new byte[0]));
  }

  private static boolean isSame(VersionedRecord local, byte[] exported) {
    return local.sequence() == 0 ? exported.length == 0 : MovedSecret.isSameMetadata(local.content(), exported);
  }

  private void importDefaults() throws Exception {
    String what = "tenant-wide secret settings";
    VersionedRecord local = find(RecordKind.TENANT_DEFAULTS.name());
    if (isSame(local, run.chunk.metadata())) {
      return;
    }
    ChunkImport.Write write = () -> run.write(
        Mutation.of(RecordKind.TENANT_DEFAULTS.name(), new MetadataCommand.WriteMetadata(local.sequence()),
            run.chunk.metadata()));
    switch (run.provenanceAt(local.sequence())) {
      case NEVER_WRITTEN -> run.add(what, write);
      case IMPORTED -> run.change(what, REPLACE, write);
      case LOCAL -> run.report(what, ChunkImport.CHANGED_HERE);
    }
  }

  /** A source never forgets a path, so none of these came from it. */
  private void reportLocalSecrets() throws DecryptionException {
    for (String path : run.missingInSource(Inventory.Section.SECRETS, this::localPaths,
        run.chunk.secrets().stream().map(MovedSecret::path))) {
      boolean hasValue = run.store.secrets().find(run.tenant.orElseThrow(), path).stream()
          .flatMap(secret -> secret.versions().stream()).anyMatch(Secret.Version::hasValue);
      if (hasValue || MetadataFields.decode(find(RecordKind.SECRET_METADATA.name(path)).content()).created() != 0) {
        run.report("secret " + run.fullPath(path),
            "the source does not have it; destroy it and its metadata by hand if it is not needed");
      }
    }
  }

  private Stream<String> localPaths(int tenant) {
    Inventory.Range range = run.range(Inventory.Section.SECRETS).orElseThrow();
    StoredPaths paths = new StoredPaths(run.store, tenant, run.fullPath(""), run.store.state().sequence());
    return Stream.iterate(paths.after(range.after()), Optional::isPresent, last -> last.flatMap(paths::after))
        .map(Optional::orElseThrow).takeWhile(range::contains);
  }

  private void importSecret(MovedSecret secret) throws Exception {
    String what = "secret " + run.fullPath(secret.path());
    MetadataFields exported = MetadataFields.decode(secret.metadata());
    VersionImport versions = new VersionImport(run, secret,
        Math.max(localMaxVersions(RecordKind.SECRET_METADATA.name(secret.path())),
            localMaxVersions(RecordKind.TENANT_DEFAULTS.name())),
        isValidValuesJson);
    MetadataFields local = MetadataFields.decode(find(RecordKind.SECRET_METADATA.name(secret.path())).content());
    boolean isSameSecret = versions.compareExisting(gainsReaders(local, exported), exported.removed(),
        hasLifetime(local, exported));
    if (isSameSecret && versions.continuesUnrelatedSecret()) {
      versions.reportUnrelatedSecret();
      return;
    }
    boolean hasSameConsumer = importMetadata(secret, exported, versions);
    versions.undelete(hasSameConsumer);
    if (hasSameConsumer && isSameSecret) {
      versions.addNew();
    }
  }

  /** Any change of the consumer does, except for a first binding. */
  private static boolean gainsReaders(MetadataFields local, MetadataFields exported) {
    return !local.attributes().hasConsumerOf(exported.attributes())
        && (!local.attributes().spiffeId().isEmpty() || exported.attributes().spiffeId().isEmpty());
  }

  private static boolean mayWidenAccess(MetadataFields local, MetadataFields exported) {
    return gainsReaders(local, exported) || local.canExpire() || local.attributes().notBefore() != null
        || local.attributes().expirationDate() != null;
  }

  private LongPredicate hasLifetime(MetadataFields local, MetadataFields exported) throws DecryptionException {
    List<MetadataFields> all = List.of(local, exported, MetadataFields.decode(run.chunk.metadata()),
        MetadataFields.decode(find(RecordKind.TENANT_DEFAULTS.name()).content()));
    return created -> all.stream().anyMatch(metadata -> metadata.lifetime(created) > 0);
  }

  /** Release 4454067 sends the metadata only in a secret's first chunk. */
  private boolean mayOmitMetadata(MovedSecret secret) {
    return run.chunk.inventory().isEmpty() && run.chunk.number() > 0 && secret.metadata().length == 0
        && run.chunk.secrets().getFirst().path().equals(secret.path());
  }

  private int localMaxVersions(String name) throws DecryptionException {
    VersionedRecord local = find(name);
    return run.provenanceAt(local.sequence()) == Provenance.LOCAL
        ? MetadataFields.decode(local.content()).maxVersions()
        : 0;
  }

  /** Returns whether versions may be added. Neither side's values may come under the other side's type or binding. */
  private boolean importMetadata(MovedSecret secret, MetadataFields exported, VersionImport versions) throws Exception {
    String what = "metadata of " + run.fullPath(secret.path());
    String name = RecordKind.SECRET_METADATA.name(secret.path());
    VersionedRecord local = find(name);
    MetadataFields current = MetadataFields.decode(local.content());
    boolean hasSameConsumer = current.attributes().hasConsumerOf(exported.attributes());
    if (isSame(local, secret.metadata()) || (hasSameConsumer && mayOmitMetadata(secret))) {
      return true;
    }
    if (run.isPreparing() && mayWidenAccess(current, exported)) {
      return hasSameConsumer;
    }
    Provenance provenance = run.provenanceAt(local.sequence());
    boolean gainsReaders = gainsReaders(current, exported);
    // A later chunk of the secret cannot know why the first one left the metadata unchanged.
    boolean exposesValue = gainsReaders
        && (versions.keepsRemovedValue(exported.removed()) || secret.extent().after() != 0);
    // Deleting a secret with its metadata hides the old values from Vault clients, and lifts their binding.
    boolean removesValues = versions.hasValueUpTo(exported.removed());
    ChunkImport.Write write = () -> versions
        .write(List.of(Mutation.of(name, new MetadataCommand.WriteMetadata(local.sequence()), secret.metadata())));
    if (provenance == Provenance.NEVER_WRITTEN && (versions.isNewSecret() || (hasSameConsumer && !removesValues))) {
      return run.add(what, write);
    }
    if (provenance == Provenance.LOCAL || versions.hasLocalChanges()) {
      run.report(what, ChunkImport.CHANGED_HERE);
    } else if (exposesValue && run.isAdding()) {
      run.report(what,
          "it may expose values that the source has removed; destroy them with --prune and --confirm-destroy, or by hand");
    } else if (removesValues || exposesValue || (gainsReaders && versions.hasUnlistedValue())
        ? run.destroy(what, REPLACE, write)
        : run.change(what, REPLACE, write)) {
      return true;
    }
    if (!hasSameConsumer) {
      run.report("secret " + run.fullPath(secret.path()),
          "it has a different type or SPIFFE ID in this cluster, so no versions are imported");
    }
    return hasSameConsumer;
  }
}
