package io.spike.cli.cipher;

import io.spike.api.DecryptRequest;
import io.spike.api.ErrorCode;
import io.spike.api.secret.CipherFormat;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import io.spike.client.Upload;
import java.util.Arrays;

/** The {@code spike cipher decrypt} command: has the cluster decrypt the output of {@code spike cipher encrypt}. */
public final class CipherDecrypt extends ClusterVerb {

  private static final String VERSION = "--version";
  private static final String NONCE = "--nonce";
  private static final String CIPHERTEXT = "--ciphertext";
  private static final int MAX_VERSION = 255;

  public CipherDecrypt() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return CipherFiles.addTo(Command.named("decrypt", "", "Decrypt the output of 'spike cipher encrypt'.",
        "Writes no output unless the whole input passes its integrity check." + "\n\nExample:"
            + "\n  spike cipher decrypt -f encrypted.bin -o plain.bin")
        .with(Flag.value("N", "ciphertext format version, used with " + NONCE + " and " + CIPHERTEXT + " (default: 1)",
            VERSION))
        .with(Flag.value("BASE64", "the 12-byte nonce of the ciphertext", NONCE))
        .with(Flag.value("BASE64", "ciphertext to decrypt, instead of a file or standard input", CIPHERTEXT))
        .with(CipherArguments.ALGORITHM_FLAG));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    if (!parsed.has(VERSION) && !parsed.has(NONCE) && !parsed.has(CIPHERTEXT)) {
      Upload blob = CipherFiles.openInput(parsed, console);
      return client -> CipherFiles.process(blob, parsed, console, client::decrypt);
    }
    parsed.rejectTogether(CipherFiles.FILE, VERSION, NONCE, CIPHERTEXT);
    DecryptRequest request = new DecryptRequest(version(parsed), CipherArguments.base64(parsed, NONCE),
        CipherArguments.base64(parsed, CIPHERTEXT), CipherArguments.algorithm(parsed));
    return client -> writeAndWipe(parsed, console, decrypt(client, request));
  }

  private static int version(ParsedArguments parsed) throws CommandException {
    String text = parsed.value(VERSION, String.valueOf(CipherFormat.VERSION));
    if (text.matches("[0-9]{1,3}") && Integer.parseInt(text) <= MAX_VERSION)
      return Integer.parseInt(text);
    throw CommandException.usage(VERSION + ": '" + text + "' is not a number from 0 to 255.");
  }

  /**
   * For {@code --ciphertext}, Go SPIKE responds 500 to a ciphertext that does not decrypt, which is not a server
   * failure.
   */
  private static byte[] decrypt(SpikeClient client, DecryptRequest request) throws CommandException {
    try {
      return client.decrypt(request);
    } catch (SpikeException e) {
      if (e.code() == ErrorCode.API_INTERNAL_ERROR)
        throw new CommandException(ExitCode.USAGE, "Decryption operation failed: " + e.getMessage() + ".");
      throw e;
    }
  }

  private static int writeAndWipe(ParsedArguments parsed, Console console, byte[] plaintext) throws CommandException {
    try {
      return CipherFiles.write(parsed, console, plaintext);
    } finally {
      Arrays.fill(plaintext, (byte) 0);
    }
  }
}
