package io.spike.api;

/**
 * A node in a {@link MembersAnswer}.
 *
 * @param name such as {@code nexus-4}
 * @param state {@link #VOTER}, {@link #JOINING} or {@link #ASKING}
 * @param leads whether it is the leader
 * @param address its HTTPS URL; empty while unknown
 * @param raftAddress its Raft address, {@code host:port}
 * @param zone its zone; empty if not reported
 * @param reason its problem, or what it is waiting for; empty if healthy
 */
@Json
public record MemberDetails(String name, @JsonField(oneOf = {
    "voter", "joining", "asking"}) String state, boolean leads,
    String address, String raftAddress, @OmitEmpty String zone, String reason) {

  /** A voting member. */
  public static final String VOTER = "voter";
  /** Admitted by an operator; becomes a voter once it has caught up. */
  public static final String JOINING = "joining";
  /** Running and waiting to be admitted. */
  public static final String ASKING = "asking";
}
