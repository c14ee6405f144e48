package io.spike.nexus.api.vault;

import io.spike.nexus.call.Failure;
import io.spike.nexus.token.Token;
import io.spike.nexus.token.Tokens;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The parameters of logins and of {@code auth/token/create}: each is honoured, rejected, or named in a warning. */
final class TokenParameters {

  /** Selects the token type if no role does. Most clients can add a header to a login, but no field. */
  private static final String TYPE_HEADER = "X-Spike-Token-Type";

  private TokenParameters() {}

  static Tokens.Lifetime loginLifetime(VaultRequest request) throws Failure {
    for (String role : List.of("role", "name")) {
      warnIfSet(request, role, "an SVID needs no role, and its token has the permissions of its SPIFFE ID");
    }
    return new Tokens.Lifetime(loginTokenType(request, Token.Type.SERVICE), 0, 0);
  }

  static Token.Type loginTokenType(VaultRequest request, Token.Type byDefault) throws Failure {
    String sent = request.http().header(TYPE_HEADER).orElse("");
    return sent.isEmpty() ? byDefault : type(TYPE_HEADER, sent);
  }

  /** Rejects a request for fewer permissions, because the token would have them all. */
  static Tokens.Lifetime createdTokenLifetime(VaultRequest request, Tokens tokens) throws Failure {
    rejectIfSet(request, "policies", "a token always has the permissions of its SPIFFE ID");
    rejectIfSet(request, "id", "custom token IDs are not supported");
    rejectIfSet(request, "entity_alias", "identity entities are not supported");
    if (request.number("num_uses").orElse(0) != 0) {
      throw Failure.badRequest("tokens are limited by time, not by number of uses: omit num_uses");
    }
    warnIfSet(request, "meta", "tokens store no metadata");
    warnIfSet(request, "display_name", "a token's display name is its SPIFFE ID");
    if (request.booleanField("no_default_policy").orElse(false)) {
      request.warn("no_default_policy is ignored: a token has the permissions of its SPIFFE ID");
    }

    Token.Type type = type("type", request.text("type").orElse(""));
    long period = duration(request, "period");
    long ttl = duration(request, "ttl");
    long lease = duration(request, "lease");
    long maxTtl = duration(request, "explicit_max_ttl");
    ttl = ttl == 0 ? lease : ttl;
    if (period != 0) {
      if (type == Token.Type.BATCH) {
        throw Failure.badRequest("batch tokens cannot have a period");
      }
      if (ttl != 0 && ttl != period) {
        request.warn("ttl is ignored: the TTL of a periodic token is its period");
      }
      type = Token.Type.PERIODIC;
      ttl = period;
    }
    if (!request.booleanField("renewable").orElse(true)) {
      maxTtl = maxTtl == 0 ? tokens.grantedTtl(ttl) : Math.min(maxTtl, tokens.grantedTtl(ttl));
    }
    return new Tokens.Lifetime(type, ttl, maxTtl);
  }

  /** Warns if a new token expires earlier than requested. */
  static void warnIfShorter(VaultRequest request, Tokens.Lifetime requested, Token token) {
    boolean periodic = requested.type() == Token.Type.PERIODIC;
    long maxTtl = token.maxExpiresAt() - token.issuedAt();
    warnIfCapped(request, periodic ? "period" : "TTL", requested.ttl(), token.expiresAt() - token.issuedAt());
    if (requested.maxTtl() > requested.ttl() && requested.type() != Token.Type.BATCH) {
      warnIfCapped(request, "explicit_max_ttl", requested.maxTtl(), maxTtl);
    }
    if (periodic && requested.maxTtl() == 0) {
      request.warn("this periodic token expires after " + format(maxTtl) + ", however often it is renewed");
    }
  }

  /** Uses Vault's wording. Durations are nanoseconds. */
  static void warnIfCapped(VaultRequest request, String parameterName, long requested, long granted) {
    if (seconds(requested) > seconds(granted)) {
      request.warn(
          parameterName + " of \"" + format(requested) + "\" exceeded the effective max_ttl of \"" + format(granted)
              + "\"; "
              + parameterName + " value is capped accordingly");
    }
  }

  /** Nanoseconds; 0 if it is not set. */
  static long duration(VaultRequest request, String name) throws Failure {
    long nanos = request.duration(name).orElse(0);
    if (nanos < 0) {
      throw Failure.badRequest(name + " must be positive");
    }
    return nanos;
  }

  /** Rounded, since a moment has passed. */
  static long seconds(long nanos) {
    return Math.max(0, (nanos + TimeUnit.MILLISECONDS.toNanos(500)) / TimeUnit.SECONDS.toNanos(1));
  }

  private static String format(long nanos) {
    return Durations.format(TimeUnit.SECONDS.toNanos(seconds(nanos)));
  }

  private static Token.Type type(String name, String sent) throws Failure {
    return switch (sent) {
      case "", "service" -> Token.Type.SERVICE;
      case "batch" -> Token.Type.BATCH;
      default -> throw Failure.badRequest(name + " must be service or batch");
    };
  }

  static boolean isSet(VaultRequest request, String name) {
    return request.field(name).filter(value -> value.isArray()
        ? !value.elements().isEmpty()
        : value.isObject() ? !value.members().isEmpty() : !value.text().isEmpty()).isPresent();
  }

  static void rejectIfSet(VaultRequest request, String name, String reason) throws Failure {
    if (isSet(request, name)) {
      throw Failure.badRequest(reason + ": omit " + name);
    }
  }

  private static void warnIfSet(VaultRequest request, String name, String reason) {
    if (isSet(request, name)) {
      request.warn(name + " is ignored: " + reason);
    }
  }
}
