package io.spike.store.secret;

import static io.spike.store.proposal.ProtoFields.require;

import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.entry.EntryKind;
import io.spike.store.proposal.Command;
import io.spike.store.proposal.Decision;
import io.spike.store.proposal.EncryptionContext;
import io.spike.store.proposal.LogView;
import java.util.List;
import java.util.OptionalLong;

/**
 * Commands that write, soft-delete, undelete, destroy or import versions of a secret. The path and value travel
 * separately, encrypted.
 */
public sealed interface SecretCommand extends Command {

  /** The most versions that a secret keeps. */
  int MAX_VERSIONS_KEPT = 10_000;

  /**
   * Writes the mutation's value as a new version.
   *
   * @param expectedVersion the live version the writer saw, 0 for none; empty to skip the check
   * @param maxVersions number of versions kept if this creates the secret, 1 to {@value #MAX_VERSIONS_KEPT}
   */
  record WriteSecret(OptionalLong expectedVersion, int maxVersions) implements SecretCommand {

    @Override
    public EntryKind kind() {
      return EntryKind.SECRET_WRITTEN;
    }

    @Override
    public RequestFingerprint fingerprint() {
      return new RequestFingerprint(kind(), List.of(), expectedVersion);
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      var body = out.getWriteSecretBuilder().setMaxVersions(maxVersions);
      expectedVersion.ifPresent(body::setExpectedVersion);
    }
  }

  /**
   * Writes the mutation's value as a new version and changes the number of versions kept. Requires {@link
   * io.spike.store.cluster.FeatureLevel#EXPECTED_VERSIONS}.
   *
   * @param maxVersions 1 to {@value #MAX_VERSIONS_KEPT}
   */
  record WriteWithMaxVersions(int maxVersions) implements SecretCommand {

    @Override
    public EntryKind kind() {
      return EntryKind.SECRET_WRITTEN;
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.getWriteSecretBuilder().setMaxVersions(maxVersions).setKeepsFromHere(true);
    }
  }

  /** Soft-deletes versions, as the caller sent them; empty or 0 means the current one. */
  record DeleteVersions(List<Long> versions) implements SecretCommand {

    @Override
    public EntryKind kind() {
      return EntryKind.SECRET_DELETED;
    }

    @Override
    public RequestFingerprint fingerprint() {
      return RequestFingerprint.of(kind(), versions);
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.getDeleteVersionsBuilder().addAllVersions(versions);
    }
  }

  /** Restores soft-deleted versions, as the caller sent them. */
  record UndeleteVersions(List<Long> versions) implements SecretCommand {

    @Override
    public EntryKind kind() {
      return EntryKind.SECRET_UNDELETED;
    }

    @Override
    public RequestFingerprint fingerprint() {
      return RequestFingerprint.of(kind(), versions);
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.getUndeleteVersionsBuilder().addAllVersions(versions);
    }
  }

  /**
   * Permanently removes the values of versions.
   *
   * @param versions as the caller sent them; empty or 0 means the current one
   * @param entries the entries that wrote the versions named by number and still hold their values, ascending, since
   *     the secret may have dropped those versions. Filled in at encryption
   */
  record DestroyVersions(List<Long> versions, List<Long> entries) implements SecretCommand {

    public DestroyVersions(List<Long> versions) {
      this(versions, List.of());
    }

    @Override
    public EntryKind kind() {
      return entries.isEmpty() ? EntryKind.SECRET_DESTROYED : EntryKind.SECRET_DESTROYED_BY_ENTRY;
    }

    /** The versions may have been dropped, now or by the time this is applied; their entries locate the values. */
    @Override
    public Command resolve(String path, EncryptionContext context) {
      return new DestroyVersions(versions, context.valueSequencesOf(path, versions));
    }

    @Override
    public RequestFingerprint fingerprint() {
      return RequestFingerprint.of(EntryKind.SECRET_DESTROYED, versions);
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.getDestroyVersionsBuilder().addAllVersions(versions).addAllEntries(entries);
    }
  }

  /**
   * Removes values that have been unreadable for the history period of 30 days.
   *
   * @param entries the entries that wrote the versions, ascending, never empty
   * @param droppingEntries the entries that dropped those versions that the secret no longer has
   */
  record PruneVersions(List<Long> entries, List<Long> droppingEntries) implements SecretCommand {

    @Override
    public EntryKind kind() {
      return EntryKind.SECRET_PRUNED;
    }

    @Override
    public RequestFingerprint fingerprint() {
      return RequestFingerprint.of(kind(), entries);
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.getPruneVersionsBuilder().addAllEntries(entries).addAllDrops(droppingEntries);
    }
  }

