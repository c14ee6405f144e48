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
 * The file in which a tenant moves: a line that names the form, a line with the import key that it is encrypted for, then each part behind its
 * length (u32). The last one says that it is the last. One part at a time is in memory.
 */
final class TenantFile {

  private static final byte[] FORM = "spike tenant 1\n".getBytes(UTF_8);
  private static final int LONGEST_KEY = 200;
  private static final int LARGEST_PART = 2 << 20;

  private TenantFile() {}

  static Tenants.Exported write(Tenants tenants, String name, String taker, OutputStream file) throws IOException {
    DataOutputStream out = new DataOutputStream(file);
    long secrets = 0;
    long versions = 0;
    List<TenantImportAnswer.Loss> notCarried = new ArrayList<>();
    String next = "";
    do {
      TenantExportAnswer answer = tenants.export(new TenantExportRequest(name, taker, next));
      byte[] part = answer.part() == null ? new byte[0] : answer.part();
      if (next.isEmpty()) {
        out.write(FORM);
        out.write((taker + "\n").getBytes(UTF_8));
      }
      out.writeInt(part.length);
      out.write(part);
      secrets += answer.secrets();
      versions += answer.versions();
      notCarried.addAll(answer.notCarried());
      next = answer.next();
    } while (!next.isEmpty());
    out.flush();
    return new Tenants.Exported(secrets, versions, List.copyOf(notCarried));
  }

  static void read(Tenants tenants, InputStream file, String logKey, boolean dryRun, Consumer<TenantImportAnswer> each)
      throws IOException {
    DataInputStream in = new DataInputStream(file);
    if (!Arrays.equals(in.readNBytes(FORM.length), FORM)) {
      throw new IOException("it is no file that 'spike tenant export' wrote");
    }
    String taker = line(in);
    String here = tenants.importKey();
    if (!taker.equals(here)) {
      throw new IOException("it is encrypted for " + taker + ", and the key of this cluster is " + here);
    }
    String signer = logKey;
    String id = "";
    boolean last = false;
    try {
      for (long number = 0; !last; number++) {
        TenantImportAnswer taken = tenants.take(new TenantImportRequest(part(in), signer, dryRun));
        if (taken.number() != number || !id.isEmpty() && !id.equals(taken.file())) {
          throw new IOException("part " + number + " is not the one that belongs there");
        }
        id = taken.file();
        signer = taken.logKey();
        last = taken.last();
        each.accept(taken);
      }
    } catch (EOFException e) {
      throw new IOException("it ends too early", e);
    }
  }

  private static String line(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int c = in.read(); c >= 0 && c != '\n' && line.length() < LONGEST_KEY; c = in.read()) {
      line.append((char) c);
    }
    return line.toString();
  }

  private static byte[] part(DataInputStream in) throws IOException {
    int length = in.readInt();
    if (length < 1 || length > LARGEST_PART) {
      throw new IOException("a part of it has no possible length");
    }
    byte[] part = new byte[length];
    in.readFully(part);
    return part;
  }
}
