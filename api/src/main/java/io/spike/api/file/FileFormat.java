package io.spike.api.file;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** The formats of {@code spike secret put --file}. A Kubernetes Secret is a JSON or YAML file. */
public enum FileFormat {
  PROPERTIES(".*\\.properties"), JSON(".*\\.json"), YAML(".*\\.ya?ml"),
  /** Last, because {@code .env.yaml} is YAML. */
  ENV(".*\\.env(\\.[^/]*)?");

  public static final String FILE_FLAG = "--file";
  public static final String FORMAT_FLAG = "--file-format";

  private final Pattern fileNames;

  FileFormat(String fileNames) {
    this.fileNames = Pattern.compile(fileNames, Pattern.CASE_INSENSITIVE);
  }

  public static Optional<FileFormat> ofFileName(String file) {
    return Arrays.stream(values()).filter(each -> each.fileNames.matcher(file).matches()).findFirst();
  }

  /** The value of {@link #FORMAT_FLAG}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The next step for a file in this format that was given where another is expected. */
  public String advice() {
    return "use 'spike secret put PATH " + FILE_FLAG + " FILE " + FORMAT_FLAG + " " + label() + "'";
  }
}
