package io.spike.nexus.token;

/** The role of the caller's token does not let it create tokens. The route turns this into an audited denial. */
public final class CreationDeniedException extends Exception {
  private static final long serialVersionUID = 1L;

  CreationDeniedException() {
    super("the token's role cannot create tokens; use the token itself (in Terraform, set skip_child_token), or"
        + " let an administrator run"
        + " 'spike auth role update' with --token-creation allow", null, false, false);
  }
}
