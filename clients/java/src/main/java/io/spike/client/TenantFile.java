package io.spike.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.AuditGap;
import io.spike.api.TenantExportAnswer;
import io.spike.api.TenantExportRequest;
import io.spike.api.TenantImportAnswer;
import io.spike.api.TenantImportRequest;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Writes and reads the file that moves a tenant to another cluster: a format line, a line with the destination's public
 * key (its import key), then chunks, each prefixed with its length (u32). The last chunk is marked as such. Only one
 * chunk is in memory at a time.
 */
final class TenantFile {

  private static final byte[] FORMAT_LINE = "spike tenant 1\n".getBytes(UTF_8);
  private static final int MAX_KEY_LENGTH = 200;
  private static final int MAX_CHUNK_LENGTH = 2 << 20;

  private TenantFile() {}

  static Tenants.Exported write(Tenants tenants, String name, String importKey, boolean withoutHistory,
      OutputStream file) throws IOException {
    DataOutputStream out = new DataOutputStream(file);
    long secrets = 0;
    long versions = 0;
    List<TenantImportAnswer.Loss> omissions = new ArrayList<>();
    List<AuditGap> gaps = new ArrayList<>();
    String pageToken = "";
    do {
      TenantExportAnswer response = tenants.export(new TenantExportRequest(name, importKey, pageToken, withoutHistory));
      byte[] chunk = response.part() == null ? new byte[0] : response.part();
      if (pageToken.isEmpty()) {
        out.write(FORMAT_LINE);
        out.write((importKey + "\n").getBytes(UTF_8));
      }
      out.writeInt(chunk.length);
      out.write(chunk);
      secrets += response.secrets();
      versions += response.versions();
      omissions.addAll(response.notCarried());
      gaps.addAll(response.gaps());
      pageToken = response.next();
    } while (!pageToken.isEmpty());
    out.flush();
    return new Tenants.Exported(secrets, versions, List.copyOf(omissions), List.copyOf(gaps));
  }

  static void read(Tenants tenants, InputStream file, String logKey, boolean dryRun, Map<Long, List<String>> approved,
      boolean preparing,
      Consumer<TenantImportAnswer> onChunkImported)
      throws IOException {
    DataInputStream in = new DataInputStream(file);
    if (!Arrays.equals(in.readNBytes(FORMAT_LINE.length), FORMAT_LINE)) {
      throw new IOException("the file was not written by 'spike tenant export'");
    }
    String importKey = readLine(in);
    String localKey = tenants.importKey();
    if (!importKey.equals(localKey)) {
      throw new IOException(
          "the file is encrypted for import key " + importKey + ", but this cluster's import key is " + localKey);
    }
    String signer = logKey;
    String fileId = "";
    boolean isLastChunk = false;
    try {
      for (long chunkNumber = 0; !isLastChunk; chunkNumber++) {
        TenantImportAnswer imported = tenants.take(new TenantImportRequest(readChunk(in), signer, dryRun,
            approved.getOrDefault(chunkNumber, List.of()), preparing));
        if (imported.number() != chunkNumber || !fileId.isEmpty() && !fileId.equals(imported.file())) {
          throw new IOException("chunk " + chunkNumber + " of the file is out of place");
        }
        fileId = imported.file();
        signer = imported.logKey();
        isLastChunk = imported.last();
        onChunkImported.accept(imported);
      }
    } catch (EOFException e) {
      throw new IOException("the file is truncated", e);
    }
  }

  private static String readLine(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int c = in.read(); c >= 0 && c != '\n' && line.length() < MAX_KEY_LENGTH; c = in.read()) {
      line.append((char) c);
    }
    return line.toString();
  }

  private static byte[] readChunk(DataInputStream in) throws IOException {
    int length = in.readInt();
    if (length < 1 || length > MAX_CHUNK_LENGTH) {
      throw new IOException("the file contains a chunk with an invalid length");
    }
    byte[] chunk = new byte[length];
    in.readFully(chunk);
    return chunk;
  }
}
