package io.spike.store.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.UnknownFieldSet;
import io.spike.store.proto.SecretTerms;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A node must not erase metadata fields that a newer version has written. */
class MetadataFieldsTest {

  private static final UnknownFieldSet UNKNOWN = UnknownFieldSet.newBuilder()
      .addField(99, UnknownFieldSet.Field.newBuilder().addVarint(7).build()).build();
  private static final byte[] FROM_NEWER_VERSION = SecretTerms.newBuilder().setUnknownFields(UNKNOWN)
      .addLifetimes(SecretTerms.Lifetime.newBuilder().setSince(1).setLength(2).setUnknownFields(UNKNOWN))
      .addLabels(SecretTerms.Label.newBuilder().setName("a").setValue("1").setUnknownFields(UNKNOWN))
      .addEnds(SecretTerms.End.newBuilder().setVersion(1).setTime(3).setUnknownFields(UNKNOWN)).build().toByteArray();

  @Test
  void unknownFieldsSurviveDecodingAndEncoding() throws Exception {
    assertThat(MetadataFields.decode(FROM_NEWER_VERSION).encode()).isEqualTo(FROM_NEWER_VERSION);
  }

  @Test
  void unknownFieldsSurviveEveryUpdate() throws Exception {
    SecretTerms updated = SecretTerms.parseFrom(MetadataFields.decode(FROM_NEWER_VERSION).withMaxVersions(3)
        .withCasRequired(true).withLifetime(5, 6).withCustomMetadata(Map.of("a", "2", "b", "3"))
        .withExpiries(Map.of(1L, 9L)).withUpdateTime(10).encode());
    assertThat(updated.getLabels(0).getValue()).isEqualTo("2");
    assertThat(updated.getEnds(0).getTime()).isEqualTo(9);
    assertThat(new UnknownFieldSet[]{updated.getUnknownFields(), updated.getLifetimes(0).getUnknownFields(),
        updated.getLabels(0).getUnknownFields(), updated.getEnds(0).getUnknownFields()}).containsOnly(UNKNOWN);
  }
}
