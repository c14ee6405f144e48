package io.spike.nexus.secret;

import io.spike.nexus.call.Failure;
import io.spike.nexus.secret.SecretState.Version;
import io.spike.store.proposal.Mutation;
import io.spike.store.secret.Secret;
import io.spike.store.secret.SecretCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Deletes, undeletes or destroys versions of a secret.
 *
 * @param versions their numbers; an empty list means the version that the {@link VersionSelection} selects
 * @param all whether all versions are meant instead
 * @param cas the version that must be current, 0 for none; empty for any
 */
public record VersionChange(Action action, List<Long> versions, boolean all, OptionalLong cas) implements SecretWrite {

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
    List<Long> numbers = all ? allVersions(context) : versions;
    return new WritePlan(switch (action) {
      case DELETE ->
        selection.versionsToDelete(secret, numbers).map(SecretCommand.DeleteVersions::new).map(context::command)
            .stream().toList();
      case DESTROY -> selection.versionsToDestroy(secret, numbers).map(SecretCommand.DestroyVersions::new)
          .map(context::command).stream().toList();
      case UNDELETE -> selection.versionsToRenew(secret, numbers).map(renewed -> renew(context, renewed))
          .orElseGet(() -> List.of(context.command(new SecretCommand.UndeleteVersions(numbers))));
    }, cas.isPresent());
  }

  /**
   * Names the numbers above the secret's highest version; empty if there are none. They are no error, but a mistyped
   * number leaves the intended version as it was.
   */
  String describeUnknownVersions(SecretState secret) {
    Secret stored = secret.stored();
    long highest = stored == null ? 0 : stored.highest();
    List<String> unknown = versions.stream().filter(number -> number > highest).distinct().map(String::valueOf)
        .toList();
    if (all || unknown.isEmpty()) {
      return "";
    }
    return unknown.size() == 1
        ? "version " + unknown.getFirst() + " does not exist and was skipped"
        : "versions " + String.join(", ", unknown) + " do not exist and were skipped";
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
