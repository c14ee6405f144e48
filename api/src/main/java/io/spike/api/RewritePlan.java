package io.spike.api;

import java.util.List;

/**
 * How to replace a credential.
 *
 * @param edits one for each place that has the old value
 * @param former the places that no longer have it
 * @param rules if the rule to follow is in doubt, the candidates
 * @param source the key whose rotated value is the new one; empty for a given value
 * @param rejection why the new value cannot be used; empty if it can
 * @param conflict whether that is because the places already have another new value
 * @param writes for the reviewed places that have neither an obstacle nor a doubt
 */
@Json
public record RewritePlan(List<Edit> edits, @OmitEmpty List<CredentialPlace> former, @OmitEmpty List<Edit> rules,
    @OmitEmpty String source, @OmitEmpty String rejection, @OmitEmpty boolean conflict, @OmitEmpty List<Write> writes) {

  public RewritePlan {
    edits = List.copyOf(edits);
    former = List.copyOf(former);
    rules = List.copyOf(rules);
    writes = List.copyOf(writes);
  }

  /**
   * What happens to one place.
   *
   * @param label names it in {@code places}
   * @param planned where it is, and who wrote and may read it
   * @param syntax what is changed, such as {@code dotenv, url password}
   * @param obstacle why it cannot be written; empty if it can
   * @param doubt why it is written only if {@code places} names it; empty if that is not necessary
   */
  @Json
  public record Edit(String label, PlannedPlace planned, @OmitEmpty String syntax, @OmitEmpty String obstacle,
      @OmitEmpty String doubt) {

    public boolean isWritable() {
      return obstacle.isEmpty() && doubt.isEmpty();
    }
  }

  /**
   * A new version for the caller to write.
   *
   * @param path the secret
   * @param cas the version that it replaces
   * @param data all its values, as JSON text
   */
  @Json
  public record Write(String path, long cas, String data) {

    @Override
    public String toString() {
      return "Write[redacted]";
    }
  }
}
