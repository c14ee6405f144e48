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
  private static final String ALTERNATIVES = "Pass a key service to 'spike init --sealer', or run 'spike init --sealer "
      + "key-file' if a stolen disk or snapshot may reveal this host's shard. Then install the new files.";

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

  static void create(Sealer requested, Machine machine, Path file)
      throws IOException, InterruptedException, CommandException {
    boolean needsTpm = !requested.equals(Sealer.KEY_FILE);
    if (needsTpm && !machine.supportsTpm())
      throw CommandException.usage("the sealer " + requested.value() + " needs a TPM, which only a host with systemd "
          + "can use. " + ALTERNATIVES);
    byte[] random = new byte[KEY_BYTES];
    new SecureRandom().nextBytes(random);
    byte[] key = Base64.getEncoder().encode(random);
    try {
      if (needsTpm)
        encryptWithTpm(key, tpmFile());
      else
        PrivateFiles.write(file, key, staged -> Ownership.letRead(staged, machine.user(Server.KEEPER)));
    } finally {
      Arrays.fill(random, (byte) 0);
      Arrays.fill(key, (byte) 0);
    }
  }

  private static void encryptWithTpm(byte[] key, Path file) throws InterruptedException, CommandException {
    String cause;
    try {
      // Without PCRs, because a firmware update would otherwise seal the cluster.
      Programs.Result result = Programs.run(key, "systemd-creds", "encrypt", "--name=" + Sealer.KEY,
          "--with-key=host+tpm2",
          "--tpm2-pcrs=", "-", file.toString());
      if (result.succeeded())
        return;
      cause = result.output();
    } catch (IOException e) {
      cause = String.valueOf(e.getMessage());
    }
    throw new CommandException(ExitCode.UNAVAILABLE,
        "this host has no usable TPM; one needs systemd 250 and the package tpm2-tools. " + ALTERNATIVES
            + " The cause is:",
        cause.lines().toList());
  }
}
