package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Limits;
import io.spike.api.PutPolicyRequest;
import io.spike.api.ReadJsonResponse;
import io.spike.api.SecretAttributes;
import io.spike.api.SecretType;
import io.spike.api.WriteJsonRequest;
import io.spike.api.WriteTypedRequest;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.client.SpikeClient;
import io.spike.testkit.BoundarySizes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A tenant arrives complete wherever the limits of a chunk fall. */
@ExtendWith(RealNexus.Shared.class)
@Tag("slow")
class TenantExportSizesIT {

  private static final int CHUNK_BYTES = 384 * 1024;
  private static final int CHUNK_VERSIONS = 100;
  private static final int CHUNK_QUOTAS = 500;
  private static final AtomicInteger TENANTS = new AtomicInteger();

  private static RealNexus destination;
  private final RealNexus source;
  private final String tenant = "sized-" + (100 + TENANTS.incrementAndGet());
  private final String folder = "tenants/" + tenant + "/";
  private final List<Written> written = new ArrayList<>();
  @TempDir
  Path directory;

  private record Written(String path, long version, String json, SecretAttributes attributes) {}

  TenantExportSizesIT(RealNexus source) {
    this.source = source;
  }

  @BeforeAll
  static void start(@TempDir Path data) throws Exception {
    destination = new RealNexus(data);
  }

  @AfterAll
  static void stop() {
    destination.close();
  }

  /** The first secret, or the path of the second, ends at the limit. */
  static int[] firstSecretBytes() {
    return BoundarySizes.around(CHUNK_BYTES, CHUNK_BYTES - "tenants/sized-100/b".length());
  }

  @ParameterizedTest
  @MethodSource("firstSecretBytes")
  void bytesAroundLimit(int bytes) {
    write("a", bytes - (folder + "a").length(), 0);
    write("b", 20, 0);
    write("b", 21, 0);
    assertArrives();
  }

  static int[] bytesBeforeMetadata() {
    return BoundarySizes.around(CHUNK_BYTES - 1000);
  }

  @ParameterizedTest
  @MethodSource("bytesBeforeMetadata")
  void largestSecretFollowsAlmostFullChunk(int bytes) {
    write("a", bytes, 0);
    write("b", Limits.MAX_VALUE_BYTES, 32_000);
    assertArrives();
  }

  static int[] versionCounts() {
    return BoundarySizes.around(CHUNK_VERSIONS);
  }

  @ParameterizedTest
  @MethodSource("versionCounts")
  void versionsAroundLimit(int versions) {
    for (int i = 0; i < versions; i++) {
      write("s" + (100 + i / 7), 20 + i, 0);
    }
    assertArrives();
  }

  /** Each policy is a little over 100 bytes, so the limit falls before, among or after them. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 150, 300, 1000})
  void policiesAroundLimit(int freeBytes) {
    write("a", CHUNK_BYTES - freeBytes - (folder + "a").length(), 0);
    try (SpikeClient from = source.client("spike/pilot/scope/tenants/" + tenant);
        SpikeClient to = destination.client("spike/pilot/scope/tenants/" + tenant)) {
      for (String name : List.of("b", "C", "a")) {
        from.putPolicy(new PutPolicyRequest(name.repeat(50), "^spiffe://spike\\.ist/tenants/" + tenant + "/app$",
            "^" + folder + "a$", List.of("read"),
            OptionalLong.empty()));
      }
      assertArrives();
      assertThat(to.policies("", "")).hasSize(3);
    }
  }

  static int[] quotaCounts() {
    return BoundarySizes.around(CHUNK_QUOTAS);
  }

  /** The last case is more than a request can hold. */
  @ParameterizedTest
  @MethodSource("quotaCounts")
  @ValueSource(ints = 4000)
  @Tag("nightly")
  void folderQuotasAroundLimit(int count) {
    write("a", 20, 0);
    RealNexus.forEachConcurrently(0, count,
        i -> source.admin.tenants().limitPart(tenant, "f".repeat(450) + i, Map.of("secrets", 5L)));
    assertArrives();
    assertThat(destination.admin.tenants().parts(tenant)).hasSize(count);
  }

  private void write(String name, int jsonBytes, int annotationBytes) {
    String json = "{\"k\":\"" + "v".repeat(Math.max(0, jsonBytes - 8)) + "\"}";
    String path = folder + name;
    long version = source.admin.writeJson(new WriteJsonRequest(path, json.getBytes(UTF_8), false, OptionalLong.empty()))
        .version();
    SecretAttributes attributes = SecretAttributes.NONE;
    if (annotationBytes > 0) {
      attributes = new SecretAttributes(SecretType.RAW, "", Map.of(), Map.of("a", "x".repeat(annotationBytes)), null,
          null);
      source.admin.call(SecretEndpoints.WRITE_TYPED, new WriteTypedRequest(path, attributes, null, "", null, null));
    }
    written.add(new Written(path, version, json, attributes));
  }

  private void assertArrives() {
    Path file = directory.resolve("export");
    source.run("tenant export " + tenant + " --for " + destination.admin.tenants().importKey() + " --output " + file);
    destination.run("tenant import " + file);
    for (Written each : written) {
      try (ReadJsonResponse read = destination.admin.readJson(each.path, each.version)) {
        assertThat(Arrays.mismatch(read.data(), each.json.getBytes(UTF_8))).as("%s %d", each.path, each.version)
            .isEqualTo(-1);
      }
      assertThat(destination.admin.readMetadata(each.path).secret().attributes()).isEqualTo(each.attributes);
    }
  }
}
