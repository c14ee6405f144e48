package io.spike.store;

import com.google.protobuf.UnsafeByteOperations;
import io.spike.store.codec.ProposalReader;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.SealedException;
import io.spike.store.entry.Subject;
import io.spike.store.entry.Usage;
import io.spike.store.log.LogStore;
import io.spike.store.log.UsageLimits;
import io.spike.store.log.UsagePreview;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.metadata.RecordKind;
import io.spike.store.projection.MetadataUsage;
import io.spike.store.projection.UnsealedState;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Refusal;
import io.spike.store.proposal.RotationStep;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks a write against a tenant's quotas on secrets and bytes before it is proposed, with secret metadata included.
 * The replicated state machine cannot decrypt metadata, so its own check counts only values. Thread-safe; throws
 * {@link SealedException} while sealed.
 */
public final class MetadataLimits {

  private final LogStore log;
  private final Supplier<UnsealedState> unsealed;

  MetadataLimits(LogStore log, Supplier<UnsealedState> unsealed) {
    this.log = log;
    this.unsealed = unsealed;
  }

  /** A tenant's usage, metadata included. */
  public Usage usage(int tenant) {
    return log.usage(tenant).plus(unsealed.get().metadata().usageUnder(tenant, ""));
  }

  public static boolean isMetadata(Mutation mutation) {
    return mutation.command().kind().subject() == Subject.NOTE && path(mutation).isPresent();
  }

  private static Optional<String> path(Mutation mutation) {
    return switch (mutation.command().kind().subject()) {
      case SECRET -> Optional.of(mutation.path());
      case NOTE -> RecordKind.of(mutation.path()).flatMap(kind -> switch (kind.quota()) {
        case SECRETS_AND_BYTES -> kind.keyOf(mutation.path());
        case STORED_BYTES, SYSTEM_TENANT -> Optional.empty();
      });
      default -> Optional.empty();
    };
  }

  /** Whether metadata could make these requests exceed a limit. Quick for a tenant without limits. */
  public boolean canExceedLimit(int tenant, List<Mutation> mutations) {
    Tenant record = log.state().tenants().get(tenant);
    if (tenant == 0 || record == null || record.state() != Tenant.State.ACTIVE) {
      return false;
    }
    boolean limited = record.settings().get(TenantSetting.MAX_SECRETS) != 0
        || record.settings().get(TenantSetting.MAX_BYTES) != 0;
    for (Mutation mutation : mutations) {
      Optional<String> path = path(mutation);
      if (path.isPresent() && mutation.content().length > 0
          && (limited || !unsealed.get().scopes().of(tenant, path.get()).isEmpty())
          && (isMetadata(mutation) || !unsealed.get().metadata().usageUnder(tenant, "").equals(Usage.NONE))) {
        return true;
      }
    }
    return false;
  }

  /** The limit that {@code proposal} (the encrypted mutations) would exceed on this node's state; empty if none. */
  public Optional<Refusal> findExceededLimit(int tenant, List<Mutation> mutations, byte[] proposal) {
    Optional<List<Usage>> changesByCommand = UsagePreview.of(log,
        ProposalReader.decode(UnsafeByteOperations.unsafeWrap(proposal)).orElseThrow());
    if (changesByCommand.isEmpty()) {
      return Optional.empty();
    }
    UnsealedState unsealedState = unsealed.get();
    Map<String, Usage> changes = usageChangesByPath(unsealedState, tenant, mutations, changesByCommand.get());
    boolean forRotation = mutations.getFirst().rotationStep() != RotationStep.NONE;
    Refusal refusal = findExceededLimit(unsealedState, tenant, 0, "",
        Objects.requireNonNull(log.state().tenants().get(tenant)).settings(), changes, forRotation);
    for (String path : changes.keySet()) {
      for (int slash = path.indexOf('/'); slash >= 0 && refusal == null; slash = path.indexOf('/', slash + 1)) {
        Integer scope = unsealedState.scopes().of(tenant).get(path.substring(0, slash));
        if (scope != null) {
          refusal = findExceededLimit(unsealedState, tenant, scope, path.substring(0, slash + 1),
              log.scope(tenant, scope).orElseThrow().limits(), changes, forRotation);
        }
      }
    }
    return Optional.ofNullable(refusal);
  }

  private @Nullable Refusal findExceededLimit(UnsealedState unsealedState, int tenant, int scope, String prefix,
      TenantSettings limits,
      Map<String, Usage> changes, boolean forRotation) {
    Usage change = changes.entrySet().stream().filter(each -> each.getKey().startsWith(prefix)).map(Map.Entry::getValue)
        .reduce(Usage.NONE, Usage::plus);
    return UsageLimits.findExceededLimit(scope, limits,
        log.usage(tenant, scope).plus(unsealedState.metadata().usageUnder(tenant, prefix)),
        change, 0, forRotation);
  }

  /** By path: the change in values plus the change in what its metadata adds. */
  private Map<String, Usage> usageChangesByPath(UnsealedState unsealedState, int tenant, List<Mutation> mutations,
      List<Usage> changesByCommand) {
    Map<String, Usage> changes = new HashMap<>();
    Map<String, Long> written = new HashMap<>();
    for (int i = 0; i < mutations.size(); i++) {
      Mutation mutation = mutations.get(i);
      Optional<String> path = path(mutation);
      if (path.isPresent()) {
        changes.merge(path.get(), changesByCommand.get(i), Usage::plus);
        if (isMetadata(mutation)) {
          written.put(path.get(), metadataBytes(path.get(), mutation));
        }
      }
    }
    changes.replaceAll((path, values) -> {
      Usage before = unsealedState.metadata().usageAt(tenant, path);
      boolean hasValue = values.secrets() == 0
          ? log.hasValue(tenant, SealManager.requireKeys(unsealedState, tenant).blindPath(Subject.SECRET, path))
          : values.secrets() > 0;
      return values.plus(MetadataUsage.usage(written.getOrDefault(path, before.bytes()), hasValue)).minus(before);
    });
    return changes;
  }

  private static long metadataBytes(String path, Mutation metadata) {
    try {
      return MetadataUsage.bytes(path, MetadataFields.decode(metadata.content()));
    } catch (DecryptionException e) {
      throw new IllegalArgumentException("the metadata to be written is malformed", e);
    }
  }
}
