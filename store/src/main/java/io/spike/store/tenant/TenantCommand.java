package io.spike.store.tenant;

import static io.spike.store.proposal.ProtoFields.requireLength;
import static io.spike.store.proposal.ProtoFields.require;
import static io.spike.store.proposal.ProtoFields.wrap;

import io.spike.store.entry.EntryKind;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.PayloadKey;
import io.spike.store.proposal.Command;
import io.spike.store.proposal.Decision;
import io.spike.store.proposal.LogView;
import io.spike.store.proto.Renewed;
import java.util.List;

/**
 * Commands that create, change or erase a tenant, or rotate its keys. The tenant key encrypts its stored data; the
 * cipher key serves the encryption API.
 */
public sealed interface TenantCommand extends Command
    permits TenantEvent.TenantCreated, TenantEvent.TenantKeyRetired, TenantEvent.CipherKeyImported,
    TenantEvent.TenantChanged, TenantEvent.TenantErased, TenantEvent.ErasureStep,
    TenantCommand.RotateTenantKey, TenantCommand.RotateCipherKey, TenantCommand.Reencrypt,
    TenantCommand.MoveKeys {

  /** Makes the attached key the current key of {@code tenant}. */
  record RotateTenantKey(int tenant) implements TenantCommand {

    @Override
    public EntryKind kind() {
      return EntryKind.TENANT_KEY_ROTATED;
    }

    /**
     * Anything encrypted with the old key after the entry that introduces a new one would never be re-encrypted, and
     * would be lost with the old key.
     */
    @Override
    public boolean passesStrictValidation(boolean isLast) {
      return isLast;
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.getRotateTenantKeyBuilder().setTenant(tenant);
    }
  }

  /** Makes the attached key the current cipher key of {@code tenant}. */
  record RotateCipherKey(int tenant) implements TenantCommand {

    @Override
    public EntryKind kind() {
      return EntryKind.CIPHER_KEY_ROTATED;
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.getRotateCipherKeyBuilder().setTenant(tenant);
    }
  }

  /**
   * Replaces a tenant's keys with rewrapped ones.
   *
   * @param event the resulting event
   * @param expectedSequence the tenant's newest entry that the proposer saw; keys added since would be missing
   */
  record MoveKeys(TenantEvent.TenantKeysMoved event, long expectedSequence) implements TenantCommand {

    @Override
    public EntryKind kind() {
      return EntryKind.TENANT_KEYS_MOVED;
    }

    @Override
    public RequestFingerprint fingerprint() {
      return RequestFingerprint.of(kind(), List.of((long) event.threshold()));
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.getMoveTenantKeysBuilder().setTenant(event.tenant()).setThreshold(event.threshold())
          .setKeyCheck(wrap(event.keyCheck())).addAllShardCommitments(wrap(event.shardCommitments()))
          .addAllEntries(event.entries()).setLast(expectedSequence);
    }

    private static MoveKeys read(io.spike.store.proto.MoveTenantKeys in) {
      int shares = in.getShardCommitmentsCount();
      require(shares <= 255 && in.getThreshold() <= shares && in.getThreshold() > 0 == shares > 0
          && in.getThreshold() >= 0 && in.getEntriesCount() > 0);
      return new MoveKeys(
          new TenantEvent.TenantKeysMoved(in.getTenant(), in.getThreshold(),
              requireLength(in.getKeyCheck(), shares == 0 ? 0 : 32),
              in.getShardCommitmentsList().stream().map(each -> requireLength(each, 32)).toList(),
              List.copyOf(in.getEntriesList())),
          in.getLast());
    }
  }

  /**
   * Replaces payloads with re-encrypted ones.
   *
   * @param epoch epoch of the key that encrypts them
   * @param upTo afterwards, no payload up to this sequence uses an older key
   */
  record Reencrypt(int tenant, int epoch, long upTo, List<Replacement> payloads) implements TenantCommand {

    /** One re-encrypted payload in its new stored form, not copied. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Replacement(PayloadKey payload, byte[] stored) {}

    @Override
    public EntryKind kind() {
      return EntryKind.PAYLOADS_ENCRYPTED_ANEW;
    }

    @Override
    public List<byte[]> reencryptedPayloads() {
      return payloads.stream().map(Replacement::stored).toList();
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      var body = out.getEncryptAnewBuilder().setTenant(tenant).setEpoch(epoch).setUpTo(upTo);
      payloads.forEach(replacement -> body.addPayloadsBuilder().setSequence(replacement.payload.sequence())
          .setPart(replacement.payload.type().code()).setPayload(wrap(replacement.stored)));
    }
  }

  @Override
  default Decision decide(LogView log) {
    return TenantDecider.decide(this, log);
  }

  static TenantCommand read(io.spike.store.proto.Command in) {
    return switch (in.getBodyCase()) {
      case CREATE_TENANT -> new TenantEvent.TenantCreated(in.getCreateTenant().getNumber());
      case ROTATE_TENANT_KEY -> new RotateTenantKey(in.getRotateTenantKey().getTenant());
      case ENCRYPT_ANEW ->
        new Reencrypt(in.getEncryptAnew().getTenant(), in.getEncryptAnew().getEpoch(), in.getEncryptAnew().getUpTo(),
            in.getEncryptAnew().getPayloadsList().stream().map(TenantCommand::replacement).toList());
      case RETIRE_TENANT_KEY -> new TenantEvent.TenantKeyRetired(in.getRetireTenantKey().getTenant(),
          in.getRetireTenantKey().getEpoch(), in.getRetireTenantKey().getEntry());
      case IMPORT_CIPHER_KEY -> new TenantEvent.CipherKeyImported(in.getImportCipherKey().getTenant());
      case ROTATE_CIPHER_KEY -> new RotateCipherKey(in.getRotateCipherKey().getTenant());
      case MOVE_TENANT_KEYS -> MoveKeys.read(in.getMoveTenantKeys());
      case ERASE_TENANT -> new TenantEvent.TenantErased(in.getEraseTenant().getTenant());
      case ERASE_TENANT_KEYS -> new TenantEvent.TenantKeysErased(in.getEraseTenantKeys().getTenant(),
          in.getEraseTenantKeys().getEntry());
      case ERASE_TENANT_PAYLOADS -> new TenantEvent.TenantPayloadsErased(in.getEraseTenantPayloads().getTenant(),
          in.getEraseTenantPayloads().getUpTo());
      case CERTIFY_ERASURE -> new TenantEvent.TenantErasureCertified(in.getCertifyErasure().getTenant(),
          in.getCertifyErasure().getUpTo());
      case CHANGE_TENANT -> new TenantEvent.TenantChanged(in.getChangeTenant().getTenant(),
          TenantSettings.of(in.getChangeTenant().getSettingsList()));
      default -> throw new IllegalArgumentException("command " + in.getBodyCase() + " is not a tenant command");
    };
  }

  private static Reencrypt.Replacement replacement(Renewed in) {
    PayloadType type = PayloadType.of(in.getPart());
    require(type == PayloadType.DESCRIPTOR || type == PayloadType.VALUE);
    return new Reencrypt.Replacement(new PayloadKey(in.getSequence(), type), in.getPayload().toByteArray());
  }
}
