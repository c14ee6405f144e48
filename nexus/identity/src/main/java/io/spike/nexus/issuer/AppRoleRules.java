package io.spike.nexus.issuer;

import static io.spike.nexus.issuer.IssuerRules.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.AppRoleSettings;
import io.spike.api.CreateSecretIdRequest;
import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.nexus.call.Failure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validates AppRole issuers and requests for secret IDs. Each method throws a 400 that names the invalid field. */
final class AppRoleRules {

  private static final int MAX_RANGES = 32;
  private static final int MAX_METADATA_BYTES = 1024;
  private static final long MAX_TTL_SECONDS = Duration.ofDays(3650).toSeconds();
  private static final Pattern ROLE_ID = Pattern.compile("[!-~]{1,128}");
  /** Failed logins lock nothing, so a secret ID must be too long to guess. */
  private static final Pattern SECRET_ID = Pattern.compile("[!-~]{16,1024}");

  private AppRoleRules() {}

  static void validate(Issuer issuer) throws Failure {
    require(issuer.with(List.of(), 0).withBlocks(List.of()).equals(Issuer.appRole(issuer.name(), issuer.tenant())),
        "an AppRole issuer has no JWT settings, such as an issuer URL, audiences, keys, claims or a default role; omit them");
    for (IssuerRole role : issuer.roles()) {
      // Vault's API ignores the case of a role's name, and auth/NAME/role/login is the login of the issuer NAME/role.
      require(
          IssuerNames.isValidRoleName(role.name()) && role.name().equals(role.name().toLowerCase(Locale.ROOT))
              && !role.name().equals("login"),
          "an AppRole role's name must be " + IssuerNames.NAME_RULE + ", in lower case, and not 'login'");
      String errorPrefix = "role '" + role.name() + "': ";
      AppRoleSettings settings = role.appRoleOrDefaults();
      require(role.boundClaims().isEmpty() && role.groupsClaim().isEmpty(),
          errorPrefix + "an AppRole login has no claims; omit the bound claims and the groups claim");
      require(settings.roleId().isEmpty() || ROLE_ID.matcher(settings.roleId()).matches(),
          errorPrefix + "a role ID must be 1 to 128 ASCII characters without spaces");
      validateLimits(errorPrefix, settings.secretIdTtlSeconds(), settings.secretIdUses(), settings.boundCidrs());
    }
  }

  private static void validateLimits(String errorPrefix, long ttlSeconds, long uses, List<String> ranges)
      throws Failure {
    require(ttlSeconds >= 0 && ttlSeconds <= MAX_TTL_SECONDS,
        errorPrefix + "a secret ID's TTL must be between 0, for no limit, and 3650 days");
    require(uses >= 0, errorPrefix + "a secret ID's number of uses cannot be negative");
    require(ranges.size() <= MAX_RANGES && ranges.stream().allMatch(range -> AddressRange.parse(range).isPresent()),
        errorPrefix + "give at most " + MAX_RANGES + " address ranges, each in CIDR notation such as 10.0.0.0/8");
  }

  /** Gives each role that names no role ID its stored one, or else a random one. */
  static Issuer withRoleIds(Issuer draft, @Nullable Issuer old) throws Failure {
    Map<String, String> stored = new HashMap<>();
    if (old != null && old.isAppRole()) {
      old.roles().forEach(role -> stored.put(role.name(), role.appRoleOrDefaults().roleId()));
    }
    List<IssuerRole> roles = new ArrayList<>();
    Set<String> used = new HashSet<>();
    for (IssuerRole role : draft.roles()) {
      AppRoleSettings settings = role.appRoleOrDefaults();
      String roleId = settings.roleId().isEmpty()
          ? stored.computeIfAbsent(role.name(), _ -> UUID.randomUUID().toString())
          : settings.roleId();
      require(used.add(roleId), "role '" + role.name() + "': another role of this issuer has the same role ID");
      roles.add(role.withAppRole(settings.withRoleId(roleId)));
    }
    return draft.with(roles, 0);
  }

  static void validate(CreateSecretIdRequest request, AppRoleSettings role) throws Failure {
    validateLimits("", request.ttlSeconds().orElse(0), request.uses().orElse(0), request.boundCidrs());
    // Vault's wording.
    require(isWithin(request.ttlSeconds(), role.secretIdTtlSeconds()),
        "ttl cannot be longer than the role's secret_id_ttl");
    require(isWithin(request.uses(), role.secretIdUses()),
        "num_uses cannot be higher than the role's secret_id_num_uses");
    require(request.boundCidrs().stream().allMatch(range -> AddressRange.isAllowed(role.boundCidrs(), range)),
        "each address range of a secret ID must be within one of the role's");
    require(request.secretId().isEmpty() || SECRET_ID.matcher(request.secretId()).matches(),
        "a secret ID must be 16 to 1024 ASCII characters without spaces");
    require(!request.metadata().containsKey("") && request.metadata().entrySet().stream()
        .mapToLong(label -> (label.getKey() + label.getValue()).getBytes(UTF_8).length).sum() <= MAX_METADATA_BYTES,
        "a secret ID's metadata is limited to " + MAX_METADATA_BYTES + " bytes, and cannot have an empty key");
  }

  /** 0 stands for no limit. */
  private static boolean isWithin(OptionalLong requested, long limit) {
    return requested.isEmpty() || limit == 0 || (requested.getAsLong() > 0 && requested.getAsLong() <= limit);
  }
}
