package io.spike.nexus.api.vault;

import static io.spike.nexus.api.vault.TransitApi.route;

import io.spike.api.ErrorCode;
import io.spike.api.wire.RawJson;
import io.spike.nexus.api.vault.VaultEnvelope.FieldWriter;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.http.Route;
import io.spike.nexus.transit.OpenKey;
import io.spike.nexus.transit.TransitCipher;
import io.spike.store.crypto.Crypto;
import io.spike.store.index.IndexedRecord;
import io.spike.store.transit.TransitAction;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The transit routes that use a key: encrypt, decrypt, rewrap and datakey. */
final class TransitCipherRoutes {

  private static final int MAX_BATCH_ITEMS = 1000;
  private static final Set<Long> DATA_KEY_BITS = Set.of(128L, 256L, 512L);
  private static final Set<String> ITEM_FIELDS = Set.of("plaintext", "ciphertext", "associated_data", "key_version",
      "context", "nonce", "reference");
  private final TransitCipher cipher;

  private TransitCipherRoutes(TransitCipher cipher) {
    this.cipher = cipher;
  }

  static Map<String, Map<String, Route<?>>> of(TransitCipher cipher) {
    TransitCipherRoutes routes = new TransitCipherRoutes(cipher);
    return Map.of("encrypt/{path}", Map.of("POST", route(TransitAction.ENCRYPT, routes::encrypt)),
        "decrypt/{path}", Map.of("POST", route(TransitAction.DECRYPT, routes::decrypt)),
        "rewrap/{path}", Map.of("POST", route(TransitAction.REWRAP, routes::rewrap)),
        "datakey/plaintext/{path}",
        Map.of("POST", route(TransitAction.PLAINTEXT_DATA_KEY, (call, request) -> routes.dataKey(call, request, true))),
        "datakey/wrapped/{path}",
        Map.of("POST", route(TransitAction.WRAPPED_DATA_KEY, (call, request) -> routes.dataKey(call, request, false))));
  }

  /** Processes one item. */
  @FunctionalInterface
  private interface ItemOperation {
    /** @param plaintexts takes the arrays to wipe once the response is written */
    FieldWriter apply(OpenKey key, TransitItem item, List<byte[]> plaintexts) throws Exception;
  }

  /**
   * A request's items.
   *
   * @param partialFailureStatus the status of a batch in which some items fail
   * @param failureStatus the same if all fail
   * @param failedItem what a failed item has besides its error
   */
  private record Input(List<TransitItem> items, boolean isBatch, int partialFailureStatus, int failureStatus,
      FieldWriter failedItem) {

    Input(List<TransitItem> items, boolean isBatch, int partialFailureStatus, int failureStatus) {
      this(items, isBatch, partialFailureStatus, failureStatus, _ -> {});
    }

    boolean hasContext() {
      return items.stream().anyMatch(TransitItem::hasContext);
    }

    void requireContextInAllOrNone() throws Failure {
      if (hasContext() && !items.stream().allMatch(TransitItem::hasContext)) {
        throw Failure.badRequest("context should be set either in all the request blocks or in none");
      }
    }

    Input withFailedItem(FieldWriter fields) {
      return new Input(items, isBatch, partialFailureStatus, failureStatus, fields);
    }
  }

  private HttpResponse encrypt(Call call, VaultRequest request) throws Exception {
    TransitKeyRoutes.requireSupportedKind(request);
    if (request.booleanField("derived").orElse(false)) {
      throw Failure
          .badRequest("derived is not supported here: send a context, or create the key at transit/keys first");
    }
    Input input = input(request, "plaintext", "encrypt", partialFailureStatus(request), 400);
    cipher.createIfAllowed(call, request.namespace(), request.transitKey(), () -> {
      input.requireContextInAllOrNone();
      return input.hasContext();
    });
    return run(call, request, input, cipher.openForEncryption(call, request.namespace(), request.transitKey()),
        (key, item, plaintexts) -> ciphertext(
            key.encrypt(item.keyVersion(), item.contextFor(key), item.associatedData(),
                keep(item.base64("plaintext"), plaintexts))));
  }

  private HttpResponse decrypt(Call call, VaultRequest request) throws Exception {
    Input input = input(request, "ciphertext", "decrypt", partialFailureStatus(request), 400)
        .withFailedItem(out -> out.name("plaintext").string(""));
    return run(call, request, input, cipher.open(call, request.namespace(), request.transitKey()),
        (key, item, plaintexts) -> plaintext(
            keep(key.decrypt(item.text("ciphertext"), item.contextFor(key), item.associatedData()), plaintexts),
            plaintexts));
  }

  /** As in Vault, a batch has status 200 whatever happens to its items. */
  private HttpResponse rewrap(Call call, VaultRequest request) throws Exception {
    Input input = input(request, "ciphertext", "decrypt", 200, 200);
    return run(call, request, input, cipher.openForEncryption(call, request.namespace(), request.transitKey()),
        (key, item, plaintexts) -> {
          byte[] associatedData = item.associatedData();
          return ciphertext(key.encrypt(item.keyVersion(), item.contextFor(key), associatedData,
              keep(key.decrypt(item.text("ciphertext"), item.contextFor(key), associatedData), plaintexts)));
        });
  }

