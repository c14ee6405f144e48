package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.identity.Roles;
import io.spike.identity.SpiffeId;
import io.spike.nexus.RawHttps.Response;
import io.spike.nexus.access.Access;
import io.spike.nexus.access.Authorizer;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.Permissions;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.ReadMode;
import io.spike.nexus.log.LogReader;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** As-of reads and weaker consistency levels, over HTTP. */
@ExtendWith(SharedCluster.class)
@Tag("slow")
class ReadModesIT {

  private static final String SECRETS = "/v1/store/secrets";
  private static final String GET = SECRETS + "?action=get";
  private static final String LIST = SECRETS + "?action=list";
  private static final String METADATA = SECRETS + "/metadata?action=get";
  private static final Pattern CREATED = Pattern.compile("\"1\":\\{\"createdTime\":\"([^\"]+)\"");

  private RawHttps follower;
  private RawHttps leader;

  @BeforeEach
  void clients(TestCluster cluster) {
    follower = cluster.client(cluster.follower(), TestCluster.SUPERUSER);
    leader = cluster.client(cluster.leader(), TestCluster.SUPERUSER);
  }

  private String put(String path, String value) throws Exception {
    return position(leader.post(SECRETS, "{\"path\":\"" + path + "\",\"values\":{\"v\":\"" + value + "\"}}"));
  }

  private static String position(Response response) {
    assertThat(response.status()).isEqualTo(200);
    return response.header("X-Spike-Position");
  }

  private Response asOf(String moment, String route, String body) throws Exception {
    return follower.post(route, body, "X-Spike-As-Of: " + moment);
  }

  private static void assertData(Response response, String position, String value) {
    assertThat(response.body()).isEqualTo("{\"data\":{\"v\":\"" + value + "\"}}");
    assertThat(position(response)).isEqualTo(position);
  }

  @Test
  void readAtPastLogPositionReturnsStateOfThatTime() throws Exception {
    String path = "{\"path\":\"tenants/time/a\"}";
    String before = put("past/other", "x");
    String one = put("tenants/time/a", "one");
    String two = put("tenants/time/a", "two");
    String deleted = position(leader.post(SECRETS + "?action=delete", path));

    assertData(asOf(one, GET, path), one, "one");
    assertData(asOf(two, GET, path), two, "two");
    assertThat(asOf(deleted, GET, path).status()).isEqualTo(404);
    assertThat(asOf(one, GET, "{\"path\":\"tenants/time/a\",\"version\":2}").status()).isEqualTo(404);
    assertThat(asOf(before, GET, path).header("X-Spike-Message")).isEqualTo("there is no such tenant");
    assertThat(asOf(one, LIST, "{}").body()).contains("tenants/time/a");
    assertThat(asOf(before, LIST, "{}").body()).contains("past/other").doesNotContain("tenants/time/a");
    assertThat(asOf(two, METADATA, path).body()).contains("\"currentVersion\":2").contains("\"deletedTime\":null}}");
    assertThat(asOf(deleted, METADATA, path).status()).isEqualTo(404);
  }

  @Test
  void plaintextOfDiscardedReadAttemptIsZeroed(TestCluster cluster) throws Exception {
    NexusNode node = cluster.node(cluster.leader());
    LogReader reader = new LogReader(node.store(), node.raft()::confirmRead, InstantSource.system());
    Authorizer authorizer = new Authorizer(Roles.from(Map.of()), node.store().policies()::findAllowingPolicy,
        node.store().tenants()::number);
    Permissions permissions = new Permissions(authorizer,
        new Access(authorizer.principal(SpiffeId.parse(TestCluster.SUPERUSER)), Operation.SECRET_GET, "any"),
        "127.0.0.1");
    List<byte[]> read = new ArrayList<>();
    Call call = new Call(permissions, "in-vain", ReadMode.DEFAULT, Instant.now().plusSeconds(60));

    Optional<byte[]> found = reader.read(call, _ -> {
      read.add("a secret".getBytes(UTF_8));
      if (read.size() == 1) {
        position(leader.post("/v1/acl/policy", "{\"name\":\"meanwhile\",\"spiffeidPattern\":\"^spiffe://a/b$\","
            + "\"pathPattern\":\"^c$\",\"permissions\":[\"read\"]}"));
      }
      return Optional.of(read.getLast());
    }).value();

    assertThat(read).hasSize(2);
    assertThat(read.getFirst()).containsOnly(0);
    assertThat(found.orElseThrow()).asString(UTF_8).isEqualTo("a secret");
  }

