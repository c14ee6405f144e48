package io.spike.cli.export;

import io.spike.api.platform.Utf8Text;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.List;

/**
 * A file of HTTP headers for the audit export, as {@code Name: value} lines. They hold credentials, so they are not
 * taken from arguments and never appear in errors.
 */
record HeaderFile(Path file) {

  /** Reads the file each time, so that a token can be replaced. */
  void addTo(HttpRequest.Builder request) throws IOException {
    List<String> lines;
    try {
      lines = Utf8Text.read(file).lines().toList();
    } catch (Utf8Text.NotUtf8Exception e) {
      throw new IOException("the header file '" + file + "', " + e.getMessage(), e);
    } catch (IOException e) {
      throw new IOException("the header file '" + file + "' cannot be read", e);
    }
    if (lines.stream().allMatch(String::isBlank))
      throw new IOException("the header file '" + file + "' is empty");
    for (int i = 0; i < lines.size(); i++) {
      String[] header = lines.get(i).split(":", 2);
      try {
        if (!lines.get(i).isBlank())
          request.setHeader(header.length == 2 ? header[0].strip() : "", header[header.length - 1].strip());
      } catch (IllegalArgumentException _) {
        throw new IOException(
            "line " + (i + 1) + " of '" + file + "' is not an allowed header of the form 'Name: value'");
      }
    }
  }
}
