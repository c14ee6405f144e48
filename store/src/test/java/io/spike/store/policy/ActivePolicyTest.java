package io.spike.store.policy;

import static io.spike.store.policy.Permission.EXECUTE;
import static io.spike.store.policy.Permission.GET;
import static io.spike.store.policy.Permission.READ;
import static io.spike.store.policy.Permission.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.secret.TransitPaths;
import io.spike.store.tenant.TenantPath;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ActivePolicyTest {

  private static final String WEB = "spiffe://spike.ist/web";
  private static final String ANY_APP = "^spiffe://spike\\.ist/(?P<app>[^/]+)$";
  private static final String OWN_FOLDER = "^apps/{{app}}/.*$";

  @Test
  void groupNameIsLiteral() {
    String group = GroupGrantee.of("sso", "db.admins");
    ActivePolicy policy = compile(text(group, "^spike/system/acl$", WRITE));
    assertThat(Stream.of(group, "group:sso:db-admins", group + "2", WEB).filter(policy::matchesCaller))
        .map(GroupGrantee::qualifiedName).containsExactly("sso:db.admins");
    assertThat(policy.reservedPaths()).containsExactly(ReservedPaths.ACL);
  }

  @Test
  void idPatternDoesNotMatchGroupNamedAfterId() {
    assertThat(compile(text(WEB, ".*", READ)).matchesCaller(GroupGrantee.of("sso", WEB))).isFalse();
  }

  @ParameterizedTest
  @CsvSource(textBlock = """
      .*,                         READ, secret-id:ci/web,                 false
      ^tenants/acme/.*,           READ, tenants/acme/secret-id:ci/web,    false
      ^tenants/acme/.*,           READ, tenants/acme/db/secret-id:ci/web, true
      ^tenants/acme/secret-id:.*, READ, tenants/acme/secret-id:ci/web,    true
      ^secret-id:.*,              GET,  secret-id:ci/web,                 false
      ^db$,                       GET,  db,                               true
      \\Qspike/system,            READ, spike/system/acl,                 false
      """)
  void reservedPathNeedsExplicitGrant(String pattern, Permission granted, String path, boolean allowed) {
    assertThat(compile(text(".*", pattern, granted)).matches(WEB, path, path, GET)).isEqualTo(allowed);
  }

  @Test
  void pathEndingLikeReservedPathIsOrdinary() {
    String path = "copy/" + ReservedPaths.SECRETS;
    assertThat(Stream.of(path, ReservedPaths.SECRETS).filter(ReservedPaths::contains))
        .containsExactly(ReservedPaths.SECRETS);
    assertThat(compile(readExcept(".*", "^prod/")).matches(WEB, path, path, READ)).isTrue();
  }

  @Test
  void newlineDoesNotBypassExclusion() {
    assertThat(List.of("\nprod", "db\nprod")).noneMatch(compile(readExcept(".*", "^.*prod$"))::matchesPath);
  }

  @ParameterizedTest
  @CsvSource({"'', true", "db/, true", "db/prod/, false", "web/, false"})
  void reachesFoldersThatAreNotExcluded(String folder, boolean reached) {
    PolicyText text = new PolicyText(WEB, "^db/.*$", List.of(READ), PatternForm.INNER, List.of("^db/(prod|live)/"));
    assertThat(compile(text).reaches(new TenantPath("acme", folder))).isEqualTo(reached);
  }

  @Test
  void excludingItsOnlyPathLeavesNothingToReach() {
    assertThat(compile(readExcept("^db/prod$", "^db/prod$")).reaches(new TenantPath("", "db/"))).isFalse();
  }

  @Test
  void callerReferenceMatchesOnlyOwnFolder() {
    ActivePolicy policy = compile(text(ANY_APP, OWN_FOLDER, READ));
    IdShape web = new IdShape("spiffe://spike.ist", List.of(new IdShape.Segment(Set.of("web"))));
    assertThat(policy.matchesAnyCaller(web, null)).isTrue();
    assertThat(policy.matchesAnyCaller(web, "apps/web/db")).isTrue();
    assertThat(policy.matchesAnyCaller(web, "apps/shop/db")).isFalse();
    assertThat(policy.findSingleMismatch(WEB, "apps/shop/db", "apps/shop/db", READ, PolicyState.IN_FORCE))
        .contains(Explanation.Mismatch.PATH);
  }

  @Test
  void undecidableIdPatternCountsAsMatch() {
    assertThat(compile(text("\\bweb\\b", ".*", READ)).matchesAnyCaller(new IdShape(WEB, List.of()), null)).isTrue();
  }

  @Test
  void replacementWithCallerReferenceMayOnlyRestrict() {
    PolicyText text = text(ANY_APP, OWN_FOLDER, READ);
    PolicyText excluding = text.withExcludePatterns(List.of("/prod$"));
    assertThat(List.of(text, excluding, text(ANY_APP, OWN_FOLDER, GET))).allMatch(compile(text)::covers);
    assertThat(List.of(text(ANY_APP, OWN_FOLDER, WRITE), text(ANY_APP, "^apps/.*$", READ)))
        .noneMatch(compile(text)::covers);
    assertThat(compile(excluding).covers(text)).isFalse();
  }

  @Test
  void replacementMustKeepExclusions() {
    ActivePolicy policy = compile(readExcept("^db/.*", "^db/prod/.*"));
    assertThat(policy.covers(readExcept("^db/.*", "^db/p.*"))).isTrue();
    assertThat(policy.covers(readExcept("^db/.*", "^db/test/.*"))).isFalse();
  }

  @Test
  void wildcardDoesNotCoverSecretIds() {
    assertThat(compile(text(WEB, ".*", READ)).covers(text(WEB, "^secret-id:ci/.*", READ))).isFalse();
    assertThat(compile(text(WEB, "^secret-id:.*", READ)).covers(text(WEB, "^secret-id:ci/.*", READ))).isTrue();
  }

  @Test
  void transitGrantCoversNarrowerOne() {
    String all = "^" + TransitPaths.PREFIX + ".*";
    assertThat(compile(text(WEB, all, EXECUTE)).covers(text(WEB, "^" + TransitPaths.PREFIX + "encrypt/.*", EXECUTE)))
        .isTrue();
    assertThat(compile(text(".*", all + "|^db/", EXECUTE)).covers(text(WEB, all + "|^db/", EXECUTE))).isTrue();
  }

  @Test
  void coveringPolicyIsFoundByRelativePath() {
    ActivePolicy folder = new ActivePolicy("folder", 1, 1, 1, 1,
        new PolicyText(WEB, "^db/.*", List.of(READ), PatternForm.INNER));
    ActivePolicy secret = compile(new PolicyText(WEB, "^db/web$", List.of(READ), PatternForm.INNER));
    assertThat(PolicySet.of("acme", List.of(folder, secret)).findCoveringPolicy(secret)).contains(folder);
  }

  @Test
  void changingCreationTimeKeepsVersion() {
    assertThat(new ActivePolicy("p", 2, 3, 4, 5, text(WEB, ".*", READ)).withCreated(1))
        .hasToString("policy p version 2")
        .extracting(ActivePolicy::version, ActivePolicy::sequence, ActivePolicy::created, ActivePolicy::updated)
        .containsExactly(2L, 3L, 1L, 5L);
  }

  @Test
  void onlyDescriptionRevealsPatterns() {
    PolicyText text = readExcept("^db/", "/prod$");
    assertThat(text.describe()).isEqualTo("read on ^db/ except /prod$ to " + WEB);
    assertThat(text).hasToString("PolicyText[FULL, [READ]]");
  }

  private static PolicyText readExcept(String pathPattern, String exclusion) {
    return text(WEB, pathPattern, READ).withExcludePatterns(List.of(exclusion));
  }

  private static PolicyText text(String grantee, String pathPattern, Permission permission) {
    return new PolicyText(grantee, pathPattern, List.of(permission), PatternForm.FULL);
  }

  private static ActivePolicy compile(PolicyText text) {
    return new ActivePolicy("p", 1, 1, 1, 1, text);
  }
}
