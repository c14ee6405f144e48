package io.spike.store.secret;

import static io.spike.store.proposal.ProtoFields.require;

import io.spike.store.cluster.FeatureLevel;
import io.spike.store.entry.EntryKind;
import io.spike.store.proposal.Command;
import io.spike.store.proposal.Decision;
import io.spike.store.proposal.LogAtEncryption;
import io.spike.store.proposal.LogView;
import java.util.List;
import java.util.OptionalLong;

/** What is proposed about a secret. */
public sealed interface SecretCommand extends Command {

  /** The most versions that a secret keeps. */
  int MAX_VERSIONS_KEPT = 10_000;

  /**
   * Write a new version, which is the value of the wish.
   *
   * @param expectedVersion the live version the writer saw, 0 for none; empty: no check
   * @param maxVersions how many versions a secret created by this keeps, 1 to {@value #MAX_VERSIONS_KEPT}
   */
  record WriteSecret(OptionalLong expectedVersion, int maxVersions) implements SecretCommand {

    @Override
    public EntryKind kind() {
      return EntryKind.SECRET_WRITTEN;
    }

    @Override
    public RequestFingerprint asked() {
      return new RequestFingerprint(kind(), List.of(), expectedVersion);
    }

    @Override
    public void write(io.spike.store.proto.Command.Builder out) {
      var body = out.getWriteSecretBuilder().setMaxVersions(maxVersions);
      expectedVersion.ifPresent(body::setExpectedVersion);
    }
  }

  /**
   * Write a new version, which is the value of the wish, of a secret that keeps another number of them from here on. To be wished for
   * once the log has reached {@link io.spike.store.cluster.FeatureLevel#EXPECTATIONS}.
   *
   * @param maxVersions how many, 1 to {@value #MAX_VERSIONS_KEPT}
   */
  record WriteKeeping(int maxVersions) implements SecretCommand {

    @Override
    public EntryKind kind() {
      return EntryKind.SECRET_WRITTEN;
    }

    @Override
    public void write(io.spike.store.proto.Command.Builder out) {
      out.getWriteSecretBuilder().setMaxVersions(maxVersions).setKeepsFromHere(true);
    }
  }

  /** Hide versions, as the caller sent them: empty or 0 is the current one. */
  record DeleteVersions(List<Long> versions) implements SecretCommand {

    @Override
    public EntryKind kind() {
      return EntryKind.SECRET_DELETED;
    }

    @Override
    public RequestFingerprint asked() {
      return RequestFingerprint.of(kind(), versions);
    }

    @Override
    public void write(io.spike.store.proto.Command.Builder out) {
      out.getDeleteVersionsBuilder().addAllVersions(versions);
    }
  }

  /** Bring hidden versions back, as the caller sent them. */
  record UndeleteVersions(List<Long> versions) implements SecretCommand {

    @Override
    public EntryKind kind() {
      return EntryKind.SECRET_UNDELETED;
    }

    @Override
    public RequestFingerprint asked() {
      return RequestFingerprint.of(kind(), versions);
    }

    @Override
    public void write(io.spike.store.proto.Command.Builder out) {
      out.getUndeleteVersionsBuilder().addAllVersions(versions);
    }
  }

  /**
   * Remove the values of versions for good.
   *
   * @param versions as the caller sent them: empty or 0 is the current one
   * @param entries those that wrote the ones meant by number, ascending, as far as their value is there: the secret may have
   *     dropped them. Whoever encrypts the command finds them
   */
  record DestroyVersions(List<Long> versions, List<Long> entries) implements SecretCommand {

    /** As a caller wishes it. */
    public DestroyVersions(List<Long> versions) {
      this(versions, List.of());
    }

    @Override
    public EntryKind kind() {
      return entries.isEmpty() ? EntryKind.SECRET_DESTROYED : EntryKind.SECRET_DESTROYED_BY_ENTRY;
    }

    /** Versions may be out of their secret, or will be when this lands: their entries tell where the values are. */
    @Override
    public Command completed(String path, LogAtEncryption log) {
      return new DestroyVersions(versions, log.valuesOf(path, versions));
    }

    @Override
    public RequestFingerprint asked() {
      return RequestFingerprint.of(EntryKind.SECRET_DESTROYED, versions);
    }

    @Override
    public void write(io.spike.store.proto.Command.Builder out) {
      out.getDestroyVersionsBuilder().addAllVersions(versions).addAllEntries(entries);
    }
  }

  /**
   * Remove values whose versions no reader was given for the history time.
   *
   * @param entries those that wrote the versions, ascending, never empty
   * @param drops entries by which those of the versions went out of the secret that it does not have any more
   */
  record PruneVersions(List<Long> entries, List<Long> drops) implements SecretCommand {

    @Override
    public EntryKind kind() {
      return EntryKind.SECRET_PRUNED;
    }

    @Override
    public RequestFingerprint asked() {
      return RequestFingerprint.of(kind(), entries);
    }

