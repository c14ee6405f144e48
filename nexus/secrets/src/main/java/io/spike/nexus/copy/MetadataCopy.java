package io.spike.nexus.copy;

import io.spike.api.CopyPlanResponse.Kind;
import io.spike.api.CopyStep;
import io.spike.api.SecretAttributes;
import io.spike.api.SecretSettings;
import io.spike.api.WriteMetadataRequest;
import io.spike.api.secret.AttributeRules;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a copy does to the destination's metadata: its settings, such as the version limit, and its attributes, such as type and
 * labels. A workload secret is bound to the one SPIFFE ID that may read it, and a copy must not lose that binding.
 *
 * @param isCopied whether the destination gets the source's metadata, or keeps its own
 * @param mayMark whether the caller may mark keys as not secret
 */
record MetadataCopy(CopySide from, CopySide to, boolean isCopied, boolean mayMark) {

  /** @param isNeverCopied whether the caller cannot choose to copy the metadata */
  void requireValid(boolean isNeverCopied) throws CopyRefusal {
    if (from.isBound() && !attributes().hasConsumerOf(from.attributes())) {
      throw new CopyRefusal(Kind.INVALID, isNeverCopied
          ? from.path() + " is a workload secret, and other workloads could read its values at " + to.path()
              + "; bind that to the same SPIFFE ID first with 'spike secret metadata put'"
          : from.path() + " is a workload secret, and --no-metadata would let other workloads read its values at "
              + to.path() + "; omit the flag");
    }
    if (to.isBound() && !attributes().hasConsumerOf(to.attributes())) {
      throw new CopyRefusal(Kind.INVALID, to.path() + " is bound to " + to.attributes().spiffeId()
          + ", and replacing it with " + from.path() + " would let others read its earlier versions; "
          + (from.isBound() ? "" : "use the CLI's --no-metadata to keep the binding, or ")
          + "destroy those versions and change the binding first with 'spike secret metadata put'");
    }
    String invalid = AttributeRules.check(to.path(), attributes());
    if (invalid != null) {
      throw new CopyRefusal(Kind.INVALID, from.path() + " cannot be written to " + to.path() + ": " + invalid
          + "; use the CLI's --no-metadata for only the values");
    }
  }

  boolean isChange() {
    return changesSettings() || changesAttributes();
  }

  /** Whether it replaces metadata that someone has set. */
  boolean overwrites() {
    return (changesSettings() && !to.settings().equals(SecretSettings.NONE))
        || (changesAttributes() && !to.attributes().equals(SecretAttributes.NONE));
  }

  boolean omitsNonSecretKeys() {
    return isCopied && !settings().equals(from.settings());
  }

  CopyStep.Write write() {
    // Only a write with a revision also guarantees that the destination still has its binding.
    boolean writesAttributes = changesAttributes() || from.isBound() || renewBy() != null;
    return new CopyStep.Write(changesSettings() ? settingsRequest() : null, writesAttributes ? attributes() : null,
        renewBy());
  }

  private SecretAttributes attributes() {
    return (isCopied ? from : to).attributes();
  }

  private SecretSettings settings() {
    SecretSettings source = from.settings();
    return new SecretSettings(source.maxVersions(), source.casRequired(), source.deleteVersionAfter(),
        source.customMetadata(),
        source.nonSecretKeys().stream().filter(key -> mayMark || to.settings().nonSecretKeys().contains(key)).toList());
  }

  private @Nullable Instant renewBy() {
    return isCopied ? from.info().explicitRenewBy() : null;
  }

  private boolean changesSettings() {
    return isCopied && !to.settings().equals(settings());
  }

  private boolean changesAttributes() {
    return !attributes().equals(to.attributes())
        || (renewBy() != null && !Objects.equals(renewBy(), to.info().explicitRenewBy()));
  }

  private WriteMetadataRequest settingsRequest() {
    SecretSettings next = settings();
    List<String> unmarked = to.settings().nonSecretKeys().stream().filter(key -> !next.nonSecretKeys().contains(key))
        .toList();
    List<String> removed = to.settings().customMetadata().keySet().stream()
        .filter(key -> !next.customMetadata().containsKey(key)).toList();
    return new WriteMetadataRequest(to.path(), next.maxVersions(), next.casRequired(),
        next.deleteVersionAfter().isEmpty() ? "0" : next.deleteVersionAfter(), next.customMetadata(), removed,
        next.nonSecretKeys(), unmarked);
  }
}
