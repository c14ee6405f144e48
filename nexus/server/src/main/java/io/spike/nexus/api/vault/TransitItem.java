package io.spike.nexus.api.vault;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.wire.RawJson;
import io.spike.nexus.call.Failure;
import io.spike.nexus.transit.OpenKey;
import io.spike.store.crypto.Crypto;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Function;

/**
 * The parameters of one transit operation: those of a request, or of an item in its batch.
 *
 * @param fields finds a field that is not null, and marks it as read
 */
record TransitItem(Function<String, Optional<RawJson>> fields) {

  /** Empty if absent. */
  String text(String name) {
    return fields.apply(name).map(RawJson::text).orElse("");
  }

  /** 0 for the latest. */
  long keyVersion() throws Failure {
    String sent = text("key_version");
    return sent.isEmpty() ? 0 : VaultRequest.number("key_version", sent);
  }

  void requireNoNonce() throws Failure {
    if (!text("nonce").isEmpty()) {
      throw Failure.badRequest("provided nonce not allowed for this key");
    }
  }

  boolean hasContext() {
    return fields.apply("context").filter(sent -> !sent.isString() || !sent.text().isEmpty()).isPresent();
  }

  /** A key that is not derived accepts any context, even a malformed one, as released versions do. */
  byte[] contextFor(OpenKey key) throws Failure {
    return key.isDerived() ? base64("context") : new byte[0];
  }

  byte[] associatedData() throws Failure {
    return base64("associated_data");
  }

  /** Decodes a field, into an array that the caller wipes; empty if absent. */
  byte[] base64(String name) throws Failure {
    Optional<RawJson> sent = fields.apply(name);
    if (sent.isEmpty()) {
      return new byte[0];
    }
    if (!sent.get().isString()) {
      throw notBase64(name);
    }
    byte[] json = sent.get().bytes();
    byte[] text = {};
    try {
      text = unquote(json, sent.get());
      // Padding is required, which catches most text that was sent without encoding.
      if (text.length % 4 != 0) {
        throw notBase64(name);
      }
      return Base64.getDecoder().decode(text);
    } catch (IllegalArgumentException _) {
      throw notBase64(name);
    } finally {
      Crypto.wipe(json);
      Crypto.wipe(text);
    }
  }

  /** Without line breaks, which the base64 command writes. Only text with escapes passes through a string. */
  private static byte[] unquote(byte[] json, RawJson value) {
    for (byte each : json) {
      if (each == '\\') {
        return value.text().replace("\n", "").replace("\r", "").getBytes(UTF_8);
      }
    }
    return Arrays.copyOfRange(json, 1, json.length - 1);
  }

  private static Failure notBase64(String name) {
    return Failure.badRequest("illegal base64 data in " + name + ": encode it as standard base64 with padding");
  }
}
