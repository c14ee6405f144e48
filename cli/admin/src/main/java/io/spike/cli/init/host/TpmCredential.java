package io.spike.cli.init.host;

import io.spike.cli.io.PrivateFiles;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * A sealer key that the TPM has encrypted. systemd decrypts it into memory when the Keeper starts.
 *
 * @param key the Keeper's key file, which is a link to the decrypted key, so that all hosts have the same settings
 */
record TpmCredential(Path key) {

  private static final String DECRYPT = "systemd-creds decrypt --name=\"$1\" \"$2\" -";
  /** Without PCRs, because a firmware update would otherwise seal the cluster. */
  private static final String ENCRYPT = "systemd-creds encrypt --name=\"$3\" --with-key=host+tpm2 --tpm2-pcrs= - \"$4\""
      // A TPM that is locked out still encrypts.
      + " && systemd-creds decrypt --name=\"$3\" \"$4\" - > /dev/null";

  private String name() {
    return String.valueOf(key.getFileName());
  }

  Path file() {
    return key.resolveSibling(name().replace(".key", ".cred"));
  }

  /** Exists while the next start would not get the key of the running Keeper, which reports that. */
  Path outdatedMarker() {
    return key.resolveSibling(name() + ".outdated");
  }

  boolean exists() {
    return Files.exists(file());
  }

  /** The lines for the Keeper's unit. */
  String formatDirectives() {
    return exists() ? "LoadCredentialEncrypted=" + name() + ":" + file() + "\n" : "";
  }

  boolean canDecrypt() throws IOException, InterruptedException {
    return exists() && run(new byte[0], DECRYPT + " > /dev/null", this).succeeded();
  }

  /** Whether a running Keeper has a key from this credential. */
  boolean isLoaded() {
    return Files.exists(key);
  }

  Programs.Result write(byte[] plaintext, boolean keepsOldFile) throws IOException, InterruptedException {
    return replace(plaintext, ENCRYPT, this, keepsOldFile);
  }

  /** Copies the running Keeper's key, or else the stored one. A credential is bound to its name, so this encrypts it again. */
  void copyTo(TpmCredential copy) throws IOException, InterruptedException, CommandException {
    Programs.Result result = replace(new byte[0], (isLoaded() ? "cat \"$5\"" : DECRYPT) + " | " + ENCRYPT, copy,
        /* keepsOldFile= */ false);
    if (!result.succeeded())
      throw new CommandException(ExitCode.UNAVAILABLE, "the TPM could not copy the sealer's key:",
          result.output().lines().toList());
    copy.link();
  }

  void link() throws IOException {
    if (Files.isSymbolicLink(key))
      return;
    Files.deleteIfExists(key);
    Files.createSymbolicLink(key, Path.of("/run/credentials/spike-keeper.service", name()));
  }

  /** Keeps the file, because it opens again if the old TPM returns. */
  void setAside() throws IOException {
    Files.move(file(), unusableFile(), StandardCopyOption.REPLACE_EXISTING);
  }

  private Path unusableFile() {
    return Path.of(file() + ".unusable");
  }

  private Path stagedFile() {
    return Path.of(file() + ".staged");
  }

  private Programs.Result replace(byte[] input, String script, TpmCredential target, boolean keepsOldFile)
      throws IOException, InterruptedException {
    try {
      Programs.Result result = run(input, script, target);
      if (result.succeeded()) {
        if (keepsOldFile && target.exists())
          target.setAside();
        PrivateFiles.write(target.file(), Files.readAllBytes(target.stagedFile()));
      }
      return result;
    } finally {
      Files.deleteIfExists(target.stagedFile());
    }
  }

  private Programs.Result run(byte[] input, String script, TpmCredential target)
      throws IOException, InterruptedException {
    return Programs.run(input, "/bin/bash", "-o", "pipefail", "-c", script, "spike", name(), file().toString(),
        target.name(), target.stagedFile().toString(), key.toString());
  }
}
