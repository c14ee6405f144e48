package io.spike.store.move;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnsafeByteOperations;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.log.LogPosition;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.move.MovedSecret.State;
import io.spike.store.policy.PolicyText;
import io.spike.store.proto.MovedVersion;
import io.spike.store.scope.ScopeEvent;
import io.spike.store.secret.SecretCommand;
import io.spike.store.tenant.TenantDescription;
import io.spike.store.tenant.TenantSettings;
import io.spike.store.transit.TransitKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One decrypted chunk of a tenant export. Wipes its values on close.
 *
 * @param number position of the chunk in the export, from 0
 * @param last whether this is the last chunk
 * @param description in the first chunk
 * @param metadata the encoded tenant-wide metadata, in the first chunk; not copied, empty for none
 * @param settings in the last chunk
 * @param scopes folder quotas by folder, in the last chunks
 * @param history a page of the tenant's history in the source log, in a chunk of its own after the other data; not
 *     copied, empty for none
 * @param controls audit retention and key custody, in the last chunk
 * @param inventory empty in a chunk from release 0.2.0 or earlier
 * @param cipherKeys oldest first, in the first chunk; not copied, empty from a cluster below feature level 8
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record TenantChunk(ExportSource source, long number, boolean last, TenantDescription description,
    byte[] metadata,
    List<MovedSecret> secrets, List<MovedPolicy> policies, TenantSettings settings,
    SortedMap<String, TenantSettings> scopes, byte[] history, MovedControls controls,
    List<MovedTransitKey> transitKeys, Optional<Inventory> inventory,
    List<byte[]> cipherKeys) implements AutoCloseable {

  /** Not a valid secret, so versions that would drop the cipher keys without a report reject the chunk. */
  private static final io.spike.store.proto.MovedSecret CIPHER_KEYS_MARK = io.spike.store.proto.MovedSecret.newBuilder()
      .setPath("/").build();

  /** A chunk in the format of the first release. */
  public TenantChunk(ExportSource source, long number, boolean last, TenantDescription description, byte[] metadata,
      List<MovedSecret> secrets, List<MovedPolicy> policies, TenantSettings settings,
      SortedMap<String, TenantSettings> scopes, byte[] history) {
    this(source, number, last, description, metadata, secrets, policies, settings, scopes, history, MovedControls.NONE,
        List.of(), Optional.empty(), List.of());
  }

  @Override
  public void close() {
    secrets.forEach(MovedSecret::wipe);
    transitKeys.forEach(moved -> moved.key().close());
    cipherKeys.forEach(Crypto::wipe);
  }

  /** Protobuf, for the caller to wipe. */
  public byte[] encode() {
    var out = io.spike.store.proto.TenantPart.newBuilder().setLogKey(source.logKey())
        .setCheckpoint(source.checkpoint()).setEpoch(source.position().clusterEpoch())
        .setSequence(source.position().sequence()).setTime(source.time()).setTenant(source.tenant())
        .setFile(ByteString.copyFrom(source.fileId())).setNumber(number).setLast(last)
        .setDescription(ByteString.copyFrom(description.encode())).setTerms(ByteString.copyFrom(metadata));
    secrets.forEach(secret -> {
      var exported = out.addSecretsBuilder().setPath(secret.path()).setCreated(secret.created())
          .setMaxVersions(secret.maxVersions()).setTerms(ByteString.copyFrom(secret.metadata()))
          .setAfter(secret.extent().after()).setHighest(secret.extent().highest())
          .setVersionCount(secret.extent().count());
      // Wrapped, not copied: there is no further copy to wipe.
      secret.versions().forEach(version -> exported.addVersionsBuilder().setNumber(version.number())
          .setCreated(version.created()).setState(version.state().ordinal())
          .setValue(version.value().map(UnsafeByteOperations::unsafeWrap).orElse(ByteString.EMPTY))
          .setSequence(version.sequence()).setAuthor(version.author()));
    });
    policies.forEach(policy -> out.addPoliciesBuilder().setName(policy.name())
        .setText(ByteString.copyFrom(policy.text().encode())));
    transitKeys.forEach(moved -> out.addTransitKeysBuilder().setName(moved.name())
        .setKey(UnsafeByteOperations.unsafeWrap(moved.key().encoded())));
    if (!transitKeys.isEmpty()) {
      // Older versions would drop the keys without a report, but they reject a chunk with an empty secret.
      out.addSecretsBuilder();
    }
    cipherKeys.forEach(key -> out.addCipherKeys(UnsafeByteOperations.unsafeWrap(key)));
    if (!cipherKeys.isEmpty()) {
      out.addSecrets(CIPHER_KEYS_MARK);
    }
    inventory.map(Inventory::toProto).ifPresent(out::setInventory);
    out.addAllSettings(settings.toProto());
    scopes.forEach((folder, limits) -> out.addScopesBuilder().setFolder(folder).addAllLimits(limits.toProto()));
    out.setAnswerRetentionDays(controls.accessDays()).setDenialRetentionDays(controls.denialDays())
        .setKeyHeld(controls.hasTenantHeldKey());
    return out.setHistory(UnsafeByteOperations.unsafeWrap(history)).build().toByteArray();
  }

  /**
   * Decodes an untrusted {@link #encode} result and rejects anything that the log could not hold. Keeps no reference to
   * {@code content}.
   */
  public static TenantChunk decode(byte[] content) throws DecryptionException {
    List<MovedSecret> secrets = new ArrayList<>();
    List<MovedTransitKey> transitKeys = new ArrayList<>();
    try {
      CodedInputStream stream = UnsafeByteOperations.unsafeWrap(content).newCodedInput();
      stream.enableAliasing(true);
      var in = io.spike.store.proto.TenantPart.parseFrom(stream);
      for (var secret : in.getSecretsList()) {
        boolean isMark = (in.getTransitKeysCount() > 0 && secret.getSerializedSize() == 0)
            || (in.getCipherKeysCount() > 0 && secret.equals(CIPHER_KEYS_MARK));
        if (!isMark) {
          secrets.add(secret(secret));
        }
      }
      for (var moved : in.getTransitKeysList()) {
        transitKeys.add(new MovedTransitKey(moved.getName(), TransitKey.decode(moved.getKey().toByteArray())));
      }
      List<MovedPolicy> policies = new ArrayList<>();
      for (var policy : in.getPoliciesList()) {
        policies.add(new MovedPolicy(policy.getName(), PolicyText.decode(policy.getText().toByteArray())));
      }
      SortedMap<String, TenantSettings> scopes = new TreeMap<>();
      for (var scope : in.getScopesList()) {
        if (scopes.put(scope.getFolder(), TenantSettings.of(scope.getLimitsList())) != null) {
          throw new IllegalArgumentException("it contains duplicate limits for a scope");
        }
      }
      require(scopes.values().stream().allMatch(each -> ScopeEvent.LIMITS.containsAll(each.values().keySet())));
      require(in.getFile().size() == ExportSource.FILE_ID_BYTES && in.getTime() > 0);
      require(in.getCipherKeysList().stream().allMatch(key -> key.size() == Crypto.KEY_BYTES));
      return new TenantChunk(
          new ExportSource(in.getLogKey(), in.getCheckpoint(), new LogPosition(in.getEpoch(), in.getSequence()),
              in.getTime(), in.getTenant(), in.getFile().toByteArray()),
          in.getNumber(), in.getLast(), TenantDescription.decode(in.getDescription().toByteArray()),
          metadata(in.getTerms()), List.copyOf(secrets), List.copyOf(policies),
          TenantSettings.of(in.getSettingsList()), scopes, in.getHistory().toByteArray(),
          new MovedControls(in.getAnswerRetentionDays(), in.getDenialRetentionDays(), in.getKeyHeld()),
          List.copyOf(transitKeys),
          in.hasInventory() ? Optional.of(Inventory.of(in.getInventory())) : Optional.empty(),
          in.getCipherKeysList().stream().map(ByteString::toByteArray).toList());
    } catch (IOException | IllegalArgumentException | DecryptionException e) {
      secrets.forEach(MovedSecret::wipe);
      transitKeys.forEach(moved -> moved.key().close());
      throw new DecryptionException("not a tenant export chunk that this version can read: " + e.getMessage());
    }
  }

  private static MovedSecret secret(io.spike.store.proto.MovedSecret in) throws DecryptionException {
    require(in.getCreated() > 0 && in.getMaxVersions() >= 1 && in.getMaxVersions() <= SecretCommand.MAX_VERSIONS_KEPT);
    List<MovedSecret.Version> versions = new ArrayList<>();
    for (MovedVersion version : in.getVersionsList()) {
      require(version.getNumber() > 0 && version.getNumber() <= SecretCommand.ImportSecret.MAX_VERSION
          && version.getCreated() > 0 && version.getState() >= 0 && version.getState() < State.values().length);
      State state = State.values()[version.getState()];
      versions.add(new MovedSecret.Version(version.getNumber(), version.getCreated(), state,
          state == State.GONE ? Optional.empty() : Optional.of(version.getValue().toByteArray()),
          version.getSequence(), version.getAuthor()));
    }
    return new MovedSecret(in.getPath(), in.getCreated(), in.getMaxVersions(), metadata(in.getTerms()),
        List.copyOf(versions), new MovedSecret.Extent(in.getAfter(), in.getHighest(), in.getVersionCount()));
  }

  private static byte[] metadata(ByteString in) throws DecryptionException {
    byte[] metadata = in.toByteArray();
    MetadataFields.decode(metadata);
    return metadata;
  }

  private static void require(boolean condition) {
    if (!condition) {
      throw new IllegalArgumentException("it contains a number that is out of range");
    }
  }

  /** Omits the contents. */
  @Override
  public String toString() {
    return "TenantChunk[" + number + ", " + secrets.size() + " secrets]";
  }
}
