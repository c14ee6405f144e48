package io.spike.cli.cipher;

import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.util.Base64;

/** Flags shared by the cipher commands. */
final class CipherArguments {

  static final Flag ALGORITHM_FLAG = Flag
      .value("NAME", "ignored, for compatibility with SPIKE (Go); the algorithm is always AES-256-GCM",
          "--algorithm")
      .allowingEmpty();

  private CipherArguments() {}

  static String algorithm(ParsedArguments parsed) {
    return parsed.value("--algorithm", "");
  }

  /** The decoded flag value; empty if not given. */
  static byte[] base64(ParsedArguments parsed, String flag) throws CommandException {
    try {
      return Base64.getDecoder().decode(parsed.value(flag, ""));
    } catch (IllegalArgumentException _) {
      throw CommandException.usage(flag + " is not valid base64.");
    }
  }
}
