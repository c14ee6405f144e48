package io.spike.nexus.copy;

import io.spike.api.CopyPlanRequest;
import io.spike.api.CopyPlanRequest.Copy;
import io.spike.api.CopyPlanResponse;
import io.spike.api.CopyPlanResponse.Kind;
import io.spike.api.CopyStep;
import io.spike.api.SecretInfo;
import io.spike.api.secret.Validation;
import io.spike.api.text.ShellWord;
import io.spike.api.wire.RawJson;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Result;
import io.spike.nexus.secret.SecretValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Plans copies and moves. The caller carries them out with ordinary requests, so they are authorized, limited and audited
 * like any other change, and exposure reports recognize a move by its read, write and delete.
 */
public record CopyPlanner(CallerReads reads, CopyPlanRequest request) {

  public Result<CopyPlanResponse> run() throws Exception {
    List<CopyStep> steps = new ArrayList<>();
    try {
      do {
        steps.add(plan(request.copies().get(steps.size())));
      } while (steps.size() < request.copies().size() && !reads.isPageOver());
    } catch (CopyRefusal e) {
      return reads.result(new CopyPlanResponse(steps, e.describe(), null));
    }
    return reads.result(new CopyPlanResponse(steps, null, null));
  }

  private CopyStep plan(Copy copy) throws Exception {
    CopySide from = CopySide.of(reads, copy.source());
    long version = selectVersion(from, copy.version());
    CopySide to = CopySide.of(reads, copy.destination());
    requireWritable(to, copy);
    if (request.move()) {
      requireMovable(from);
    }
    return copy.keys().isEmpty() ? planSecret(from, version, to, copy) : planKeys(from, version, to, copy.keys());
  }

  private static long selectVersion(CopySide from, long requested) throws CopyRefusal {
    if (requested != 0) {
      if (!from.isLive(requested)) {
        throw new CopyRefusal(Kind.NOT_FOUND, "version " + requested + " of " + from.path()
            + " does not exist or is not readable; see 'spike secret metadata get " + ShellWord.of(from.path()) + "'");
      }
      return requested;
    }
    if (from.currentVersion() == 0) {
      throw new CopyRefusal(Kind.NOT_FOUND, from.path() + " has no current version; for a folder, use --recursive");
    }
    // A copy would publish the older version, which may have been replaced because it had leaked.
    if (from.newestVersion() > from.currentVersion()) {
      throw new CopyRefusal(Kind.NOT_FOUND, "the newest version of " + from.path()
          + " is deleted. First run 'spike secret undelete --versions " + from.newestVersion()
          + "', 'spike secret rollback' or 'spike secret delete --all' on it");
    }
    return from.currentVersion();
  }

  private static void requireWritable(CopySide to, Copy copy) throws CopyRefusal {
    long current = to.currentVersion();
    if (copy.cas().orElse(current) != current) {
      throw new CopyRefusal(Kind.CONFLICT,
          to.path() + (current == 0 ? " has no current version" : " is at version " + current)
              + ", but " + (copy.cas().getAsLong() == 0 ? "none" : "version " + copy.cas().getAsLong())
              + " was expected; compare again");
    }
    String error = to.info().revision().equals(SecretInfo.ABSENT) ? Validation.newSecretPath(to.path()) : null;
    if (error != null) {
      throw new CopyRefusal(Kind.INVALID, "cannot create '" + to.path() + "': " + error);
    }
  }

  private static void requireMovable(CopySide from) throws CopyRefusal {
    if (from.hasRotationRule()) {
      throw new CopyRefusal(Kind.INVALID,
          from.path() + " has a rotation rule, which applies to its path. Remove it with "
              + "'spike secret rotation delete', and set it again at the destination");
    }
    if (!from.managedKeys().isEmpty()) {
      throw new CopyRefusal(Kind.INVALID, "the rotation rule of another secret writes derived keys to " + from.path()
          + ". Change that rule first with 'spike secret rotation set'");
    }
  }

