package io.spike.api;

/**
 * {@code POST /v1/audit/consistency}, answered by a {@link ConsistencyProof}.
 *
 * @param size entries that the older signed head covers, from 1; 0 when absent
 * @param to entries that the head covers up to which it is to be proven; 0 when absent: the newest signed one
 */
@Json
public record ConsistencyRequest(@JsonField(min = 1) long size, @OmitEmpty long to) {

  /** Up to the newest signed head. */
  public ConsistencyRequest(long size) {
    this(size, 0);
  }
}
