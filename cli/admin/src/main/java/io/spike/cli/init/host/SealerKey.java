package io.spike.cli.init.host;

import io.spike.cli.init.spec.ClusterSpec;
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
import java.util.Optional;
import java.util.UUID;

/**
 * The key with which this host's Keeper encrypts its shard: a file, or a link to a {@link TpmCredential}. An
 * interrupted update can be repeated, and never loses the key that opens the saved shard.
 */
record SealerKey(Path directory, Path shardFile, Machine machine) {

  private static final int KEY_BYTES = 32;
  private static final String REPLACING = "replacing";
  private static final String ALTERNATIVES = "Pass a key service to 'spike init --sealer', or run 'spike init --sealer "
      + "key-file' if a stolen disk or snapshot may reveal this host's shard. Then install the new files.";

  /**
   * Creates the key if it is missing, if the TPM has changed, or if the cluster's description has a new sealer revision.
   *
   * @param restartDue the file to create if the Keeper may be running with another key
   * @return the kind of key that was created
   */
  Optional<Sealer> update(ClusterSpec spec, Path restartDue)
      throws IOException, InterruptedException, CommandException {
    Sealer requested = spec.sealer();
    if (requested.isKeyService())
      return Optional.empty();
    if (requested.equals(Sealer.TPM) && isFile())
      throw new CommandException(ExitCode.CONFLICT,
          "this host already has a key file instead of a TPM key; if its Keeper has never "
              + "had a shard, stop it and delete " + file() + ". Otherwise, run 'spike init --sealer auto'.");
    // The revision of the installed key and, after a space, a value that changes with the key.
    Path stateFile = directory.resolve("sealer.state");
    String state = Files.exists(stateFile) ? Files.readString(stateFile) : " ";
    TpmCredential previous = new TpmCredential(directory.resolve(Sealer.PREVIOUS_KEY));
    // systemd does not start a service that has a credential which it cannot decrypt.
    if (previous.exists() && !previous.canDecrypt())
      previous.setAside();
    boolean isUsable = isFile() || credential().canDecrypt();
    boolean isReplaced = isUsable && !spec.sealerRevision().isEmpty() && !state.startsWith(spec.sealerRevision() + " ");
    if (isReplaced && !state.equals(REPLACING)) {
      keepAsPrevious(previous);
      PrivateFiles.write(stateFile, REPLACING);
    }
    if (isReplaced)
      create(isFile() ? Sealer.KEY_FILE : Sealer.TPM, /* replacesUsableKey= */ true);
    else if (!isUsable)
      create(requested, /* replacesUsableKey= */ false);
    if (!isFile())
      credential().link();
    else if (credential().exists())
      credential().setAside();
    String current = spec.sealerRevision() + " "
        + UUID.nameUUIDFromBytes(Files.readAllBytes(isFile() ? file() : credential().file()));
    if (!current.equals(state) || Files.exists(credential().outdatedMarker()))
      PrivateFiles.write(restartDue, "");
    PrivateFiles.write(stateFile, current);
    return isUsable && !isReplaced ? Optional.empty() : Optional.of(isFile() ? Sealer.KEY_FILE : Sealer.TPM);
  }

  private Path file() {
    return directory.resolve(Sealer.KEY);
  }

  private boolean isFile() {
    return Files.isRegularFile(file(), LinkOption.NOFOLLOW_LINKS);
  }

  private TpmCredential credential() {
    return new TpmCredential(file());
  }

  /** The Keeper may not have used the key of the last replacement yet. The previous key then stays. */
  private void keepAsPrevious(TpmCredential previous) throws IOException, InterruptedException, CommandException {
    if (isFile()) {
      if (!Files.isRegularFile(previous.key()) || !Files.exists(shardFile)
          || Files.getLastModifiedTime(shardFile).compareTo(Files.getLastModifiedTime(file())) >= 0)
        writeFile(previous.key(), Files.readAllBytes(file()));
      return;
    }
    if (credential().isLoaded() || !previous.exists() || !Files.exists(credential().outdatedMarker()))
      credential().copyTo(previous);
    PrivateFiles.write(credential().outdatedMarker(), "");
  }

  private void writeFile(Path file, byte[] key) throws IOException {
    try {
      // A link to a credential would keep its target, if that has the same content.
      if (Files.isSymbolicLink(file))
        Files.delete(file);
      PrivateFiles.write(file, key, staged -> Ownership.letRead(staged, machine.user(Server.KEEPER)));
    } finally {
      Arrays.fill(key, (byte) 0);
    }
  }

  private void create(Sealer requested, boolean replacesUsableKey)
      throws IOException, InterruptedException, CommandException {
    boolean needsTpm = !requested.equals(Sealer.KEY_FILE);
    if (needsTpm && !machine.supportsTpm())
      throw CommandException.usage("the sealer " + requested.value() + " needs a TPM, which only a host with systemd "
          + "can use. " + ALTERNATIVES);
    byte[] random = new byte[KEY_BYTES];
    new SecureRandom().nextBytes(random);
    byte[] key = Base64.getEncoder().encode(random);
    try {
      if (!needsTpm) {
        writeFile(file(), key);
        return;
      }
      // A TPM that was only busy a moment ago must not cost the key.
      if (!replacesUsableKey && credential().canDecrypt())
        throw new CommandException(ExitCode.UNAVAILABLE, "the TPM did not respond for a moment; run this again.");
      Programs.Result result = credential().write(key, /* keepsOldFile= */ !replacesUsableKey);
      if (!result.succeeded())
        throw new CommandException(ExitCode.UNAVAILABLE,
            "this host has no usable TPM; one needs systemd 250 and the package tpm2-tools, and must not be "
                + "locked out. " + ALTERNATIVES
                + " The cause is:",
            result.output().lines().toList());
    } finally {
      Arrays.fill(random, (byte) 0);
      Arrays.fill(key, (byte) 0);
    }
  }
}
