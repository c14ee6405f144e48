package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Change;
import io.spike.api.Limits;
import io.spike.api.ListNamesAnswer;
import io.spike.api.ListNamesRequest;
import io.spike.api.Position;
import io.spike.api.PutPolicyRequest;
import io.spike.api.Rotation;
import io.spike.api.RotationRule;
import io.spike.api.SecretAttributes;
import io.spike.api.SecretType;
import io.spike.api.SecretUse;
import io.spike.api.SecretUsesRequest;
import io.spike.api.SetRotationRequest;
import io.spike.api.UnusedAnswer;
import io.spike.api.WriteJsonRequest;
import io.spike.api.WriteTypedRequest;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.client.SpikeClient;
import io.spike.client.Watch;
import io.spike.testkit.BoundarySizes;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every paged result has each item exactly once, at sizes around the limits of a page. */
@Tag("slow")
class PagedResultsIT {

  private static final String FOLDER = "tenants/paged/";
  private static final String WRITER = "spiffe://spike.ist/writer";

  private final Random random = BoundarySizes.random();
  private final Path data;
  private final RealNexus nexus;
  private final SpikeClient admin;
  private final Position start;
  private List<String> paths = List.of();

  PagedResultsIT(@TempDir Path data) throws Exception {
    this.data = data;
    nexus = new RealNexus(data);
    admin = nexus.admin;
    nexus.run("tenant create paged");
    allowWriter();
    start = Objects.requireNonNull(admin.position());
  }

  @AfterEach
  void stop() {
    nexus.close();
  }

  @Test
  void accessListFindsReadOfLastSecret() {
    growTo(5_003);
    String last = paths.stream().max(String::compareTo).orElseThrow();
    nexus.expose("leaver", last);
    assertThat(nexus.run("access list spiffe://spike.ist/leaver -f json").out()).contains(last);
  }

  /** A tenant restore and a watch take 500 changes at a time, and the others 1,000. */
  @Test
  void secretsAroundPageLimits() {
    for (int size : BoundarySizes.around(500, Limits.MAX_NAMES)) {
      int from = paths.size();
      growTo(size);
      RealNexus.forEachConcurrently(from, size, i -> admin.rotations()
          .set(new SetRotationRequest(path(i), new RotationRule("", List.of("k"), "user", 32, 0, 0), false)));
      assertComplete("rotation rules", admin.rotations().list(FOLDER).rotations().stream().map(Rotation::path));
      assertAllComplete();
    }
  }

  /** A scan reads 1 MiB of values at a time, and has several such batches in progress. */
  @Test
  void copiesInSeveralBatchesOfValues() {
    paths = IntStream.range(0, 17).mapToObj(PagedResultsIT::path).toList();
    for (String path : paths) {
      String text = path.equals(path(0)) ? "" : "x".repeat(400_000) + " ";
      byte[] json = ("{\"k\":\"" + text + "k3Jx9QmZ2pLw\"}").getBytes(UTF_8);
      admin.writeJson(new WriteJsonRequest(path, json, false, OptionalLong.empty()));
    }
    nexus.expose("leaver", path(0));

    assertComplete("copies", admin.audit().rotationDebt().stream().map(SecretUse::path));
  }

  /** Reports scan 5,000 secrets for a page, and other requests 20,000 names, entries or records. */
  @Test
  @Tag("nightly")
  void secretsAroundScanLimits() {
    for (int size : BoundarySizes.around(5000, 20_000)) {
      growTo(size);
      assertAllComplete();
      assertThat(nexus.run("secret list " + FOLDER + " --type kubernetes").out()).doesNotContain(FOLDER);
    }
  }

  @Test
  @Tag("nightly")
  void debtOfSeveralPagesShowsProgressWithinTheCallersTenant() {
    growTo(5001);
    admin.put("tenants/other/db", null);
    Shell pilot = nexus.shell("spike/pilot/scope/tenants/paged");
    Shell.Result plain = pilot.run("audit rotation-debt -f json");
    pilot.terminal = true;
    Shell.Result shown = pilot.run("audit rotation-debt -f json");

    // A page also ends when its time is up.
    assertThat(shown.err()).containsPattern("scanning: [1-9][0-9]* of 5001 secrets");
    assertThat(shown.out()).isEqualTo(plain.out());
    assertThat(plain.err()).doesNotContain("scanning");
    assertComplete("debt without progress", admin.audit()
        .uses(new SecretUsesRequest("", "", null, null, ""), page -> assertThat(page.progress()).isNull()).stream()
        .map(SecretUse::path));
  }

  /** A simulation scans 50,000 records for a page, and counts and uses 100,000. */
  @Test
  @Tag("nightly")
  void recordsAroundScanLimits() {
    for (int size : BoundarySizes.around(50_000, 100_000)) {
      growTo(size);
      assertRecordsCounted();
    }
  }

