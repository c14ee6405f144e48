package io.spike.nexus.api.vault;

import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.http.Route;
import io.spike.store.crypto.Crypto;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code transit/random}. It uses no key and reveals nothing, so every authenticated caller may use it. */
final class TransitRandomRoute {

  private static final int DEFAULT_BYTES = 32;
  private static final int MAX_BYTES = 128 * 1024;
  private static final String ROOT = TransitApi.MOUNT + "random";
  private static final Pattern PATH = Pattern
      .compile(ROOT + "(?:/(?<source>platform|seal|all))?(?:/(?<bytes>-?\\d+))?");

  private TransitRandomRoute() {}

  static Map<String, Map<String, Route<?>>> of() {
    Map<String, Route<?>> route = Map.of("POST",
        VaultRequest.anyCallerRoute(Operation.CAPABILITIES_READ, TransitRandomRoute::generate));
    return Map.of(ROOT, route, ROOT + "/{path...}", route);
  }

  static boolean handlesPath(String path) {
    return PATH.matcher(path).matches();
  }

  private static HttpResponse generate(Call call, VaultRequest request) throws Failure {
    Matcher path = PATH.matcher(request.path().isEmpty() ? ROOT : ROOT + "/" + request.path());
    if (!path.matches()) {
      throw Failure.badRequest("use transit/random or transit/random/BYTES");
    }
    long count = path.group("bytes") == null
        ? request.number("bytes").orElse(DEFAULT_BYTES)
        : VaultRequest.number("bytes", path.group("bytes"));
    if (count < 1 || count > MAX_BYTES) {
      throw Failure.badRequest("\"bytes\" cannot be less than 1 or more than " + MAX_BYTES);
    }
    String format = request.text("format").orElse("base64");
    if (!format.equals("hex") && !format.equals("base64")) {
      throw Failure.badRequest("unsupported encoding format \"" + format + "\"; must be \"hex\" or \"base64\"");
    }
    if ("seal".equals(path.group("source"))) {
      request.warn("no seal/entropy augmentation available, using platform entropy source");
    }
    byte[] random = Crypto.random((int) count);
    byte[] encoded = format.equals("hex") ? hex(random) : Base64.getEncoder().encode(random);
    try {
      return VaultEnvelope.transitData(200, call, request, null, out -> out.name("random_bytes").utf8(encoded));
    } finally {
      Crypto.wipe(random);
      Crypto.wipe(encoded);
    }
  }

  /** Not through a string, which could not be wiped: callers use the bytes as keys. */
  private static byte[] hex(byte[] bytes) {
    byte[] text = new byte[2 * bytes.length];
    for (int i = 0; i < bytes.length; i++) {
      text[2 * i] = (byte) HexFormat.of().toHighHexDigit(bytes[i]);
      text[2 * i + 1] = (byte) HexFormat.of().toLowHexDigit(bytes[i]);
    }
    return text;
  }
}
