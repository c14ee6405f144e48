package io.spike.cli.init.host;

import io.spike.cli.init.spec.Sealer;
import io.spike.cli.init.spec.Server;
import io.spike.cli.io.PrivateFiles;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;

/** Creates the key with which this host's Keeper encrypts its shard. An existing key is always kept. */
final class SealerKey {

  /** Where systemd puts the decrypted key, in memory and for the Keeper alone. */
  private static final Path CREDENTIAL = Path.of("/run/credentials/spike-keeper.service", Sealer.KEY);
  private static final int KEY_BYTES = 32;

  private SealerKey() {}

  static Path tpmFile() {
    return Path.of(Server.KEEPER.configDirectory()).resolve("sealer.cred");
  }

  /** Returns the sealer that this host really has. */
  static Sealer createIfMissing(Sealer requested, Machine machine)
      throws IOException, InterruptedException, CommandException {
    if (requested.isKeyService())
      return requested;
    Path file = Path.of(Server.KEEPER.configDirectory()).resolve(Sealer.KEY);
    if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) && !Files.exists(tpmFile()))
      create(requested, machine, file);
    Sealer actual = Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) ? Sealer.KEY_FILE : Sealer.TPM;
    if (requested.equals(Sealer.TPM) && !requested.equals(actual))
      throw new CommandException(ExitCode.CONFLICT,
          "this host already has a key file instead of a TPM key; if its Keeper has never "
              + "had a shard, stop it and delete " + file + ". Otherwise, run 'spike init --sealer auto'.");
    // The link lets all hosts have the same setting.
    if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS))
      Files.createSymbolicLink(file, CREDENTIAL);
    return actual;
  }

  private static void create(Sealer requested, Machine machine, Path file)
      throws IOException, InterruptedException, CommandException {
    if (requested.equals(Sealer.TPM) && !machine.supportsTpm())
      throw CommandException.usage("the sealer tpm needs systemd; run 'spike init' again with another --sealer.");
    byte[] random = new byte[KEY_BYTES];
    new SecureRandom().nextBytes(random);
    byte[] key = Base64.getEncoder().encode(random);
    try {
      if (requested.equals(Sealer.KEY_FILE) || !machine.supportsTpm()
          || !encryptWithTpm(key, requested, tpmFile()))
        PrivateFiles.write(file, key, staged -> Ownership.letRead(staged, machine.user(Server.KEEPER)));
    } finally {
      Arrays.fill(random, (byte) 0);
      Arrays.fill(key, (byte) 0);
    }
  }

  /** Returns false only if the host has no TPM, and none is required. */
  private static boolean encryptWithTpm(byte[] key, Sealer requested, Path file)
      throws InterruptedException, CommandException {
    String cause;
    try {
      // Without PCRs, because a firmware update would otherwise seal the cluster.
      Programs.Result result = Programs.run(key, "systemd-creds", "encrypt", "--name=" + Sealer.KEY,
          "--with-key=host+tpm2",
          "--tpm2-pcrs=", "-", file.toString());
      if (result.succeeded())
        return true;
      cause = result.output();
    } catch (IOException e) {
      cause = String.valueOf(e.getMessage());
    }
    if (requested.equals(Sealer.AUTO) && !Files.exists(Path.of("/dev/tpmrm0")))
      return false;
    throw new CommandException(ExitCode.UNAVAILABLE,
        "this host's TPM cannot be used; it needs systemd 250 and the package tpm2-tools. "
            + "To do without it, run 'spike init --sealer key-file'. The cause is:",
        cause.lines().toList());
  }
}
