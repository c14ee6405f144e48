package io.spike.nexus.secret;

import io.spike.nexus.call.Failure;
import io.spike.nexus.secret.SecretState.Version;
import io.spike.store.proposal.Mutation;
import io.spike.store.secret.Secret;
import io.spike.store.secret.SecretCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Deletes, undeletes or destroys versions of a secret.
 *
 * @param versions their numbers; an empty list means the version that the {@link VersionSelection} selects
 * @param all whether all versions are meant instead
 * @param cas the version that must be current, 0 for none; empty for any
 */
public record VersionChange(Action action, List<Long> versions, boolean all, OptionalLong cas) implements SecretWrite {

  private static final int MAX_REPORTED = 10;

  /** What happens to the versions. */
  public enum Action {
    /** They become unreadable, but can be restored. */
    DELETE,
    /** Deleted and expired ones become readable, and their lifetime starts again. */
    UNDELETE,
    /** Their values are removed permanently. */
    DESTROY
  }

  public static VersionChange of(Action action, List<Long> versions) {
    return new VersionChange(action, versions, false, OptionalLong.empty());
  }

  @Override
  public void addToDigest(RequestDigest digest) {
    digest.addText(action).add(cas).addText(all).add(versions.size());
    versions.forEach(digest::add);
  }

  @Override
  public WritePlan plan(WriteContext context) throws Failure {
    SecretState secret = context.secret();
    VersionSelection selection = context.selection();
    if (selection.requiresSecretToChange() && !secret.hasVersions(selection)) {
      throw context.notFoundFailure().get();
    }
    context.requireCasMatch(cas);
    if (selection.requiresNamedVersions() && !all) {
      requireVersions(secret);
    }
    // Two concurrent requests for the current version must not remove two versions.
    boolean dependsOnVersions = cas.isPresent()
        || (selection == VersionSelection.CURRENT && action != Action.UNDELETE && meansSelectedVersion());
    List<Long> numbers = all ? allVersions(context) : versions;
    return new WritePlan(switch (action) {
      case DELETE ->
        selection.versionsToDelete(secret, numbers).map(SecretCommand.DeleteVersions::new).map(context::command)
            .stream().toList();
      case DESTROY -> selection.versionsToDestroy(secret, numbers).map(SecretCommand.DestroyVersions::new)
          .map(context::command).stream().toList();
      case UNDELETE -> selection.versionsToRenew(secret, numbers).map(renewed -> renew(context, renewed))
          .orElseGet(() -> List
              .of(context.command(new SecretCommand.UndeleteVersions(selection.versionsToUndelete(secret, numbers)))));
    }, dependsOnVersions);
  }

  /** A mistyped number would leave the intended version as it was. One that is already in the requested state is fine. */
  private void requireVersions(SecretState secret) throws Failure {
    if (action == Action.DESTROY && meansSelectedVersion()
        && secret.selectedVersionNumber(VersionSelection.CURRENT) == 0) {
      throw Failure.notFound("the secret has no current version, so nothing was changed; name the versions to destroy");
    }
    List<Secret.Version> kept = Objects.requireNonNull(secret.stored()).versions();
    Set<Long> known = kept.stream().filter(version -> action != Action.UNDELETE || version.hasValue())
        .map(Secret.Version::number).collect(Collectors.toSet());
    // Versions beyond the secret's limit are unreadable already, and their values can still be destroyed.
    long droppedBelow = action == Action.UNDELETE ? 1 : kept.getFirst().number();
    List<String> missing = versions.stream()
        .filter(number -> !known.contains(number) && (number < 0 || number >= droppedBelow)).distinct()
        .limit(MAX_REPORTED).map(String::valueOf).toList();
    if (!missing.isEmpty()) {
      throw Failure.notFound((action == Action.UNDELETE ? "the secret has no values for" : "the secret does not have")
          + (missing.size() == 1 ? " version " : " versions ") + String.join(", ", missing)
          + ", so nothing was changed; 'spike secret metadata get' lists the versions");
    }
  }

  private boolean meansSelectedVersion() {
    return !all && (versions.isEmpty() || versions.contains(0L));
  }

  /** Deleting a version again would change its deletion time, and merge separate deletions into one. */
  private List<Long> allVersions(WriteContext context) {
    List<Long> live = context.secret().versions(context.selection()).stream().filter(version -> version.stored().live())
        .map(Version::number).toList();
    return action == Action.DELETE && !live.isEmpty() ? live : context.versionsAbove(0);
  }

  /** Makes the versions readable, with the lifetime of a new one. */
  private static List<Mutation> renew(WriteContext context, List<Version> renewed) {
    List<Mutation> mutations = new ArrayList<>();
    List<Long> deleted = renewed.stream().filter(version -> version.stored().isSoftDeleted()).map(Version::number)
        .toList();
    List<Long> expired = renewed.stream().filter(Version::expired).map(Version::number).toList();
    if (!deleted.isEmpty()) {
      mutations.add(context.command(new SecretCommand.UndeleteVersions(deleted)));
    } else if (!expired.isEmpty()) {
      // Only a command on the secret reaches every watch, so record the expiry as a delete and undo it.
      mutations.add(context.command(new SecretCommand.DeleteVersions(expired)));
      mutations.add(context.command(new SecretCommand.UndeleteVersions(expired)));
    }
    SecretState secret = context.secret();
    long lifetime = secret.lifetime();
    Map<Long, Long> expiries = new TreeMap<>(secret.metadata().expiries());
    renewed.stream().filter(version -> lifetime != 0 || version.expiry() != 0)
        .forEach(version -> expiries.put(version.number(), lifetime == 0 ? 0 : secret.time() + lifetime));
    if (!expiries.equals(secret.metadata().expiries())) {
      mutations.add(context.newMetadata(secret.metadata().withExpiries(expiries)));
    }
    return mutations;
  }
}
