package io.spike.nexus.transit;

import io.spike.api.ErrorCode;
import io.spike.api.secret.Validation;
import io.spike.nexus.call.Failure;
import io.spike.store.StoredTransitKeys;
import io.spike.store.transit.TransitKey;
import java.util.Optional;
import java.util.OptionalLong;

/** The limits of transit keys, and the rules for their settings. Messages begin with Vault's, which clients may match. */
public final class TransitRules {

  static final int MAX_KEYS = 1000;
  /** Every change rewrites the key's record, and every use decrypts it. */
  static final int MAX_VERSIONS = 1000;
  static final String VERSION_LIMIT = "a key can have at most " + MAX_VERSIONS + " versions: rewrap old ciphertexts, "
      + "raise min_decryption_version and min_encryption_version, and trim the key";

  private TransitRules() {}

  /**
   * The settings that a request changes.
   *
   * @param autoRotatePeriod nanoseconds
   */
  public record SettingsChange(OptionalLong minDecryptionVersion, OptionalLong minEncryptionVersion,
      Optional<Boolean> deletionAllowed, OptionalLong autoRotatePeriod) {}

  public static void requireRoom(StoredTransitKeys.KeyList keys) throws Failure {
    if (keys.names().size() >= MAX_KEYS) {
      throw Failure.of(ErrorCode.TENANT_LIMIT_REACHED,
          "a tenant can have at most " + MAX_KEYS + " transit keys: delete one first");
    }
  }

  static long requireValidPeriod(long nanos) throws Failure {
    String error = Validation.transitRotationPeriod(nanos);
    if (error != null) {
      throw Failure.badRequest(error);
    }
    return nanos;
  }

  static TransitKey.Settings apply(SettingsChange change, TransitKey key) throws Failure {
    TransitKey.Settings old = key.settings();
    int decryption = Math.max(1,
        minVersion("decryption", change.minDecryptionVersion.orElse(old.minDecryptionVersion()), key));
    int encryption = minVersion("encryption", change.minEncryptionVersion.orElse(old.minEncryptionVersion()), key);
    require(encryption == 0 || encryption >= decryption,
        "cannot set min encryption/decryption values; min encryption version of " + encryption
            + " must be greater than or equal to min decryption version of " + decryption);
    require(decryption >= key.firstVersion(), "min decryption version should not be less then min available version");
    return new TransitKey.Settings(decryption, encryption, change.deletionAllowed.orElse(old.deletionAllowed()),
        requireValidPeriod(change.autoRotatePeriod.orElse(old.autoRotatePeriod())));
  }

  private static int minVersion(String use, long version, TransitKey key) throws Failure {
    require(version >= 0, "min " + use + " version cannot be negative");
    require(version <= key.latestVersion(),
        "cannot set min " + use + " version of " + version + ", latest key version is " + key.latestVersion());
    return (int) version;
  }

  /** Only versions that can neither encrypt nor decrypt may be trimmed. */
  static int requireTrimmable(long first, TransitKey key) throws Failure {
    TransitKey.Settings settings = key.settings();
    require(first >= key.minAvailableVersion(), "minimum available version cannot be decremented");
    require(settings.minEncryptionVersion() != 0,
        "minimum available version cannot be set when minimum encryption version is not set");
    require(first <= settings.minDecryptionVersion(),
        "minimum available version cannot be greater than minimum decryption version");
    require(first > 0, "minimum available version should be positive");
    return (int) first;
  }

  static void require(boolean condition, String message) throws Failure {
    if (!condition) {
      throw Failure.badRequest(message);
    }
  }
}
