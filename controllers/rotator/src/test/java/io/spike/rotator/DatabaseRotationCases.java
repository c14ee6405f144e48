package io.spike.rotator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.DerivedKey;
import io.spike.api.Rotation;
import io.spike.api.RotationRule;
import io.spike.api.SetRotationRequest;
import io.spike.rotator.Rotator.Step;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What holds for every kind of database. */
abstract class DatabaseRotationCases extends DatabaseFixture {

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void crashAtAnyStepLosesNoCredential(int users) throws Exception {
    String path = users == 1 ? create("single", "single") : create("pair", "pair_a", "pair_b");
    for (Step step : Step.values()) {
      if (step == Step.REVOKED && users == 1) {
        continue;
      }
      Values before = spike.read(path);
      long version = spike.admin.readMetadata(path).currentVersion();
      Rotation requested = spike.admin.rotations().rotate(path, true);

      Awaitility.await().pollDelay(Duration.ZERO).untilAsserted(() -> assertThatThrownBy(
          () -> spike.crashingAfter(step).rotate(requested)).isInstanceOf(RotatorFixture.Crash.class));
      if (users == 2) {
        assertThat(database.accepts(spike.read(path))).as("after %s", step).isTrue();
      }
      spike.resume(path);

      assertThat(spike.status(path).version()).as("after %s", step).isEqualTo(version + 1);
      assertThat(database.accepts(spike.read(path))).as("after %s", step).isTrue();
      assertThat(database.accepts(before)).as("after %s", step).isFalse();
      assertThat(database.log()).doesNotContain(spike.read(path).get("password"));
    }
  }

  @Test
  void userNamesStayData() throws Exception {
    database.createUser("victim", "victim-password");
    String path = create("hostile", "a\" password 'x'; -- \\", "victim'#\\' \"");

    for (int round = 0; round < 2; round++) {
      assertThat(spike.rotate(path, true).error()).isEmpty();
      assertThat(database.accepts(spike.read(path))).isTrue();
    }
    assertThat(database.accepts(new Values(Map.of("username", "victim", "password", "victim-password")))).isTrue();
    // The search for copies reports this secret as a gap, which would make other tests' rotation debt incomplete.
    spike.admin.rotations().set(new SetRotationRequest(path, null, true));
    spike.admin.destroy(path, spike.admin.details(path).versions().stream().map(each -> each.number()).toList());
  }

  @Test
  void secondControllerIsExcluded() throws Exception {
    String path = create("locked", "locked");
    Rotation requested = spike.admin.rotations().rotate(path, false);

    spike.rotator(_ -> assertThatThrownBy(() -> spike.rotator(_ -> {}).rotate(spike.status(path)))
        .isInstanceOf(RotationException.BusyException.class)).rotate(requested);

    assertThat(spike.status(path).version()).isEqualTo(2);
  }

  @Test
  void checkFindsOriginalUserInEarlierVersion() throws Exception {
    String path = create("adopted", "adopted_a", "adopted_b");
    database.createUser("legacy", "legacy-password");
    spike.put("tenants/adopted/env", Map.of("URL", "db://legacy:legacy-password@db/shop"));
    Instant beforeRule = Instant.now();
    spike.admin.rotations().set(
        new SetRotationRequest(path, new RotationRule("adopted", List.of("password"), "username", 32, 0, 3600, null,
            List.of(new DerivedKey("env", "URL", "db://{{username|url}}:{{password|url}}@db/shop"))), false));
    spike.rotate(path, true);

    assertThat(spike.cli("incident", "open", "tenants/adopted/env", "--until", beforeRule.toString(), "--dry-run", "-f",
        "json").out()).contains("spike rotator check", "original database user");
    String output = check("adopted");

    assertThat(output).contains("PROBLEM: legacy can still log in").doesNotContain("legacy-password");
    database.execute(output.replaceFirst("(?s).*legacy can still log in[^\n]*run: ([^\n]*).*", "$1"));
    assertThatThrownBy(() -> database.database.connect(database.url, "legacy", "legacy-password"))
        .isInstanceOf(SQLException.class);
    assertThat(check("adopted")).doesNotContain("legacy");
  }
}
