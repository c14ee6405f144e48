package io.spike.store.metadata;

import io.spike.store.proto.ImportReceiptList;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The stored form of import receipts: fingerprints by source. */
final class ImportReceiptCodec {

  private ImportReceiptCodec() {}

  static Map<String, Set<Long>> decode(byte[] content) throws IOException {
    Map<String, Set<Long>> receipts = new HashMap<>();
    ImportReceiptList.parseFrom(content).getSourcesList()
        .forEach(source -> receipts.put(source.getName(), new HashSet<>(source.getFingerprintsList())));
    return receipts;
  }

  static byte[] encode(Map<String, Set<Long>> receipts) {
    ImportReceiptList.Builder out = ImportReceiptList.newBuilder();
    receipts.forEach((source, set) -> out.addSourcesBuilder().setName(source).addAllFingerprints(set));
    return out.build().toByteArray();
  }
}