  @Test
  void readAtTimestampSeesOnlyWritesUpToThatTime() throws Exception {
    String path = "{\"path\":\"at/an/instant\"}";
    String one = put("at/an/instant", "one");
    String two = put("at/an/instant", "two");
    Matcher created = CREATED.matcher(follower.post(METADATA, path).body());
    assertThat(created.find()).isTrue();
    Instant written = Instant.parse(created.group(1));

    assertData(asOf(written.toString(), GET, path), one, "one");
    assertThat(asOf(written.minusNanos(1).toString(), GET, path).status()).isEqualTo(404);
    Response now = asOf(Instant.now().plusSeconds(1).toString(), GET, path);
    assertThat(now.body()).isEqualTo("{\"data\":{\"v\":\"two\"}}");
    assertThat(two).isNotEqualTo(one);
  }

  @Test
  void pointInTimeReadReturnsPrunedVersionButNotDestroyedOne() throws Exception {
    String one = put("erased", "v1");
    String two = put("erased", "v2");
    for (int i = 3; i <= 12; i++) {
      put("erased", "v" + i);
    }
    String path = "{\"path\":\"erased\"}";
    assertThat(follower.post(GET, "{\"path\":\"erased\",\"version\":1}").status()).as("pruned").isEqualTo(404);
    assertData(asOf(one, GET, path), one, "v1");

    String three = "{\"path\":\"erased\",\"version\":3}";
    String before = position(follower.post(GET, three));
    String destroyed = position(leader.post(SECRETS + "?action=destroy", "{\"path\":\"erased\",\"versions\":[3]}"));
    Response gone = asOf(before, GET, three);
    assertThat(gone.status()).isEqualTo(410);
    assertThat(gone.body()).isEqualTo("{\"data\":null,\"err\":\"value_erased\"}");
    assertThat(gone.header("X-Spike-Message"))
        .isEqualTo("version 3 existed at that time, but its value has since been erased");
    assertThat(asOf(destroyed, GET, three).status()).isEqualTo(404);
    assertData(asOf(two, GET, path), two, "v2");

    assertThat(leader.post(SECRETS + "?action=destroy", "{\"path\":\"erased\",\"versions\":[2]}").status())
        .isEqualTo(200);
    assertThat(asOf(two, GET, path).status()).as("pruned, then destroyed").isEqualTo(410);
    assertData(asOf(one, GET, path), one, "v1");
  }

  @Test
  void pointInTimeReadOutsideLogRangeOrEpochIsRejected() throws Exception {
    String newest = put("outside", "x");
    Response future = asOf("1.99999999", LIST, "{}");
    assertThat(future.status()).isEqualTo(400);
    assertThat(future.header("X-Spike-Message")).startsWith("position 1.99999999 is after the latest position, 1.");
    assertThat(asOf("2200-01-01T00:00:00Z", LIST, "{}").header("X-Spike-Message"))
        .isEqualTo("time 2200-01-01T00:00:00Z is in the future");
    assertThat(asOf("1970-01-01T00:00:00Z", LIST, "{}").header("X-Spike-Message"))
        .isEqualTo("time 1970-01-01T00:00:00Z is before the first entry");
    assertThat(asOf("1.0", LIST, "{}").header("X-Spike-Message")).isEqualTo("position 1.0 is before the first entry");
    for (String other : new String[]{"0.1", "2.1"}) {
      Response lost = asOf(other, LIST, "{}");
      assertThat(lost.status()).isEqualTo(410);
      assertThat(lost.body()).isEqualTo("{\"keys\":null,\"err\":\"position_lost\"}");
    }
    Response lagging = follower.post(LIST, "{}", "X-Spike-As-Of: 1.99999999", "X-Spike-Consistency: local");
    assertThat(lagging.status()).isEqualTo(503);
    assertThat(lagging.header("X-Spike-Reason")).isEqualTo("lagging");
    assertThat(newest).startsWith("1.");
  }

  @Test
  void followerReadWithMinimumPositionSeesThatWrite() throws Exception {
    for (int i = 0; i < 15; i++) {
      String written = put("at/least", "v" + i);
      Response response = follower.post(GET, "{\"path\":\"at/least\"}", "X-Spike-Consistency: at-least=" + written);
      assertThat(response.body()).isEqualTo("{\"data\":{\"v\":\"v" + i + "\"}}");
    }
    assertThat(follower.post(LIST, "{}", "X-Spike-Consistency: at-least=0.1").status()).isEqualTo(410);
    assertThat(follower.post(LIST, "{}", "X-Spike-Consistency: at-least=2.1").header("X-Spike-Reason"))
        .isEqualTo("lagging");
  }

  @Test
  void readWithUnreachedMinimumPositionReturns503() throws Exception {
    String beyond = put("never/comes", "x").replace("1.", "1.9000000");
    Response response = follower.post(LIST, "{}", "X-Spike-Consistency: at-least=" + beyond);
    assertThat(response.status()).isEqualTo(503);
    assertThat(response.header("X-Spike-Reason")).isEqualTo("lagging");
    assertThat(response.header("X-Spike-Message")).startsWith("this node is at position 1.")
        .endsWith(" and has not reached position " + beyond);
  }
}
