package io.spike.cli.context;

import io.spike.cli.line.Flag;

/**
 * A setting of a context (named connection settings, as in kubectl), with its field in the configuration file and its
 * flag.
 */
public enum Setting {
  ADDRESSES("addresses", "--addr", "URL",
      "address of a Nexus node; repeatable. To log in, use its token port (SPIKE_NEXUS_VAULT_PORT, such as 8200); "
          + "with an SVID, use its mTLS port (8553 by default)"),

  CA_BUNDLE("caBundle", "--ca-bundle", "FILE", "PEM file with the CA certificates of the cluster's trust domain. "
      + "Omit it to log in at a listener that has an ordinary server certificate"),

  SERVER_CA("serverCa", "--server-ca", "FILE",
      "PEM file with the CA of an ordinary server certificate, if the system does not trust it"),

  TRUST_ROOT("trustRoot", "--trust-root", "ROOT",
      "trust domain of the Nexus nodes' SPIFFE IDs, with an optional path, such as example.org"),

  ISSUER("issuer", "--issuer", "NAME", "the issuer to log in with, as named in 'spike auth issuer list'"),

  TENANT("tenant", "--tenant", "NAME", "the tenant that owns the issuer; omit it for a cluster-wide issuer"),

  ROLE("role", "--role", "NAME", "the login role to request; omit it for the one named default"),

  SOCKET("socket", "--socket", "URI",
      "get an SVID from this Workload API socket, such as unix:///run/spire/agent.sock"),

  SVID_CERT("svidCert", "--svid-cert", "FILE", "read the SVID's certificate chain from this PEM file"),

  SVID_KEY("svidKey", "--svid-key", "FILE", "read the SVID's private key from this PEM file");

  private final String field;
  private final String flag;
  private final String label;
  private final String help;

  Setting(String field, String flag, String label, String help) {
    this.field = field;
    this.flag = flag;
    this.label = label;
    this.help = help;
  }

  String field() {
    return field;
  }

  public String flag() {
    return flag;
  }

  boolean isFile() {
    return label.equals("FILE");
  }

  /** An empty value removes an optional setting. */
  public Flag toFlag() {
    Flag declared = Flag.value(label, help, flag);
    return switch (this) {
      case ADDRESSES -> declared.repeatable();
      case CA_BUNDLE, SERVER_CA, TRUST_ROOT, TENANT, ROLE -> declared.allowingEmpty();
      default -> declared;
    };
  }
}
