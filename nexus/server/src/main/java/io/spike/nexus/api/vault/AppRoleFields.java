package io.spike.nexus.api.vault;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.AppRoleSettings;
import io.spike.api.CreateSecretIdRequest;
import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.api.SecretIdDetails;
import io.spike.api.SecretIdsRequest;
import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.GoTime;
import io.spike.api.wire.JsonOutput;
import io.spike.api.wire.RawJson;
import io.spike.nexus.call.Failure;
import io.spike.nexus.issuer.StoredIssuer;
import io.spike.nexus.issuer.VaultRoleFields;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Converts between Vault's AppRole fields and roles and secret IDs. A restriction that SPIKE lacks is rejected. */
final class AppRoleFields {

  private AppRoleFields() {}

  static IssuerRole newRole(Issuer issuer, String name) {
    return new IssuerRole(name, IssuerRole.defaultAppRoleId(issuer.tenant(), issuer.name(), name), Map.of(), "", 0, 0,
        0);
  }

  /** As in Vault, the fields that the request omits keep their values. */
  static StoredIssuer update(StoredIssuer issuer, IssuerRole old, VaultRequest request) throws Failure {
    String spiffeId = request.text("spiffe_id").orElse(old.spiffeId());
    rejectUnsupported(request);
    AppRoleSettings settings = old.appRoleOrDefaults();
    boolean wasPeriodic = old.tokenType().equals("periodic");
    long period = seconds(request, "token_period")
        .orElse(seconds(request, "period").orElse(wasPeriodic ? old.ttlSeconds() : 0));
    long ttl = seconds(request, "token_ttl").orElse(wasPeriodic ? 0 : old.ttlSeconds());
    String type = request.text("token_type").orElse(wasPeriodic ? "default" : old.tokenType());
    if (period != 0 && type.equals("batch")) {
      throw Failure.badRequest("batch tokens cannot have a period");
    }
    // A periodic role with the default TTL has no period of its own, and stays periodic unless the request ends that.
    boolean isPeriodic = period != 0 || (wasPeriodic && request.field("token_period").isEmpty()
        && request.field("period").isEmpty() && !type.equals("batch"));
    // A role that becomes periodic keeps its limit.
    VaultRoleFields before = isPeriodic
        ? issuer.vaultFields(old).withMaxTtl(old.maxTtlSeconds(), true)
        : issuer.vaultFields(old);
    VaultRoleFields fields = new VaultRoleFields(
        seconds(request, "token_max_ttl").orElse(before.ordinaryMaxTtlSeconds()),
        seconds(request, "token_explicit_max_ttl").orElse(before.explicitMaxTtlSeconds()),
        list(request, "token_policies").or(() -> list(request, "policies")).map(names -> !names.isEmpty())
            .orElse(before.defaultPolicy()));
    IssuerRole role = new IssuerRole(old.name(), spiffeId, Map.of(),
        isPeriodic ? "periodic" : type.equals("default") ? "" : type,
        period != 0 ? period : ttl, fields.maxTtl(isPeriodic), 0, "",
        new AppRoleSettings(request.text("role_id").orElse(settings.roleId()),
            seconds(request, "secret_id_ttl").orElse(settings.secretIdTtlSeconds()),
            request.number("secret_id_num_uses").orElse(settings.secretIdUses()),
            list(request, "secret_id_bound_cidrs").or(() -> list(request, "bound_cidr_list"))
                .orElse(settings.boundCidrs())));
    return issuer.withRole(role.withTokenCreation(old.tokenCreation()), fields);
  }

  private static void rejectUnsupported(VaultRequest request) throws Failure {
    for (String name : List.of("token_policies", "policies")) {
      if (!List.of("default").containsAll(list(request, name).orElse(List.of()))) {
        throw Failure.badRequest("a token has the permissions of the role's SPIFFE ID: omit " + name
            + ", and grant access to the role with 'spike access grant'");
      }
    }
    if (!request.booleanField("bind_secret_id").orElse(true)) {
      throw Failure.badRequest("every login needs a secret ID: omit bind_secret_id");
    }
    if (request.number("token_num_uses").orElse(0) != 0) {
      throw Failure.badRequest("tokens are limited by time, not by number of uses: omit token_num_uses");
    }
    rejectTokenCidrs(request);
  }

  private static void rejectTokenCidrs(VaultRequest request) throws Failure {
    TokenParameters.rejectIfSet(request, "token_bound_cidrs", "logins can be limited to addresses, but tokens cannot");
  }