    @Override
    public void write(io.spike.store.proto.Command.Builder out) {
      out.getPruneVersionsBuilder().addAllEntries(entries).addAllDrops(drops);
    }
  }

  /**
   * Take a version of another deployment over, which is the value of the wish. Times are that deployment's, nanoseconds since 1970.
   *
   * @param version its number there, above the newest here, {@link #MAX_VERSION} at most
   * @param created when it was written there, above 0
   * @param secretCreated when the secret was created there, above 0
   * @param maxVersions how many versions a secret created by this keeps, 1 to {@value #MAX_VERSIONS_KEPT}
   */
  record ImportSecret(long version, long created, long secretCreated, int maxVersions) implements SecretCommand {

    /** Leaves room for all that are written after it, and is the largest that every reader of JSON takes as it is. */
    public static final long MAX_VERSION = (1L << 53) - 1;

    @Override
    public EntryKind kind() {
      return EntryKind.SECRET_IMPORTED;
    }

    /** What comes after the highest number that there is has none. */
    @Override
    public boolean losesNothing(boolean isLast) {
      return version <= MAX_VERSION;
    }

    @Override
    public RequestFingerprint asked() {
      return RequestFingerprint.of(kind(), List.of(version, created, secretCreated));
    }

    @Override
    public void write(io.spike.store.proto.Command.Builder out) {
      out.getImportSecretBuilder().setVersion(version).setCreated(created).setSecretCreated(secretCreated)
          .setMaxVersions(maxVersions);
    }
  }

  /**
   * Does something about a secret only while the version is current that the caller saw. To be wished for once the log has reached
   * {@link FeatureLevel#EXPECTATIONS}: versions of before would not look.
   *
   * @param expectedVersion 0 for none
   * @param then without an expectation of its own about the current version
   */
  record IfCurrent(long expectedVersion, SecretCommand then) implements SecretCommand {

    @Override
    public EntryKind kind() {
      return then.kind();
    }

    @Override
    public int since() {
      return Math.max(then.since(), FeatureLevel.EXPECTATIONS);
    }

    @Override
    public boolean losesNothing(boolean isLast) {
      return then.losesNothing(isLast);
    }

    @Override
    public Command completed(String path, LogAtEncryption log) {
      return new IfCurrent(expectedVersion, (SecretCommand) then.completed(path, log));
    }

    @Override
    public RequestFingerprint asked() {
      return new RequestFingerprint(then.asked().kind(), then.asked().numbers(), OptionalLong.of(expectedVersion));
    }

    @Override
    public void write(io.spike.store.proto.Command.Builder out) {
      then.write(out);
      out.setExpectedVersion(expectedVersion);
    }
  }

  /**
   * Does something about a secret only while no version is there that the caller did not see, live or not. To be wished for once the
   * log has reached {@link io.spike.store.cluster.FeatureLevel#EXPECTATIONS}.
   *
   * @param expectedHighest the highest number ever given, 0 for none
   * @param then without an expectation of its own
   */
  record IfNewest(long expectedHighest, SecretCommand then) implements SecretCommand {

    @Override
    public EntryKind kind() {
      return then.kind();
    }

    @Override
    public boolean losesNothing(boolean isLast) {
      return then.losesNothing(isLast);
    }

    @Override
    public Command completed(String path, LogAtEncryption log) {
      return new IfNewest(expectedHighest, (SecretCommand) then.completed(path, log));
    }

    @Override
    public RequestFingerprint asked() {
      return new RequestFingerprint(then.asked().kind(), then.asked().numbers(), OptionalLong.of(expectedHighest));
    }

    @Override
    public void write(io.spike.store.proto.Command.Builder out) {
      then.write(out);
      out.setExpectedHighest(expectedHighest);
    }
  }

  @Override
  default Decision decide(LogView log) {
    return SecretDecider.decide(this, log);
  }

  /** Reads what {@link #write} wrote. */
  static SecretCommand read(io.spike.store.proto.Command in) {
    SecretCommand command = in.hasExpectedHighest() ? new IfNewest(in.getExpectedHighest(), body(in)) : body(in);
    return in.hasExpectedVersion() ? new IfCurrent(in.getExpectedVersion(), command) : command;
  }

  private static SecretCommand body(io.spike.store.proto.Command in) {
    return switch (in.getBodyCase()) {
      case WRITE_SECRET -> {
        var body = in.getWriteSecret();
        require(body.getMaxVersions() >= 1 && body.getMaxVersions() <= MAX_VERSIONS_KEPT);
        yield body.getKeepsFromHere()
            ? new WriteKeeping(body.getMaxVersions())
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
        yield new ImportSecret(body.getVersion(), body.getCreated(), body.getSecretCreated(), body.getMaxVersions());
      }
      default -> throw new IllegalArgumentException("command " + in.getBodyCase() + " is not about a secret");
    };
  }
}
