package io.spike.api;

/**
 * A node in a {@link MembersAnswer}.
 *
 * @param name such as {@code nexus-4}
 * @param state {@link #VOTER}, {@link #JOINING} or {@link #ASKING}
 * @param leads whether it leads
 * @param address its https URL; empty while that is not known
 * @param raftAddress where the others reach it, {@code host:port}
 * @param zone where it stands; empty where it does not say so
 * @param reason what is wrong with it, or what it waits for, one sentence; empty when all is well
 */
@Json
public record MemberDetails(String name, @JsonField(oneOf = {
    "voter", "joining", "asking"}) String state, boolean leads,
    String address, String raftAddress, @OmitEmpty String zone, String reason) {

  /** It has a vote. */
  public static final String VOTER = "voter";
  /** An operator has let it join; it learns what the others hold, and gets a vote then. */
  public static final String JOINING = "joining";
  /** It runs, and asks to join. */
  public static final String ASKING = "asking";
}
