package io.spike.sync;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Secret;
import io.spike.api.SecretAttributes;
import io.spike.api.SecretInfo;
import io.spike.api.SecretType;
import io.spike.api.kubernetes.KubernetesNames;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class KubernetesSecretFormatTest {

  private static final MetadataAllowlist ALL = MetadataAllowlist.parse("*");

  private static SecretInfo source(Map<String, String> labels, Map<String, String> annotations) {
    return new SecretInfo("path", 1, "1",
        new SecretAttributes(SecretType.KUBERNETES, "", labels, annotations, null, null),
        Instant.EPOCH, Instant.EPOCH, null);
  }

  private static Map<String, String> data(String base64Keys, String json) {
    return CopyFormat.toSecretData(source(Map.of(), Map.of("spike.ist/base64-keys", base64Keys)), json.getBytes(UTF_8));
  }

  @Test
  void copiesOnlyAllowlistedLabelsAndAnnotations() {
    Map<String, String> entries = Map.of("app", "a", "apple", "a", "app.kubernetes.io/name", "a", "owner", "helm");
    SecretInfo source = source(entries, entries);
    SecretRef target = new SecretRef("web", "db");
    Secret before = new CopyFormat("spike", "sync", ALL).buildCopy(target, source, "", Map.of(), null);
    assertThat(before.getMetadata().getLabels()).containsAllEntriesOf(entries);

    Secret after = new CopyFormat("spike", "sync", MetadataAllowlist.parse("app, app.kubernetes.io/*")).buildCopy(
        target, source, "",
        Map.of(), before);
    assertThat(after.getMetadata().getLabels()).containsKeys("app", "app.kubernetes.io/name")
        .doesNotContainKeys("apple", "owner");
    assertThat(after.getMetadata().getAnnotations()).containsKeys("app", "app.kubernetes.io/name")
        .doesNotContainKeys("apple", "owner");
  }

  @Test
  void helmReleaseSecretTypeIsRejected() {
    assertThatThrownBy(() -> CopyFormat.type(source(Map.of(), Map.of("spike.ist/secret-type", "helm.sh/release.v1"))))
        .hasMessageContaining("'helm.sh/release.v1' is not allowed");
  }

  @Test
  void errorQuotesOnlyShortAnnotationExcerpt() {
    String text = "a\nb".repeat(10_000);
    assertThatThrownBy(() -> data(text, "{}")).message().hasSizeLessThan(400).doesNotContain("\n");
    assertThatThrownBy(
        () -> CopyFormat.type(source(Map.of(), Map.of("spike.ist/secret-type", "helm.sh/release." + text))))
        .message().hasSizeLessThan(400).doesNotContain("\n");
  }

  @Test
  void acceptsWrappedBase64() {
    assertThat(data("a, b", "{\"a\":\"AP\\n8=\\n\",\"b\":\"\",\"c\":\"ä\"}"))
        .isEqualTo(Map.of("a", "AP8=", "b", "", "c", "w6Q="));
  }

  @Test
  void rejectsInvalidBase64KeysWithoutQuotingValues() {
    assertThatThrownBy(() -> data("a", "{\"a\":\"hunter!\"}")).hasMessageContaining("is not base64")
        .hasMessageNotContaining("hunter").hasNoCause();
    assertThatThrownBy(() -> data("typo", "{\"a\":\"AP8=\"}")).hasMessageContaining("does not have: 'typo'");
  }

  @Test
  void overlongLeaseNamesAreShortenedToValidDistinctOwnerLabels() {
    Map<String, String> labels = new CopyFormat("spike", "a".repeat(100), ALL).ownerLabels();
    assertThat(labels.values()).allMatch(KubernetesNames::isLabelValue);
    assertThat(labels).isNotEqualTo(new CopyFormat("spike", "a".repeat(101), ALL).ownerLabels());
  }
}