  /**
   * Imports the mutation's value as a version from another deployment. Times are that deployment's, in nanoseconds
   * since 1970.
   *
   * @param version its original number, above the newest here and at most {@link #MAX_VERSION}
   * @param created when it was originally written, above 0
   * @param secretCreated when the secret was originally created, above 0
   * @param maxVersions number of versions kept if this creates the secret, 1 to {@value #MAX_VERSIONS_KEPT}
   * @param replacesMaxVersions whether an existing secret takes that number too
   */
  record ImportSecret(long version, long created, long secretCreated, int maxVersions,
      boolean replacesMaxVersions) implements SecretCommand {

    /** Leaves room for later versions, and is the largest integer that every JSON parser reads exactly. */
    public static final long MAX_VERSION = (1L << 53) - 1;

    public ImportSecret(long version, long created, long secretCreated, int maxVersions) {
      this(version, created, secretCreated, maxVersions, false);
    }

    /** Older versions ignore the flag, so it has no effect below their level. */
    ImportSecret atLevelOf(LogView log) {
      return replacesMaxVersions && Cluster.of(log).featureLevel() < FeatureLevel.IMPORTED_VERSION_LIMITS
          ? new ImportSecret(version, created, secretCreated, maxVersions)
          : this;
    }

    @Override
    public EntryKind kind() {
      return EntryKind.SECRET_IMPORTED;
    }

    /** After the highest possible number, later writes could not be numbered. */
    @Override
    public boolean passesStrictValidation(boolean isLast) {
      return version <= MAX_VERSION;
    }

    @Override
    public RequestFingerprint fingerprint() {
      return RequestFingerprint.of(kind(), List.of(version, created, secretCreated));
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.getImportSecretBuilder().setVersion(version).setCreated(created).setSecretCreated(secretCreated)
          .setMaxVersions(maxVersions).setReplacesMaxVersions(replacesMaxVersions);
    }
  }

  /**
   * Runs a command only if the version that the caller saw is still current. Requires {@link
   * FeatureLevel#EXPECTED_VERSIONS}, since older releases would skip the check.
   *
   * @param expectedVersion 0 for none
   * @param inner a command without its own expected current version
   */
  record IfCurrent(long expectedVersion, SecretCommand inner) implements SecretCommand {

    @Override
    public EntryKind kind() {
      return inner.kind();
    }

    @Override
    public int minFeatureLevel() {
      return Math.max(inner.minFeatureLevel(), FeatureLevel.EXPECTED_VERSIONS);
    }

    @Override
    public boolean passesStrictValidation(boolean isLast) {
      return inner.passesStrictValidation(isLast);
    }

    @Override
    public Command resolve(String path, EncryptionContext context) {
      return new IfCurrent(expectedVersion, (SecretCommand) inner.resolve(path, context));
    }

    @Override
    public RequestFingerprint fingerprint() {
      return new RequestFingerprint(inner.fingerprint().kind(), inner.fingerprint().numbers(),
          OptionalLong.of(expectedVersion));
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      inner.writeTo(out);
      out.setExpectedVersion(expectedVersion);
    }
  }

  /**
   * Runs a command only if there is no version, live or not, that the caller did not see. Requires {@link
   * io.spike.store.cluster.FeatureLevel#EXPECTED_VERSIONS}.
   *
   * @param expectedHighest the highest number ever assigned, 0 for none
   * @param inner a command without its own expectation
   */
  record IfNewest(long expectedHighest, SecretCommand inner) implements SecretCommand {

    @Override
    public EntryKind kind() {
      return inner.kind();
    }

    @Override
    public boolean passesStrictValidation(boolean isLast) {
      return inner.passesStrictValidation(isLast);
    }

    @Override
    public Command resolve(String path, EncryptionContext context) {
      return new IfNewest(expectedHighest, (SecretCommand) inner.resolve(path, context));
    }

    @Override
    public RequestFingerprint fingerprint() {
      return new RequestFingerprint(inner.fingerprint().kind(), inner.fingerprint().numbers(),
          OptionalLong.of(expectedHighest));
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      inner.writeTo(out);
      out.setExpectedHighest(expectedHighest);
    }
  }

  @Override
  default Decision decide(LogView log) {
    return SecretDecider.decide(this, log);
  }

  static SecretCommand read(io.spike.store.proto.Command in) {
    SecretCommand command = in.hasExpectedHighest()
        ? new IfNewest(in.getExpectedHighest(), readBody(in))
        : readBody(in);
    return in.hasExpectedVersion() ? new IfCurrent(in.getExpectedVersion(), command) : command;
  }

  private static SecretCommand readBody(io.spike.store.proto.Command in) {
    return switch (in.getBodyCase()) {
      case WRITE_SECRET -> {
        var body = in.getWriteSecret();
        require(body.getMaxVersions() >= 1 && body.getMaxVersions() <= MAX_VERSIONS_KEPT);
        yield body.getKeepsFromHere()
            ? new WriteWithMaxVersions(body.getMaxVersions())
            : new WriteSecret(
                body.hasExpectedVersion() ? OptionalLong.of(body.getExpectedVersion()) : OptionalLong.empty(),
                body.getMaxVersions());
      }
      case DELETE_VERSIONS -> new DeleteVersions(List.copyOf(in.getDeleteVersions().getVersionsList()));
      case UNDELETE_VERSIONS -> new UndeleteVersions(List.copyOf(in.getUndeleteVersions().getVersionsList()));
      case DESTROY_VERSIONS -> new DestroyVersions(List.copyOf(in.getDestroyVersions().getVersionsList()),
          List.copyOf(in.getDestroyVersions().getEntriesList()));
      case PRUNE_VERSIONS -> new PruneVersions(List.copyOf(in.getPruneVersions().getEntriesList()),
          List.copyOf(in.getPruneVersions().getDropsList()));
      case IMPORT_SECRET -> {
        var body = in.getImportSecret();
        require(body.getMaxVersions() >= 1 && body.getMaxVersions() <= MAX_VERSIONS_KEPT);
        require(body.getVersion() > 0 && body.getCreated() > 0 && body.getSecretCreated() > 0);
        yield new ImportSecret(body.getVersion(), body.getCreated(), body.getSecretCreated(), body.getMaxVersions(),
            body.getReplacesMaxVersions());
      }
      default -> throw new IllegalArgumentException("command " + in.getBodyCase() + " is not a secret command");
    };
  }
}
