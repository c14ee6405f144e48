package io.spike.spring;

import io.spike.identity.Role;
import io.spike.identity.Roles;
import io.spike.identity.SvidConfig;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * The {@code spike.*} properties. They are named so that Spring also finds them in the CLI's environment variables.
 *
 * @param trustRoot empty to use the trust domain of the SVID or the CA bundle
 * @param token empty for none
 */
record SpikeSettings(List<String> addresses, String trustRoot, String nexusTrustRoots,
    Map<String, String> svidVariables, String caBundle, String serverCa,
    String token, Login login, Duration timeout) {

  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(15);

  /** @param issuer empty for no login */
  record Login(String tenant, String issuer, String role, String jwtFile, String roleId, String secretIdFile) {

    static Login bind(Binder binder) {
      Login login = new Login(text(binder, "spike.login.tenant"), text(binder, "spike.login.issuer"),
          text(binder, "spike.login.role"), text(binder, "spike.login.jwt-file"), text(binder, "spike.login.role-id"),
          text(binder, "spike.login.secret-id-file"));
      if (login.isAppRole() && !(login.jwtFile.isEmpty() && login.role.isEmpty())) {
        throw invalid("the login has settings for both AppRole and a JWT",
            "Remove spike.login.jwt-file and spike.login.role, or spike.login.role-id and spike.login.secret-id-file.");
      }
      boolean hasCredential = !login.jwtFile.isEmpty() || (!login.roleId.isEmpty() && !login.secretIdFile.isEmpty());
      if (!login.equals(new Login("", "", "", "", "", "")) && (login.issuer.isEmpty() || !hasCredential)) {
        throw invalid("the login settings are incomplete", "Set spike.login.issuer, and either spike.login.jwt-file "
            + "or both spike.login.role-id and spike.login.secret-id-file.");
      }
      return login;
    }

    boolean isAppRole() {
      return !roleId.isEmpty() || !secretIdFile.isEmpty();
    }
  }

  static SpikeSettings bind(Binder binder) {
    List<String> addresses = binder.bind("spike.addr", Bindable.listOf(String.class)).orElseGet(List::of);
    if (addresses.isEmpty()) {
      throw invalid("spike.addr is not set",
          "Set it, or SPIKE_ADDR, to the addresses of the Nexus nodes. For a development cluster, run: "
              + "eval \"$(./spike dev env)\"");
    }
    Login login = Login.bind(binder);
    SpikeSettings settings = new SpikeSettings(addresses, trustRoot(binder),
        text(binder, "spike.trust-root-nexus"), svidVariables(binder), text(binder, "spike.ca-bundle"),
        text(binder, "spike.server-ca"),
        text(binder, "spike.token"), login,
        binder.bind("spike.timeout", Duration.class).orElseGet(() -> DEFAULT_TIMEOUT));
    if (!settings.token.isEmpty() && !login.issuer.isEmpty()) {
      throw invalid("spike.token and spike.login.issuer are both set", "Remove one of them.");
    }
    if (!settings.serverCa.isEmpty() && (!settings.usesToken() || !settings.caBundle.isEmpty())) {
      throw invalid("spike.server-ca applies only to a token or login without spike.ca-bundle", "Remove one of them.");
    }
    return settings;
  }

  /** Whether Spring's relaxed binding could take this property for one of the settings. */
  static boolean isSetting(String property) {
    ConfigurationPropertyName name = ConfigurationPropertyName.adapt(property, '.');
    // Spring keeps the case and the punctuation of an element in brackets, as in [spike].timeout.
    return name.getNumberOfElements() > 1 && name.getElement(0, ConfigurationPropertyName.Form.UNIFORM)
        .toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "").matches("spike|spiffe");
  }

  boolean usesToken() {
    return !token.isEmpty() || !login.issuer.isEmpty();
  }

  /** @param ownTrustDomain used if no trust root is set */
  Roles roles(String ownTrustDomain) {
    String root = trustRoot.isEmpty() ? ownTrustDomain : trustRoot;
    return Roles
        .from(
            Map.of(Roles.TRUST_ROOT, root, Role.NEXUS.variable(), nexusTrustRoots.isEmpty() ? root : nexusTrustRoots));
  }

  private static String trustRoot(Binder binder) {
    String root = text(binder, "spike.trust-root");
    return root.isEmpty() ? text(binder, "spike.trust-domain") : root;
  }

  private static Map<String, String> svidVariables(Binder binder) {
    Map<String, String> variables = new HashMap<>();
    Map.of("SPIFFE_ENDPOINT_SOCKET", "spiffe.endpoint-socket", SvidConfig.CERT_FILE, "spike.svid.cert-file",
        SvidConfig.KEY_FILE, "spike.svid.key-file", SvidConfig.BUNDLE_FILE, "spike.svid.bundle-file",
        SvidConfig.FEDERATED_BUNDLES, "spike.svid.federated-bundles")
        .forEach((variable, property) -> variables.put(variable, text(binder, property)));
    return Map.copyOf(variables);
  }

  private static String text(Binder binder, String name) {
    return binder.bind(name, String.class).orElseGet(() -> "").strip();
  }

  private static SpikeStartupException invalid(String problem, String action) {
    return new SpikeStartupException("SPIKE is not configured correctly: " + problem + ".", action, null);
  }

  /** Omits the token. */
  @Override
  public String toString() {
    return "SpikeSettings" + addresses;
  }
}
