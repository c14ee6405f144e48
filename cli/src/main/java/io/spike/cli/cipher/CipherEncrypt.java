package io.spike.cli.cipher;

import io.spike.api.EncryptAnswer;
import io.spike.api.EncryptRequest;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.io.OutputTarget;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.Upload;
import java.io.ByteArrayOutputStream;
import java.util.Objects;

/**
 * The {@code spike cipher encrypt} command: has the cluster encrypt data without storing it, like Vault's transit
 * engine.
 */
public final class CipherEncrypt extends ClusterVerb {

  private static final String PLAINTEXT = "--plaintext";

  public CipherEncrypt() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return CipherFiles.addTo(Command.named("encrypt", "", "Encrypt a file or standard input with your tenant's key.",
        "The output is binary and is not stored in the cluster. Decrypt it with 'spike cipher decrypt'."
            + "\n\nExample:" + "\n  spike cipher encrypt -f plain.bin -o encrypted.bin")
        .with(Flag.value("BASE64", "data to encrypt, instead of a file or standard input; visible to other processes",
            PLAINTEXT).allowingEmpty())
        .with(CipherArguments.ALGORITHM_FLAG));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    String algorithm = CipherArguments.algorithm(parsed);
    OutputTarget.requireNoTerminal(parsed.value(CipherFiles.OUT, ""), console);
    if (!parsed.has(PLAINTEXT)) {
      Upload plaintext = CipherFiles.openInput(parsed, console);
      return client -> CipherFiles.process(plaintext, parsed, console, client::encrypt);
    }
    parsed.rejectTogether(CipherFiles.FILE, PLAINTEXT);
    if (console.isVariableTrue("SPIKE_NO_ARGV_SECRETS")) {
      throw CommandException.usage(PLAINTEXT + " is on the command line, which SPIKE_NO_ARGV_SECRETS=true forbids; use "
          + CipherFiles.FILE + " or standard input.");
    }
    byte[] plaintext = CipherArguments.base64(parsed, PLAINTEXT);
    return client -> {
      try (EncryptRequest request = new EncryptRequest(plaintext, algorithm)) {
        return CipherFiles.write(parsed, console, blob(client.encrypt(request)));
      }
    };
  }

  /**
   * Joins version, nonce and ciphertext, as the output for a file has them. For {@code --plaintext}, Go SPIKE prints
   * only the ciphertext, which cannot be decrypted alone.
   */
  private static byte[] blob(EncryptAnswer response) {
    ByteArrayOutputStream blob = new ByteArrayOutputStream();
    blob.write(response.version());
    blob.writeBytes(Objects.requireNonNull(response.nonce()));
    blob.writeBytes(Objects.requireNonNull(response.ciphertext()));
    return blob.toByteArray();
  }
}
