package io.spike.store.tenant;

import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.KeyWrapping;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.WrappedKey;
import io.spike.store.proposal.Command;
import io.spike.store.proposal.Mutation;
import java.util.ArrayList;
import java.util.List;

/**
 * Write requests that introduce keys for a tenant; the keys are generated at encryption. All are written to the system
 * tenant.
 */
public sealed interface TenantMutation extends Mutation {

  /** The epoch of a new tenant's keys. */
  int FIRST_EPOCH = 1;

  /** Create a tenant of this name; it takes the next number. */
  record CreateTenant(String path) implements TenantMutation {

    @Override
    public Command command() {
      return new TenantEvent.TenantCreated(0);
    }

    @Override
    public List<WrappedKey> keys(KeyWrapping wrapping, Command command) {
      int number = ((TenantEvent.TenantCreated) command).number();
      List<WrappedKey> wrapped = new ArrayList<>();
      for (WrappedKey.Type type : TenantDecider.FIRST_KEYS) {
        wrapped.add(newKey(wrapping, type, number, type == WrappedKey.Type.NAME ? 0 : FIRST_EPOCH));
      }
      return wrapped;
    }
  }

  /**
   * Let the cipher of a tenant decrypt with one more key.
   *
   * @param tenant its number
   * @param path its name, empty for the system tenant
   * @param content the key: 32 bytes, not copied; the caller wipes them
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record ImportCipherKey(int tenant, String path, byte[] content) implements TenantMutation {

    @Override
    public Command command() {
      return new TenantEvent.CipherKeyImported(tenant);
    }

    @Override
    public List<WrappedKey> keys(KeyWrapping wrapping, Command command) {
      try (SecretBytes key = SecretBytes.copyOf(content)) {
        return List.of(wrapping.wrap(WrappedKey.Type.IMPORTED_CIPHER, tenant, 0, key));
      }
    }
  }

  /**
   * Rotates a tenant's key.
   *
   * @param tenant its number
   * @param path its name, empty for the system tenant
   * @param epoch the new key's epoch, one above the current one
   */
  record RotateTenantKey(int tenant, String path, int epoch) implements TenantMutation {

    @Override
    public Command command() {
      return new TenantCommand.RotateTenantKey(tenant);
    }

    @Override
    public List<WrappedKey> keys(KeyWrapping wrapping, Command command) {
      return List.of(newKey(wrapping, WrappedKey.Type.TENANT, tenant, epoch));
    }
  }

  /**
   * Rotates a tenant's cipher key.
   *
   * @param tenant its number
   * @param path its name, empty for the system tenant
   * @param epoch the new key's epoch, one above that of the current cipher key
   */
  record RotateCipherKey(int tenant, String path, int epoch) implements TenantMutation {

    @Override
    public Command command() {
      return new TenantCommand.RotateCipherKey(tenant);
    }

    @Override
    public List<WrappedKey> keys(KeyWrapping wrapping, Command command) {
      return List.of(newKey(wrapping, WrappedKey.Type.CIPHER, tenant, epoch));
    }
  }

  /**
   * Rewraps a tenant's keys with another key.
   *
   * @param path its name
   * @param keys all keys that the command names, already wrapped
   */
  record MoveKeys(String path, TenantCommand.MoveKeys command, List<WrappedKey> keys) implements TenantMutation {

    @Override
    public List<WrappedKey> keys(KeyWrapping wrapping, Command resolved) {
      return keys;
    }

    /** A different tenant-held key makes it a different request. */
    @Override
    public byte[] content() {
      return command.event().keyCheck();
    }
  }

  private static WrappedKey newKey(KeyWrapping wrapping, WrappedKey.Type type, int tenant, int epoch) {
    try (SecretBytes key = Crypto.randomKey()) {
      return wrapping.wrap(type, tenant, epoch, key);
    }
  }
}
