package io.spike.nexus.copy;

import io.spike.api.CopyPlanResponse.Kind;
import io.spike.api.ErrorCode;
import io.spike.api.Limits;
import io.spike.api.SecretAttributes;
import io.spike.api.SecretInfo;
import io.spike.api.SecretSettings;
import io.spike.api.SecretType;
import io.spike.api.text.ShellWord;
import io.spike.nexus.access.DeniedException;
import io.spike.nexus.call.Failure;
import io.spike.nexus.secret.SecretDescription;
import io.spike.nexus.secret.SecretState;
import io.spike.nexus.secret.SecretValue;
import io.spike.nexus.secret.VersionSelection;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * The source or the destination of a copy. What the caller may not read becomes a refusal that names the path.
 *
 * @param state null if there is no such secret
 */
record CopySide(CallerReads reads, String path, @Nullable SecretState state) {

  static CopySide of(CallerReads reads, String path) throws Exception {
    return new CopySide(reads, path,
        explain(reads, path, () -> reads.describe(path, 0)).map(SecretDescription::secret).orElse(null));
  }

  SecretInfo info() {
    return state == null
        ? new SecretInfo(path, 0, SecretInfo.ABSENT, SecretAttributes.NONE, Instant.EPOCH, Instant.EPOCH, null)
        : state.info(path);
  }

  long currentVersion() {
    return state == null ? 0 : state.currentVersionNumber();
  }

  long newestVersion() {
    return state == null ? 0 : state.selectedVersionNumber(VersionSelection.NEWEST);
  }

  SecretAttributes attributes() {
    return state == null ? SecretAttributes.NONE : state.attributes();
  }

  SecretSettings settings() {
    return state == null ? SecretSettings.NONE : state.settings();
  }

  /** Whether only one SPIFFE ID may read it. */
  boolean isBound() {
    return attributes().type() == SecretType.WORKLOAD;
  }

  boolean hasRotationRule() {
    return state != null && state.metadata().rotation().isPresent();
  }

  List<String> managedKeys() {
    return state == null ? List.of() : List.copyOf(state.managedKeys(path).keySet());
  }

  boolean isLive(long version) {
    return state != null
        && state.version(VersionSelection.CURRENT, version).filter(SecretState.Version::isReadable).isPresent();
  }

  /** Whether the newest version is deleted or has expired while an older one is live. Go SPIKE's clients may read that one. */
  boolean hasOnlyOlderVersions() {
    return state != null && newestVersion() > currentVersion()
        && state.versions(VersionSelection.CURRENT).stream().anyMatch(SecretState.Version::isReadable);
  }

  /** The key names of a version, without a read of its values; empty if the caller may not see them. */
  List<String> visibleKeys(long version) throws Exception {
    int count = Math.clamp(newestVersion() - version + 1, 1, Limits.MAX_VERSIONS_DESCRIBED);
    Optional<SecretDescription> found = version == 0
        ? Optional.empty()
        : explain(reads, path, () -> reads.describe(path, count));
    if (found.isEmpty()) {
      return List.of();
    }
    try (SecretDescription described = found.get()) {
      return described.versions().stream().filter(each -> each.state().number() == version)
          .flatMap(each -> Optional.ofNullable(each.value()).stream())
          .flatMap(value -> CallerReads.members(value).keySet().stream()).sorted().toList();
    }
  }

  /** Only the current version can be read outside the validity period. The caller closes it. */
  SecretValue read(long version) throws Exception {
    SecretValue value = explain(reads, path,
        () -> version == currentVersion() ? reads.readCurrent(path) : reads.readVersion(path, version));
    if (value.version().number() != version) {
      value.close();
      throw new CopyRefusal(Kind.CONFLICT, path + " has just changed; check it, then try again");
    }
    return value;
  }

  private static <T> T explain(CallerReads reads, String path, Callable<T> read) throws Exception {
    try {
      return read.call();
    } catch (DeniedException e) {
      if (e.disclosure() == DeniedException.Disclosure.INVALID_TOKEN) {
        throw e;
      }
      reads.call().recordDenial(e);
      throw new CopyRefusal(Kind.DENIED, "unauthorized access: " + path
          + (e.disclosure() == DeniedException.Disclosure.REASON
              ? ": " + e.caller().policy()
              : ". For the reason, an administrator can run: spike why " + ShellWord.of(reads.call().requestId())));
    } catch (Failure e) {
      if (e.code() == ErrorCode.SECRET_EXPIRED || e.code() == ErrorCode.SECRET_NOT_YET_VALID) {
        throw new CopyRefusal(Kind.DENIED,
            path + ": " + e.getMessage() + ". Reading its current version anyway requires "
                + "the write permission, which the level 'owner' has and 'editor' lacks");
      }
      throw e.code() == ErrorCode.API_NOT_FOUND ? new CopyRefusal(Kind.NOT_FOUND, path + ": " + e.getMessage()) : e;
    }
  }
}