  static void write(JsonOutput out, IssuerRole role, VaultRoleFields fields) {
    AppRoleSettings settings = role.appRoleOrDefaults();
    boolean isPeriodic = role.tokenType().equals("periodic");
    out.name("spiffe_id").string(role.spiffeId()).name("bind_secret_id").bool(true).name("local_secret_ids").bool(false)
        .name("secret_id_num_uses").number(settings.secretIdUses()).name("secret_id_ttl")
        .number(settings.secretIdTtlSeconds()).name("token_ttl").number(isPeriodic ? 0 : role.ttlSeconds())
        .name("token_period").number(isPeriodic ? role.ttlSeconds() : 0).name("token_max_ttl")
        .number(fields.ordinaryMaxTtlSeconds()).name("token_explicit_max_ttl")
        .number(fields.explicitMaxTtlSeconds()).name("token_type")
        .string(isPeriodic || role.tokenType().isEmpty() ? "default" : role.tokenType()).name("token_num_uses")
        .number(0)
        .name("token_no_default_policy").bool(false).name("alias_metadata").beginObject().endObject();
    writeList(out, "token_policies", fields.defaultPolicy() ? List.of("default") : List.of());
    writeList(out, "token_bound_cidrs", List.of());
    if (settings.boundCidrs().isEmpty()) {
      out.name("secret_id_bound_cidrs").nullValue();
    } else {
      writeList(out, "secret_id_bound_cidrs", settings.boundCidrs());
    }
  }

  static CreateSecretIdRequest secretIdRequest(SecretIdsRequest role, VaultRequest request, String secretId)
      throws Failure {
    rejectTokenCidrs(request);
    return new CreateSecretIdRequest(role.tenant(), role.issuer(), role.role(), seconds(request, "ttl"),
        request.number("num_uses"), list(request, "cidr_list").orElse(List.of()), metadata(request), secretId);
  }

  /** An object, the JSON text of one, or {@code key=value} pairs with commas between them. */
  private static Map<String, String> metadata(VaultRequest request) throws Failure {
    String text = request.text("metadata").orElse("").strip();
    Map<String, String> metadata = new TreeMap<>();
    Failure invalid = VaultRequest.invalidField("metadata", "expected a JSON object of strings, or key=value pairs");
    if (text.startsWith("{")) {
      try {
        RawJson.parse(text.getBytes(UTF_8)).members().forEach((name, value) -> metadata.put(name, value.text()));
      } catch (BadMessageException _) {
        throw invalid;
      }
      return metadata;
    }
    for (String pair : split(text).toList()) {
      int equals = pair.indexOf('=');
      if (equals < 1) {
        throw invalid;
      }
      metadata.put(pair.substring(0, equals).strip(), pair.substring(equals + 1).strip());
    }
    return metadata;
  }

  /** The fields that both a creation and a lookup return. */
  static void writeLimits(JsonOutput out, SecretIdDetails secretId) {
    Instant expiresAt = secretId.expiresAt();
    out.name("secret_id_accessor").string(secretId.accessor()).name("secret_id_num_uses").number(secretId.usesLeft())
        .name("secret_id_ttl")
        .number(expiresAt == null ? 0 : Duration.between(secretId.createdAt(), expiresAt).toSeconds());
  }

  static void write(JsonOutput out, SecretIdDetails secretId) {
    Instant expiresAt = secretId.expiresAt();
    writeLimits(out, secretId);
    writeList(out, "cidr_list", secretId.boundCidrs());
    writeList(out, "token_bound_cidrs", List.of());
    out.name("creation_time").string(GoTime.format(secretId.createdAt())).name("last_updated_time")
        .string(GoTime.format(secretId.updatedAt())).name("expiration_time")
        .string(expiresAt == null ? "0001-01-01T00:00:00Z" : GoTime.format(expiresAt)).name("metadata").beginObject();
    secretId.metadata().forEach((name, value) -> out.name(name).string(value));
    out.endObject();
  }

  static void writeList(JsonOutput out, String name, List<String> values) {
    out.name(name).beginArray();
    values.forEach(out::string);
    out.endArray();
  }

  /** Rounds up, because 0 would remove the limit. */
  private static OptionalLong seconds(VaultRequest request, String name) throws Failure {
    return request.field(name).isEmpty()
        ? OptionalLong.empty()
        : OptionalLong.of(Math.ceilDiv(TokenParameters.duration(request, name), TimeUnit.SECONDS.toNanos(1)));
  }

  /** An array, or one string with commas. */
  private static Optional<List<String>> list(VaultRequest request, String name) {
    return request.field(name).map(value -> (value.isArray() ? value.elements().stream() : Stream.of(value))
        .flatMap(each -> split(each.text())).toList());
  }

  private static Stream<String> split(String text) {
    return Stream.of(text.split(",", -1)).map(String::strip).filter(each -> !each.isEmpty());
  }
}
