package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.policy.PatternForm;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicyText;
import io.spike.testkit.InProcessCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Patterns that match more than they show: new ones are rejected, and stored ones serve until they are repaired. */
@ExtendWith(RealNexus.Shared.class)
class PolicyPatternsIT {

  private static final int LEVEL_OF_0_4 = 7;
  private static final String PILOT = "spike/pilot/scope/tenants/";
  private static final String NEW_POLICY = "policy create --name new --permissions read --path-pattern ^new$"
      + " --spiffe-id-pattern ^spiffe://spike\\.ist/new$";

  private static String run(Shell shell, int exitCode, String command) {
    return AccessFixture.expect(exitCode, shell.run(command));
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';', textBlock = """
      ^spiffe://a/b$;  shop/*;    ;            ^shop/.*$;      ^.*shop[^/]*(/.*)?$
      ^spiffe://a/b$;  ^shop.*$;  ;            ^shop(/.*)?$;   ^shop[^/]*(/.*)?$
      ^spiffe://a/b$;  ^shop/db;  ;            ^shop/db(/.*)?$; ^shop/db[^/]*(/.*)?$
      spiffe://a/web;  ^db$;      ;            ^spiffe://a/web$; ^spiffe://a/web[^/]*(/.*)?$
      ^spiffe://a/b$;  ^d1/.*$;   ^d1/prod/*$; ^d1/prod/.*$;   ^d1/prod[/]*$
      ^spiffe://a/b$;  ^d1/.*$;   ^prod/.*$;   ^d1/prod/.*$;   remove it
      """)
  void everyWriteRejectsLoosePattern(String id, String path, @Nullable String exclusion, String narrow, String wide,
      RealNexus nexus) {
    String flags = " --name loose --permissions read --spiffe-id-pattern " + id + " --path-pattern " + path
        + (exclusion == null ? "" : " --exclude-pattern " + exclusion);
    String spellings = "write " + narrow + ", or " + wide;
    for (String command : List.of("policy create", "policy apply", "policy apply --dry-run")) {
      assertThat(run(nexus.shell(), 1, command + flags)).contains(spellings);
    }
    nexus.shell().run("tenant create loose");
    assertThat(run(nexus.shell(PILOT + "loose"), 1, "policy create" + flags)).contains(spellings);
    Shell shell = nexus.shell();
    shell.input = """
        - {kind: Tenant, name: loose-new}
        - {kind: Policy, tenant: loose-new, name: loose, spiffeidPattern: '%s', pathPattern: '%s',
           excludePatterns: [%s], permissions: [read]}
        """.formatted(id, path, exclusion == null ? "" : "'" + exclusion + "'").getBytes(UTF_8);
    assertThat(run(shell, 1, "config apply --yes -f -")).contains(spellings);
    run(nexus.shell(), 4, "tenant get loose-new");
    run(nexus.shell(), 4, "policy get loose");
  }

  @Test
  void fullPatternWithUnanchoredAlternativeIsRejected(RealNexus nexus) {
    nexus.shell().run("tenant create loose");
    Shell shell = nexus.shell();
    shell.input = """
        - {kind: Policy, tenant: loose, name: mixed, spiffeidPattern: '^spiffe://a/b$',
           pathPattern: '^tenants/loose/shop/.*$|blog/.*$', permissions: [read]}
        """.getBytes(UTF_8);
    assertThat(run(shell, 1, "config apply --yes -f -")).contains("also matches tenants/loose/other/blog/key");
  }

  @Test
  void wildcardDoesNotWritePolicies(RealNexus nexus) {
    String job = "policy apply --name job --permissions write --spiffe-id-pattern ^spiffe://spike\\.ist/job$ --path-pattern ";
    try {
      for (String wildcard : List.of("^.*$", "^spike/system/.*$", "^spike/system/[a-c]+l$")) {
        nexus.run(job + wildcard);
        run(nexus.shell("job"), 3, NEW_POLICY);
      }
      assertThat(run(nexus.shell(), 3, "why spiffe://spike.ist/job spike/system/acl --action write"))
          .contains("does not spell out spike/system/acl");
      nexus.run(job + "^spike/system/(acl|secret)$");
      run(nexus.shell("job"), 0, NEW_POLICY);
    } finally {
      nexus.shell().run("policy delete new --yes");
      nexus.run("policy delete job --yes");
    }
  }

