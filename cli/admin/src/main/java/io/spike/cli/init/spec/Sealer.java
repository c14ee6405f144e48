package io.spike.cli.init.spec;

/** What encrypts the Keepers' shards on disk: a key that each host creates, or a key service. */
public record Sealer(String value) {

  /** Like {@link #TPM}, but a host that already has a key file keeps it. */
  public static final Sealer AUTO = new Sealer("auto");
  public static final Sealer TPM = new Sealer("tpm");
  public static final Sealer KEY_FILE = new Sealer("key-file");
  public static final String VARIABLE = "SPIKE_KEEPER_SEALER";
  public static final String KEY = "sealer.key";
  /** The key before the last replacement, with which the Keeper opens its file once more. */
  public static final String PREVIOUS_KEY = "previous.key";

  public Sealer {
    if (!value.matches("auto|tpm|key-file|(aws-kms|pkcs11):[A-Za-z0-9._:/?&;=%+-]+"))
      throw new IllegalArgumentException(
          "the sealer must be auto, tpm, key-file, aws-kms:KEY or pkcs11:ATTRIBUTES, without spaces or quotes");
  }

  public boolean isKeyService() {
    return value.contains(":");
  }

  /** What the sealer is, and what it does not protect against. */
  public String describe() {
    return switch (value) {
      case "auto" -> "each host's TPM, which protects against stolen disks, but not against root on the hosts.\n"
          + "For hosts without one, and for Compose, pass a key service or key-file with --sealer.";
      case "tpm" -> "a key that is bound to the TPM. It protects against stolen disks, but not against root on the\n"
          + "hosts, or the theft of whole machines.";
      case "key-file" -> "a key file. It does not protect against stolen disks, disk snapshots or root on the hosts:\n"
          + "whoever has those of a majority of the hosts can decrypt all secrets.";
      default -> "a key service. It protects against stolen disks once you revoke their access to the key, but not\n"
          + "against root on the hosts.";
    };
  }
}