  /** Reads values only if the destination could be identical. */
  private CopyStep planSecret(CopySide from, long version, CopySide to, Copy copy) throws Exception {
    // Metadata has no versions, so no review of a version has covered it.
    MetadataCopy metadata = new MetadataCopy(from, to, !request.valuesOnly() && copy.version() == 0,
        reads.call().principal().isAdministrator());
    metadata.requireValid(copy.version() != 0);
    boolean isIdentical = false;
    List<String> dropped = List.of();
    if (to.currentVersion() != 0 && (metadata.isChange() || to.hasOnlyOlderVersions())) {
      dropped = without(to.visibleKeys(to.currentVersion()), Set.copyOf(from.visibleKeys(version)));
    } else if (to.currentVersion() != 0) {
      try (SecretValue values = from.read(version); SecretValue old = to.read(to.currentVersion())) {
        isIdentical = CallerReads.areEquivalent(values, old);
        dropped = without(List.copyOf(CallerReads.members(old).keySet()), CallerReads.members(values).keySet());
      }
    }
    boolean overwrites = to.currentVersion() != 0 || to.hasOnlyOlderVersions() ? !isIdentical : metadata.overwrites();
    CopyStep.Write write = isIdentical ? null : metadata.write();
    return new CopyStep(from.info(), to.info(), version, overwrites, write,
        new CopyStep.Keys(List.of(), List.of(), List.of(), dropped, isIdentical ? List.of() : to.managedKeys()),
        to.hasOnlyOlderVersions(), metadata.omitsNonSecretKeys(), missingPermission(from, to, write));
  }

  private CopyStep planKeys(CopySide from, long version, CopySide to, List<String> keys) throws Exception {
    if (to.hasOnlyOlderVersions()) {
      throw new CopyRefusal(Kind.CONFLICT, "only an older version of " + to.path()
          + " is live, so it is unclear which keys to keep. First run 'spike secret undelete', 'spike secret rollback'"
          + " or 'spike secret delete --all' on it");
    }
    MetadataCopy metadata = new MetadataCopy(from, to, false, false);
    metadata.requireValid(true);
    try (SecretValue values = from.read(version);
        SecretValue old = to.currentVersion() == 0 ? null : to.read(to.currentVersion())) {
      Map<String, RawJson> available = CallerReads.members(values);
      Map<String, RawJson> existing = old == null ? Map.of() : CallerReads.members(old);
      List<String> copied = keys.stream().distinct().filter(available::containsKey)
          .filter(key -> !existing.containsKey(key)
              || !Objects.requireNonNull(existing.get(key)).isEquivalent(Objects.requireNonNull(available.get(key))))
          .toList();
      List<String> replaced = copied.stream().filter(existing::containsKey).toList();
      CopyStep.Write write = copied.isEmpty() ? null : metadata.write();
      return new CopyStep(from.info(), to.info(), version, !replaced.isEmpty(), write,
          new CopyStep.Keys(copied, replaced, without(keys, available.keySet()), List.of(),
              to.managedKeys().stream().filter(copied::contains).toList()),
          false, false, missingPermission(from, to, write));
    }
  }

  private String missingPermission(CopySide from, CopySide to, CopyStep.@Nullable Write write) {
    if (write != null && !reads.allows(Operation.SECRET_GET, from.path())) {
      return "you may not read " + from.path();
    }
    if (write != null && write.attributes() == null && !reads.allows(Operation.SECRET_PUT, to.path())) {
      return "you may not write to " + to.path();
    }
    if (write != null && (write.settings() != null || write.attributes() != null)
        && !reads.allows(Operation.SECRET_METADATA_UPDATE, to.path())) {
      return "you may not write the metadata of " + to.path() + "; that requires the level 'owner'";
    }
    return request.move() && !reads.allows(Operation.SECRET_DELETE, from.path())
        ? "you may not delete " + from.path()
        : "";
  }

  private static List<String> without(List<String> keys, Set<String> others) {
    return keys.stream().filter(key -> !others.contains(key)).toList();
  }
}