  @Test
  void storedPoliciesServeAndAreRepairedByTheUpgradeCheck(@TempDir Path data) throws Exception {
    try (RealNexus nexus = RealNexus.atFeatureLevel(data, LEVEL_OF_0_4)) {
      nexus.run("tenant create acme", "tenant create other", "secret put shop-admin/root k=v",
          "secret put tenants/acme/prod/db k=v");
      nexus.storePolicy("", "web", text("", "web", "shop/*", Permission.READ, Permission.LIST));
      nexus.storePolicy("", "admin", text("", "admin", "^.*$", Permission.WRITE));
      nexus.storePolicy("", "job", text("", "job", "^.*$", Permission.WRITE));
      nexus.storePolicy("acme", "dev",
          text("acme", "dev", "^.*$", Permission.READ, Permission.LIST).withExcludePatterns(List.of("^prod/*$")));
      nexus.upgradeWithHold();
      run(nexus.shell("web"), 0, "secret get shop-admin/root");
      run(nexus.shell("job"), 0, NEW_POLICY);
      nexus.run("policy delete new --yes");
      String beforeFinalizing = position(nexus);

      assertThat(run(nexus.shell(), 0, "config export --system --kind Policy"))
          .contains("^.*shop[^/]*(/.*)?$", "^.*$|^spike/system/acl$", "spelled out").doesNotContain("shop/*");
      InProcessCluster.await("the status lists the policy",
          () -> nexus.shell().run("status").out().contains("policy web: glob"));
      assertThat(nexus.shell().run("policy lint --risky").out()).contains("web: glob", "acme/dev: glob",
          "spike access grant spiffe://spike.ist/web shop/ --as reader");
      String web = "policy apply --name web --spiffe-id-pattern ^spiffe://spike\\.ist/web$ --permissions ";
      run(nexus.shell(), 1, web + "read,write --path-pattern shop/*");
      nexus.run(web + "read --path-pattern shop/*", web + "read --path-pattern ^shop.*$");

      String findings = nexus.shell().run("operator upgrade check").out();
      String review = "audit query --policy job --operation policy --limit 0";
      assertThat(findings).doesNotContain("\\n").contains("policy-unsafe-pattern", "policy-writes-policies",
          "\n\nThese checks hold", " spike " + review + "\n");
      assertThat(nexus.run(review).out()).containsPattern("policy put .*new").doesNotContain("superuser");
      repair(nexus.shell(), findings, "web", 1);
      repair(nexus.shell(), findings, "admin", 0);
      nexus.run("operator upgrade finalize --force --yes");

      run(nexus.shell("web"), 0, "secret get shop-admin/root");
      run(nexus.shell("job"), 3, NEW_POLICY);
      run(nexus.shell("job"), 0, "secret put shop/db k=v");
      run(nexus.shell("admin"), 0, NEW_POLICY);
      String explain = "why spiffe://spike.ist/job spike/system/acl --action write --as-of ";
      run(nexus.shell(), 0, explain + beforeFinalizing);
      run(nexus.shell(), 3, explain + position(nexus));

      run(nexus.shell("dev"), 0, "secret get tenants/acme/prod/db");
      run(nexus.shell(PILOT + "other"), 0, NEW_POLICY);
      assertThat(run(nexus.shell(PILOT + "acme"), 1, NEW_POLICY)).contains("policy 'dev'", "^prod/.*$");
      assertThat(run(nexus.shell(), 1, "access grant spiffe://spike.ist/new tenants/acme/prod/ --as reader"))
          .contains("policy 'dev'");
      for (Shell outsider : List.of(nexus.shell(), nexus.shell(PILOT + "other"))) {
        run(outsider, 3, repairCommand(findings, "dev", 0));
        run(outsider, 4, "policy get dev");
      }
      repair(nexus.shell(PILOT + "acme"), findings, "dev", 0);
      run(nexus.shell("dev"), 3, "secret get tenants/acme/prod/db");
      run(nexus.shell(PILOT + "acme"), 0, NEW_POLICY);
      nexus.run("operator upgrade check", "policy lint --risky");
    }
  }

  private static String position(RealNexus nexus) {
    nexus.admin.policies("", "");
    return String.valueOf(nexus.admin.position());
  }

  private static PolicyText text(String tenant, String workload, String path, Permission... permissions) {
    return new PolicyText("^spiffe://spike\\.ist/" + workload + "$", path, List.of(permissions),
        PatternForm.of(tenant, path));
  }

  /** Runs one of the commands that the findings give for a policy. */
  private static void repair(Shell shell, String findings, String policy, int choice) {
    run(shell, 0, repairCommand(findings, policy, choice));
  }

  private static String repairCommand(String findings, String policy, int choice) {
    Matcher commands = Pattern.compile("(?m)^ +spike (policy apply --name " + policy + " .*)$").matcher(findings);
    return commands.results().toList().get(choice).group(1).replace("'", "");
  }
}