  private HttpResponse dataKey(Call call, VaultRequest request, boolean withPlaintext) throws Exception {
    long bits = request.number("bits").orElse(256);
    if (!DATA_KEY_BITS.contains(bits)) {
      throw Failure.badRequest("invalid bit length: use 128, 256 or 512");
    }
    Input input = new Input(List.of(new TransitItem(request::field)), false, 400, 400);
    return run(call, request, input, cipher.openForEncryption(call, request.namespace(), request.transitKey()),
        (key, item, plaintexts) -> {
          byte[] dataKey = keep(Crypto.random((int) bits / Byte.SIZE), plaintexts);
          FieldWriter wrapped = ciphertext(key.encrypt(item.keyVersion(), item.contextFor(key), new byte[0], dataKey));
          return withPlaintext ? wrapped.andThen(plaintext(dataKey, plaintexts))::accept : wrapped;
        });
  }

  private static byte[] keep(byte[] plaintext, List<byte[]> plaintexts) {
    plaintexts.add(plaintext);
    return plaintext;
  }

  private static FieldWriter ciphertext(OpenKey.Ciphertext result) {
    return out -> out.name("ciphertext").string(result.text()).name("key_version").number(result.version());
  }

  private static FieldWriter plaintext(byte[] plaintext, List<byte[]> plaintexts) {
    byte[] encoded = keep(Base64.getEncoder().encode(plaintext), plaintexts);
    return out -> out.name("plaintext").utf8(encoded);
  }

  private static int partialFailureStatus(VaultRequest request) throws Failure {
    long status = request.number("partial_failure_response_code").orElse(400);
    if (status < 200 || status > 599 || status == 204 || status == 205 || status == 304) {
      throw Failure
          .badRequest("partial_failure_response_code must be an HTTP status that can have a body, such as 207");
    }
    return (int) status;
  }

  /** @param required the field that every item needs */
  private static Input input(VaultRequest request, String required, String verb, int partialFailureStatus,
      int failureStatus) throws Failure {
    String missing = "missing " + required + " to " + verb;
    Optional<RawJson> batch = request.field("batch_input");
    if (batch.isEmpty()) {
      if (request.field(required).isEmpty()) {
        throw Failure.badRequest(missing);
      }
      return new Input(List.of(new TransitItem(request::field)), false, 400, 400);
    }
    if (!batch.get().isArray()) {
      throw Failure.badRequest("failed to parse batch input: batch_input must be an array of objects");
    }
    List<RawJson> elements = batch.get().elements();
    if (elements.isEmpty()) {
      throw Failure.badRequest("missing batch input to process");
    }
    if (elements.size() > MAX_BATCH_ITEMS) {
      throw Failure.badRequest("a batch can have at most " + MAX_BATCH_ITEMS + " items: split it");
    }
    List<TransitItem> items = new ArrayList<>();
    Set<String> unknown = new TreeSet<>();
    for (RawJson element : elements) {
      Map<String, RawJson> members = element.isObject() ? element.members() : Map.of();
      TransitItem item = new TransitItem(
          name -> Optional.ofNullable(members.get(name)).filter(value -> !value.isNull()));
      if (item.fields().apply(required).isEmpty()) {
        throw Failure.badRequest("failed to parse batch input: item " + items.size() + " is " + missing);
      }
      members.keySet().stream().filter(name -> !ITEM_FIELDS.contains(name)).forEach(unknown::add);
      items.add(item);
    }
    if (!unknown.isEmpty()) {
      request
          .warn("Endpoint ignored these unrecognized parameters in batch_input: [" + String.join(" ", unknown) + "]");
    }
    return new Input(items, true, partialFailureStatus, failureStatus);
  }

  private static HttpResponse run(Call call, VaultRequest request, Input input, Result<OpenKey> opened,
      ItemOperation operation) throws Exception {
    List<byte[]> plaintexts = new ArrayList<>();
    try (OpenKey key = opened.value()) {
      key.warning().ifPresent(request::warn);
      if (key.isDerived()) {
        input.requireContextInAllOrNone();
      } else if (input.hasContext()) {
        request.warn(
            "context is ignored, because the key is not derived: use associated_data, or a key with derived=true");
      }
      List<FieldWriter> results = new ArrayList<>();
      int failed = 0;
      for (TransitItem item : input.items) {
        try {
          item.requireNoNonce();
          results.add(operation.apply(key, item, plaintexts));
        } catch (Failure e) {
          if (!input.isBatch || e.code() != ErrorCode.API_BAD_REQUEST) {
            throw e;
          }
          failed++;
          results.add(out -> input.failedItem.accept(out.name("error").string(String.valueOf(e.message()))));
        }
      }
      return input.isBatch
          ? batchResponse(call, request, input, opened, results, failed)
          : VaultEnvelope.transitData(200, call, request, opened.position(), results.getFirst());
    } finally {
      plaintexts.forEach(Crypto::wipe);
    }
  }

  private static HttpResponse batchResponse(Call call, VaultRequest request, Input input, Result<OpenKey> opened,
      List<FieldWriter> results, int failed) {
    boolean allFailed = failed == results.size();
    int status = failed == 0 ? 200 : allFailed ? input.failureStatus : input.partialFailureStatus;
    String summary = failed + " of " + results.size() + " items failed: see the errors in batch_results";
    if (failed > 0) {
      request.warn(summary);
    }
    HttpResponse response = VaultEnvelope.transitData(status, call, request, opened.position(), out -> {
      out.name("batch_results").beginArray();
      for (int i = 0; i < results.size(); i++) {
        results.get(i).accept(out.beginObject());
        out.name("reference").string(input.items.get(i).text("reference")).endObject();
      }
      out.endArray();
    });
    return status < 400
        ? response
        : response.withError(allFailed ? ErrorCode.API_BAD_REQUEST.wire() : IndexedRecord.PARTLY_SERVED, summary);
  }
}
