package io.spike.nexus.access;

import static io.spike.nexus.access.AccessFixture.AUTHORIZER;
import static io.spike.nexus.access.AccessFixture.PILOT;
import static io.spike.nexus.access.AccessFixture.SECRET;
import static io.spike.nexus.access.AccessFixture.SUSPENDED;
import static io.spike.nexus.access.AccessFixture.WORKLOAD;
import static io.spike.nexus.access.AccessFixture.certificate;
import static io.spike.nexus.access.AccessFixture.id;
import static io.spike.nexus.access.AccessFixture.token;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.identity.Roles;
import io.spike.nexus.access.DeniedException.Disclosure;
import io.spike.store.log.LogState;
import io.spike.store.proposal.Caller;
import io.spike.store.tenant.TenantPath;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PermissionsTest {

  @Test
  void allowedAccessYieldsCallerForAudit() throws Exception {
    Permissions permissions = toRead(token(WORKLOAD, "acme")).presentedBy("spiffe://spike.ist/proxy");
    assertThat(permissions.authorize(LogState.EMPTY)).isEqualTo(new Caller("spiffe://spike.ist/tenant/acme/web",
        "policy all version 1", "192.0.2.1", "spiffe://spike.ist/proxy", "tenants/acme/sso:alice"));
    assertThat(permissions.access().toString()).contains("secret get").doesNotContain(SECRET);
  }

  @Test
  void invalidTokenIsDeniedDespitePolicy() {
    Credential revoked = new Credential(id(WORKLOAD), Credential.Method.TOKEN, "", null, () -> Optional.of("revoked"));
    assertThatThrownBy(() -> toRead(AUTHORIZER.principal(revoked)).authorize(LogState.EMPTY)).isInstanceOfSatisfying(
        DeniedException.class, denial -> assertThat(denial.disclosure()).isEqualTo(Disclosure.INVALID_TOKEN));
  }

  @Test
  void blockedIdIsDeniedAsCallerPresenterAndLogin() throws Exception {
    String blocked = id(WORKLOAD).toString();
    Authorizer authorizer = new Authorizer(Roles.from(Map.of()), AUTHORIZER.policies(), _ -> Optional.of(1),
        blocked::equals);
    Permissions own = new Permissions(authorizer, toRead(certificate(WORKLOAD)).access(), "");
    Permissions other = new Permissions(authorizer, toRead(token(WORKLOAD + "-2", "acme")).access(), "");
    other.authorize(LogState.EMPTY);

    assertThatThrownBy(() -> own.authorize(LogState.EMPTY)).hasMessageEndingWith(": the SPIFFE ID is blocked");
    assertThatThrownBy(() -> other.presentedBy(blocked).authorize(LogState.EMPTY))
        .hasMessageEndingWith("a certificate whose SPIFFE ID is blocked");
    assertThatThrownBy(() -> other.requireNotBlocked(Credential.certificate(id(WORKLOAD))))
        .hasMessageEndingWith(blocked + ": the SPIFFE ID is blocked");
  }

  @Test
  void givenPoliciesReplaceActiveOnes() {
    Permissions workload = toRead(certificate(WORKLOAD));
    assertThat(workload.allowsWith(AUTHORIZER.policies(), Operation.SECRET_GET, SECRET, LogState.EMPTY)).isTrue();
    assertThat(workload.allowsWith((_, _, _) -> Optional.empty(), Operation.SECRET_GET, SECRET, LogState.EMPTY))
        .isFalse();
  }

  @Test
  void onlyAuthorizedCallerLearnsOfSuspension() throws Exception {
    Permissions pilot = toRead(certificate(PILOT));
    assertThatThrownBy(() -> pilot.authorize(SUSPENDED)).isInstanceOf(TenantClosedException.class);
    assertThat(pilot.authorizeIgnoringTenantState().policy()).isEqualTo("scope tenants/acme");
    assertThat(pilot.allowsIgnoringTenantState(Operation.SECRET_PUT, SECRET, SUSPENDED)).isTrue();

    Permissions outsider = toRead(token(WORKLOAD, "other"));
    assertThatThrownBy(() -> outsider.authorize(SUSPENDED)).isInstanceOf(DeniedException.class);
    assertThat(outsider.allowsIgnoringTenantState(Operation.SECRET_PUT, SECRET, SUSPENDED)).isFalse();
  }

  @Test
  void furtherAccessIsAuthorizedSeparately() {
    Permissions pilot = toRead(certificate(PILOT));
    assertThat(pilot.allows(Operation.SECRET_PUT, SECRET, LogState.EMPTY)).isTrue();
    assertThat(pilot.allows(Operation.SECRET_PUT, "db", LogState.EMPTY)).isFalse();
    assertThat(pilot.allows(Operation.SECRET_PUT, SECRET, SUSPENDED)).isFalse();
  }

  @Test
  void restrictedTokenCannotNameAnotherTenant() throws Exception {
    toRead(certificate(WORKLOAD)).requireTenant("other");
    toRead(token(WORKLOAD, "acme")).requireTenant("acme");
    assertThatThrownBy(() -> toRead(token(WORKLOAD, "acme")).requireTenant("other"))
        .isInstanceOf(DeniedException.class);
  }

  @Test
  void pilotCannotNamePathOutsideScope() throws Exception {
    toRead(certificate(PILOT)).requireWithinScope(SECRET);
    assertThatThrownBy(() -> toRead(certificate(PILOT)).requireWithinScope("db")).isInstanceOf(DeniedException.class);
  }

  @Test
  void serviceCannotUseAnotherPathThanAuthorized() {
    Permissions permissions = toRead(certificate(WORKLOAD));
    permissions.requireAuthorized(TenantPath.parse(SECRET));
    assertThatIllegalStateException().isThrownBy(() -> permissions.requireAuthorized(TenantPath.parse("db")));
  }

  @Test
  void onlyExplainedDenialDisclosesReason() {
    assertThat(toRead(certificate(WORKLOAD)).denial("reason").disclosure()).isEqualTo(Disclosure.NOTHING);
    assertThat(toRead(certificate(WORKLOAD)).explainedDenial("reason").disclosure()).isEqualTo(Disclosure.REASON);
  }

  private static Permissions toRead(Principal caller) {
    return new Permissions(AUTHORIZER, new Access(caller, Operation.SECRET_GET, SECRET), "192.0.2.1");
  }
}