  @Test
  void policyVersionsAndMetadataBytesAroundPageLimits() {
    int versions = 1;
    for (int size : BoundarySizes.around(Limits.MAX_POLICY_CHANGES, 2 * Limits.MAX_POLICY_CHANGES)) {
      for (; versions < size; versions++) {
        admin.putPolicy(new PutPolicyRequest("writer", "^spiffe://a/b$", "^" + versions + "$", List.of("read"),
            OptionalLong.empty()));
      }
      assertThat(nexus.run("policy history writer").out().lines().skip(1)).doesNotHaveDuplicates().hasSize(size);
    }
    // 33 of these exceed the 1 MiB of a search page.
    SecretAttributes large = new SecretAttributes(SecretType.RAW, "", Map.of(), Map.of("a", "x".repeat(32_000)), null,
        null);
    for (int size : BoundarySizes.around(33, 66)) {
      RealNexus.forEachConcurrently(paths.size(), size,
          i -> admin.call(SecretEndpoints.WRITE_TYPED,
              new WriteTypedRequest(path(i), large, "{}".getBytes(UTF_8), "", null, null)));
      paths = IntStream.range(0, size).mapToObj(PagedResultsIT::path).toList();
      assertPrinted("secret list --type raw " + FOLDER);
    }
  }

  /** The history is paged by bytes, and by 20,000 entries of any tenant. */
  @Test
  @Tag("nightly")
  void tenantHistoryAroundPageLimits() throws Exception {
    try (RealNexus destination = new RealNexus(data.resolve("destination"))) {
      for (int size : BoundarySizes.around(500)) {
        growTo(size);
        assertHistoryComplete(destination);
      }
      for (int others : BoundarySizes.around(20_000)) {
        RealNexus.forEachConcurrently(0,
            (int) (start.sequence() + paths.size() + others - Objects.requireNonNull(admin.position()).sequence()),
            i -> admin.put("other/" + i, null));
        growTo(paths.size() + 1);
        assertHistoryComplete(destination);
      }
    }
  }

  private void assertHistoryComplete(RealNexus destination) {
    Path file = data.resolve("export-" + paths.size());
    nexus.run("tenant export paged --for " + destination.admin.tenants().importKey() + " --output " + file);
    destination.run("tenant import " + file + " --history " + file + ".history");
    assertPrinted("audit verify " + file + ".history --log-key " + admin.logKey());
  }

  private static String path(int index) {
    return FOLDER + (1_000_000 + index);
  }

  private void allowWriter() {
    admin.putPolicy(new PutPolicyRequest("writer", "^spiffe://spike\\.ist/writer$", "^" + FOLDER + ".*$",
        List.of("write"), OptionalLong.empty()));
  }

  /** The writer may not read, so each secret is also unused and in the rotation debt. */
  private void growTo(int size) {
    try (SpikeClient writer = nexus.client("writer")) {
      RealNexus.forEachConcurrently(paths.size(), size,
          i -> writer.writeJson(
              new WriteJsonRequest(path(i), ("{\"k\":\"" + i + "\"}").getBytes(UTF_8), false, OptionalLong.empty())));
    }
    paths = IntStream.range(0, size).mapToObj(PagedResultsIT::path).toList();
  }

  private void assertAllComplete() {
    List.of("secret list " + FOLDER, "secret list --type raw " + FOLDER, "audit query --limit 0 --actor " + WRITER,
        "secret search paged --folder " + FOLDER, "audit diff --from " + start,
        "audit query --kind SecretWritten --from " + start, "tenant restore paged --dry-run --as-of " + start,
        "audit rotation-debt")
        .forEach(this::assertPrinted);
    assertComplete("unused", admin.audit().unused(Instant.now()).secrets().stream().map(UnusedAnswer.Unused::name));
    try (Watch watch = admin.changes().watch(FOLDER, start)) {
      assertComplete("watch", watch.stream().map(Change::path).filter(path -> !path.isEmpty()).limit(paths.size()));
    }
    List<ListNamesAnswer.Name> names = new ArrayList<>();
    String after = "";
    do {
      ListNamesAnswer page = admin
          .names(new ListNamesRequest(FOLDER, false, "", false, after, 1 + random.nextInt(Limits.MAX_NAMES), false));
      names.addAll(page.names());
      after = page.next();
    } while (!after.isEmpty());
    assertComplete("names in pages of random size", names.stream().map(ListNamesAnswer.Name::path));
    assertRecordsCounted();
  }

  private void assertRecordsCounted() {
    assertThat(nexus.run("audit query --count --actor " + WRITER).out()).isEqualTo(paths.size() + "\n");
    assertPrinted("incident open --dry-run --all-keys " + WRITER);
    assertPrinted("policy simulate --without writer --format json");
  }

  private void assertPrinted(String command) {
    Shell.Result result = nexus.shell().run(command);
    assertComplete(command + ": " + result.err(),
        Pattern.compile("(?<![\\w.-])1\\d{6}\\b").matcher(result.out()).results().map(name -> FOLDER + name.group()));
  }

  private void assertComplete(String result, Stream<String> found) {
    assertThat(Arrays.mismatch(found.sorted().toArray(), paths.toArray()))
        .as("first difference among %d in %s", paths.size(), result).isEqualTo(-1);
  }
}
