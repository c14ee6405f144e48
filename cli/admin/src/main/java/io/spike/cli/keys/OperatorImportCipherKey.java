package io.spike.cli.keys;

import io.spike.api.secret.CipherFormat;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The {@code spike operator import-cipher-key} command: imports the key of a deployment of the Go implementation of
 * SPIKE, so that this cluster can decrypt data that it encrypted.
 */
public final class OperatorImportCipherKey extends ClusterVerb {

  private static final String FILE = "--file";
  private static final String CHECK = "--check";
  private static final String TENANT = "--tenant";
  /** More than the shards of 255 Keepers. */
  private static final int MAX_KEY_TEXT_BYTES = 32 * 1024;
  private static final int MAX_BLOB_BYTES = 64 * 1024 * 1024;

  public OperatorImportCipherKey() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Command.named("import-cipher-key", "",
        "Import the key of a SPIKE (Go) deployment to decrypt data that it encrypted.",
        "Reads the key from a file or standard input, never from the command line: either 64 hex digits or a",
        "threshold of that deployment's recovery shards. The key is used only for decryption." + "\n\nExample:"
            + "\n  spike operator import-cipher-key -f shards.txt --check encrypted.bin")
        .with(Flag.value("FILE", "read the key from this file (default: standard input)", "-f", FILE))
        .with(Flag.value("FILE", "a file encrypted by that deployment, to verify the key; required with shards", CHECK))
        .with(Flag.value("NAME", "tenant that receives the key (default: the system tenant)", TENANT));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    CipherKeyText keyText = readKey(parsed, console);
    try {
      verifyKey(parsed, console, keyText);
    } catch (CommandException e) {
      keyText.close();
      throw e;
    }
    return client -> {
      try (keyText) {
        boolean imported = client.importCipherKey(parsed.value(TENANT, ""), keyText.key());
        console.out().println(imported ? "The key is imported." : "The key was already imported.");
        return ExitCode.OK;
      }
    };
  }

  private static CipherKeyText readKey(ParsedArguments parsed, Console console) throws CommandException {
    byte[] bytes = parsed.has(FILE)
        ? readFile(console, parsed.value(FILE, ""), MAX_KEY_TEXT_BYTES)
        : readStdin(console);
    try {
      return CipherKeyText.parse(bytes);
    } finally {
      Arrays.fill(bytes, (byte) 0);
    }
  }

  private static byte[] readStdin(Console console) throws CommandException {
    Optional<byte[]> typed = console.readHiddenLines("Key or shards (hidden; finish with Enter and Ctrl-D): ");
    if (typed.isPresent())
      return typed.get();
    if (console.isStdinTerminal())
      throw CommandException
          .usage("cannot hide terminal input; pipe the key in, or read it from a file with " + FILE + ".");
    try {
      return console.in().readNBytes(MAX_KEY_TEXT_BYTES);
    } catch (IOException e) {
      throw CommandException.usage("standard input cannot be read: " + e.getMessage() + ".");
    }
  }

  private static byte[] readFile(Console console, String name, int maxBytes) throws CommandException {
    try (InputStream in = Files.newInputStream(console.directory().resolve(name))) {
      return in.readNBytes(maxBytes);
    } catch (NoSuchFileException _) {
      throw CommandException.usage("Input file does not exist: " + name);
    } catch (IOException | InvalidPathException e) {
      throw CommandException.usage("the file '" + name + "' cannot be read: " + e.getMessage() + ".");
    }
  }

  private static void verifyKey(ParsedArguments parsed, Console console, CipherKeyText keyText)
      throws CommandException {
    if (!parsed.has(CHECK)) {
      if (keyText.combined()) {
        throw CommandException.usage("a key combined from shards must be verified; use " + CHECK
            + " with a file encrypted by the deployment that the shards came from.");
      }
      return;
    }
    String name = parsed.value(CHECK, "");
    if (!canDecrypt(keyText.key(), readFile(console, name, MAX_BLOB_BYTES))) {
      throw new CommandException(ExitCode.VERIFICATION_FAILED,
          "the key does not decrypt '" + name + "'; nothing was imported.");
    }
  }

  private static boolean canDecrypt(byte[] key, byte[] blob) throws CommandException {
    if (blob.length < CipherFormat.HEAD_BYTES + CipherFormat.TAG_BYTES
        || !CipherFormat.isReadable(Byte.toUnsignedInt(blob[0]))) {
      return false;
    }
    try {
      Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
      cipher.init(Cipher.DECRYPT_MODE, new SecretKeySpec(key, "AES"),
          new GCMParameterSpec(CipherFormat.TAG_BYTES * 8, blob, 1, CipherFormat.NONCE_BYTES));
      Arrays.fill(cipher.doFinal(blob, CipherFormat.HEAD_BYTES, blob.length - CipherFormat.HEAD_BYTES), (byte) 0);
      return true;
    } catch (AEADBadTagException _) {
      return false;
    } catch (GeneralSecurityException e) {
      throw new CommandException(ExitCode.UNAVAILABLE,
          "AES-256-GCM is not available in this JVM: " + e.getMessage() + ".");
    }
  }
}
