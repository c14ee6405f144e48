package io.spike.nexus.api.vault;

import static io.spike.nexus.api.vault.TokenParameters.seconds;

import io.spike.api.wire.JsonOutput;
import io.spike.nexus.access.Credential;
import io.spike.nexus.call.Call;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.token.Token;
import io.spike.nexus.token.TokenDetails;
import io.spike.nexus.token.Tokens;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Vault's responses about a token. Clients schedule their renewals from these fields. */
final class TokenResponses {

  private static final String TOKEN_MOUNT = "token";
  private static final long SVID_TTL_SECONDS = 3600;

  private TokenResponses() {}

  static HttpResponse login(Call call, VaultRequest request, Tokens.IssuedToken issued, Map<String, String> metadata) {
    return VaultEnvelope.auth(call, request, "", auth(issued.text(), issued.accessor(), issued.token(), metadata));
  }

  static HttpResponse creation(Call call, VaultRequest request, Tokens.IssuedToken issued) {
    return VaultEnvelope.auth(call, request, TOKEN_MOUNT,
        auth(issued.text(), issued.accessor(), issued.token(), Map.of()));
  }

  /** @param text empty if the caller sent only the accessor */
  static HttpResponse renewal(Call call, VaultRequest request, String text, TokenDetails details) {
    return VaultEnvelope.auth(call, request, TOKEN_MOUNT,
        auth(text, details.accessor(), details.token(), details.metadata()));
  }

  private static VaultEnvelope.FieldWriter auth(String text, String accessor, Token token,
      Map<String, String> metadata) {
    return out -> {
      out.name("client_token").string(text).name("accessor").string(accessor);
      writeDefaultPolicy(out, "policies");
      writeDefaultPolicy(out, "token_policies");
      writeMetadata(out.name("metadata"), token.id().toString(), metadata);
      out.name("lease_duration").number(seconds(token.expiresAt() - now())).name("renewable").bool(token.renewable())
          .name("entity_id").string("").name("token_type").string(type(token)).name("orphan").bool(token.isOrphan())
          .name("mfa_requirement").nullValue().name("num_uses").number(0);
    };
  }

  /** @param text empty if the caller sent only the accessor */
  static HttpResponse lookup(Call call, VaultRequest request, String text, TokenDetails details) {
    Token token = details.token();
    return VaultEnvelope.mountData(call, request, TOKEN_MOUNT, out -> {
      out.name("id").string(text).name("accessor").string(details.accessor());
      writeIdentity(out, token.id().toString(), details.metadata());
      out.name("ttl").number(seconds(token.expiresAt() - now())).name("creation_ttl")
          .number(seconds(details.creationTtl())).name("expire_time")
          .string(SecretRoutes.formatTime(token.expiresAt()));
      out.name("type").string(type(token)).name("renewable").bool(token.renewable()).name("orphan")
          .bool(token.isOrphan()).name("path")
          .string(token.isOrphan() ? loginPath(token.login()) : "auth/token/create");
      out.name("explicit_max_ttl")
          .number(token.maxExpiresAt() == Token.UNLIMITED ? 0 : seconds(token.maxExpiresAt() - token.issuedAt()));
      writeTime(out, "creation_time", "issue_time", token.issuedAt());
      details.renewedAt().ifPresent(time -> writeTime(out, "last_renewal_time", "last_renewal", time));
      if (token.type() == Token.Type.PERIODIC) {
        out.name("period").number(seconds(details.creationTtl()));
      }
    });
  }

  /** An SVID without a token acts as a login that never needs renewal. */
  static HttpResponse lookupOfSvid(Call call, VaultRequest request) {
    return VaultEnvelope.mountData(call, request, TOKEN_MOUNT, out -> {
      out.name("id").string("").name("accessor").string("");
      writeIdentity(out, call.principal().toString(), Map.of());
      out.name("ttl").number(SVID_TTL_SECONDS).name("creation_ttl").number(SVID_TTL_SECONDS).name("expire_time")
          .nullValue();
      out.name("type").string("batch").name("renewable").bool(false).name("orphan").bool(true).name("path")
          .string(loginPath(null)).name("explicit_max_ttl").number(0);
    });
  }

  private static void writeIdentity(JsonOutput out, String spiffeId, Map<String, String> metadata) {
    writeDefaultPolicy(out, "policies");
    writeMetadata(out.name("meta"), spiffeId, metadata);
    out.name("display_name").string(spiffeId).name("entity_id").string("").name("num_uses").number(0);
  }

  private static void writeMetadata(JsonOutput out, String spiffeId, Map<String, String> others) {
    Map<String, String> metadata = new TreeMap<>(others);
    metadata.put("spiffe_id", spiffeId);
    out.beginObject();
    metadata.forEach((name, value) -> out.name(name).string(value));
    out.endObject();
  }

  private static void writeTime(JsonOutput out, String asSeconds, String asText, long nanos) {
    out.name(asSeconds).number(TimeUnit.NANOSECONDS.toSeconds(nanos)).name(asText)
        .string(SecretRoutes.formatTime(nanos));
  }

  private static void writeDefaultPolicy(JsonOutput out, String name) {
    out.name(name).beginArray().string("default").endArray();
  }

  private static String loginPath(Credential.@Nullable Login login) {
    return "auth/" + (login == null ? "cert" : login.issuer()) + "/login";
  }

  private static String type(Token token) {
    return token.type() == Token.Type.BATCH ? "batch" : "service";
  }

  static long now() {
    return TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
  }
}
