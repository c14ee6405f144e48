package io.spike.client;

import static java.nio.charset.StandardCharsets.UTF_8;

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
import java.util.function.Consumer;

/**
 * The tenant export file: a format line, a line with the import key it is encrypted for, then chunks, each prefixed
 * with its length (u32). The last chunk is marked as such. Only one chunk is in memory at a time.
 */
final class TenantFile {

  private static final byte[] FORM = "spike tenant 1\n".getBytes(UTF_8);
  private static final int MAX_KEY_LENGTH = 200;
  private static final int MAX_CHUNK_LENGTH = 2 << 20;

  private TenantFile() {}

  static Tenants.Exported write(Tenants tenants, String name, String importKey, OutputStream file) throws IOException {
    DataOutputStream out = new DataOutputStream(file);
    long secrets = 0;
    long versions = 0;
    List<TenantImportAnswer.Loss> notCarried = new ArrayList<>();
    String next = "";
    do {
      TenantExportAnswer response = tenants.export(new TenantExportRequest(name, importKey, next));
      byte[] part = response.part() == null ? new byte[0] : response.part();
      if (next.isEmpty()) {
        out.write(FORM);
        out.write((importKey + "\n").getBytes(UTF_8));
      }
      out.writeInt(part.length);
      out.write(part);
      secrets += response.secrets();
      versions += response.versions();
      notCarried.addAll(response.notCarried());
      next = response.next();
    } while (!next.isEmpty());
    out.flush();
    return new Tenants.Exported(secrets, versions, List.copyOf(notCarried));
  }

  static void read(Tenants tenants, InputStream file, String logKey, boolean dryRun, Consumer<TenantImportAnswer> each)
      throws IOException {
    DataInputStream in = new DataInputStream(file);
    if (!Arrays.equals(in.readNBytes(FORM.length), FORM)) {
      throw new IOException("the file was not written by 'spike tenant export'");
    }
    String importKey = line(in);
    String localKey = tenants.importKey();
    if (!importKey.equals(localKey)) {
      throw new IOException(
          "the file is encrypted for import key " + importKey + ", but this cluster's import key is " + localKey);
    }
    String signer = logKey;
    String id = "";
    boolean last = false;
    try {
      for (long number = 0; !last; number++) {
        TenantImportAnswer imported = tenants.take(new TenantImportRequest(part(in), signer, dryRun));
        if (imported.number() != number || !id.isEmpty() && !id.equals(imported.file())) {
          throw new IOException("chunk " + number + " of the file is out of place");
        }
        id = imported.file();
        signer = imported.logKey();
        last = imported.last();
        each.accept(imported);
      }
    } catch (EOFException e) {
      throw new IOException("the file is truncated", e);
    }
  }

  private static String line(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int c = in.read(); c >= 0 && c != '\n' && line.length() < MAX_KEY_LENGTH; c = in.read()) {
      line.append((char) c);
    }
    return line.toString();
  }

  private static byte[] part(DataInputStream in) throws IOException {
    int length = in.readInt();
    if (length < 1 || length > MAX_CHUNK_LENGTH) {
      throw new IOException("the file contains a chunk with an invalid length");
    }
    byte[] part = new byte[length];
    in.readFully(part);
    return part;
  }
}
