package io.spike.cli.importing;

import io.spike.api.ImportTransitKeyRequest;
import io.spike.api.secret.TransitPaths;
import io.spike.api.wire.RawJson;
import java.io.IOException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * A transit key in Vault, without its material.
 *
 * @param mount with a trailing slash
 * @param fields Vault's description of it
 */
record VaultTransitKey(String mount, String name, VaultFields fields) {
  static final String REENCRYPT = "decrypt its ciphertexts in Vault and encrypt them here";

  /** The key cannot be imported. The message has the reason and the next step. */
  static final class UnavailableException extends Exception {
    private static final long serialVersionUID = 1L;

    UnavailableException(String message) {
      super(message);
    }
  }

  static VaultTransitKey read(VaultApi vault, String mount, String name)
      throws IOException, InterruptedException, UnavailableException {
    return new VaultTransitKey(mount, name, VaultFields.of(read(vault, mount + "keys/" + name)));
  }

  private static RawJson read(VaultApi vault, String path)
      throws IOException, InterruptedException, UnavailableException {
    try {
      return vault.read(VaultApi.encodePath(path)).filter(RawJson::isObject).orElseThrow(VaultTransitKey::changed);
    } catch (VaultApi.StatusException e) {
      if (!e.isItemSpecific())
        throw e;
      throw new UnavailableException(
          "Vault " + e.getMessage() + "; check that the token may read " + path + ", and import again");
    }
  }

  private static UnavailableException changed() {
    return new UnavailableException("it changed in Vault while it was read; run the command again");
  }

  /** Vault keeps the versions from this one, but exports only those from {@code min_decryption_version}. */
  long firstKeptVersion() {
    return Math.max(1, fields.number("min_available_version"));
  }

  boolean rotatesAutomatically() {
    return fields.number("auto_rotate_period") != 0;
  }

  /** The command that changes a setting in Vault. */
  String configCommand(String setting) {
    return "'vault write " + mount + "keys/" + name + "/config " + setting + "'";
  }

  /** Reads the material. The caller closes the result. */
  ImportTransitKeyRequest export(VaultApi vault, String tenant, boolean dryRun)
      throws IOException, InterruptedException, UnavailableException {
    requireImportable();
    try (RawJson exported = read(vault, mount + "export/encryption-key/" + name)) {
      Map<String, RawJson> material = VaultFields.of(exported).object("keys").members();
      Map<String, RawJson> created = fields.object("keys").members();
      int first = (int) Math.max(1, fields.number("min_decryption_version"));
      List<String> numbers = LongStream.rangeClosed(first, fields.number("latest_version")).mapToObj(Long::toString)
          .toList();
      if (!material.keySet().equals(Set.copyOf(numbers)) || !created.keySet().containsAll(numbers))
        throw changed();
      return new ImportTransitKeyRequest(tenant, TransitPaths.qualifiedName(mount, name), fields.isTrue("derived"),
          first,
          numbers.stream().map(number -> new ImportTransitKeyRequest.Version(
              Long.parseLong(created.getOrDefault(number, RawJson.NULL).text()),
              decode(material.getOrDefault(number, RawJson.NULL)))).toList(),
          (int) fields.number("min_encryption_version"), fields.isTrue("deletion_allowed"),
          fields.number("auto_rotate_period"), dryRun);
    } catch (IllegalArgumentException _) {
      throw new UnavailableException("Vault's export has an unknown format; " + REENCRYPT);
    }
  }

  private void requireImportable() throws UnavailableException {
    if (!Set.of("aes256-gcm96", "aes128-gcm96").contains(fields.text("type")))
      throw new UnavailableException("its type " + fields.text("type") + " is not supported; "
          + (fields.isTrue("supports_decryption")
              ? REENCRYPT + " with a new key"
                  + (fields.isTrue("supports_signing") ? ", and keep Vault if it signs" : "")
              : "keep Vault for signatures and MACs"));
    if (fields.isTrue("convergent_encryption"))
      throw new UnavailableException(
          "convergent encryption is not supported; keep Vault if you compare its ciphertexts, or else "
              + REENCRYPT + " with a new key");
    if (fields.isTrue("derived") && !fields.text("kdf").equals("hkdf_sha256"))
      throw new UnavailableException(
          "its derivation " + fields.text("kdf") + " is not supported; " + REENCRYPT + " with a new key");
    if (fields.isTrue("soft_deleted"))
      throw new UnavailableException(
          "it is soft-deleted; restore it in the source and import again, or delete it there");
    if (!fields.isTrue("exportable"))
      throw new UnavailableException("it is not exportable; run " + configCommand("exportable=true")
          + " in Vault, which cannot be undone, and import again; or " + REENCRYPT + " with a new key");
  }

  /** Not through a string, which could not be wiped. The MIME decoder skips the quotes. */
  private static byte[] decode(RawJson base64) {
    byte[] quoted = base64.bytes();
    try {
      return Base64.getMimeDecoder().decode(quoted);
    } finally {
      Arrays.fill(quoted, (byte) 0);
    }
  }

}
