package io.spike.api.file;

/** The message names the file, the cause and the next step, but never the file's text, which may be secret. */
public final class InvalidFileException extends Exception {

  private static final long serialVersionUID = 1;

  InvalidFileException(String message) {
    super(message, null, false, false);
  }
}
