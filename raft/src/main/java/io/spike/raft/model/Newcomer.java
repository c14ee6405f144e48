package io.spike.raft.model;

/**
 * A node that runs and is no member yet.
 *
 * @param member its name, and where its peers reach it, as it says
 * @param admitted whether an operator has let it join: it becomes a member as soon as that endangers nothing
 * @param report what it says of itself, or that it does not answer there
 */
public record Newcomer(Member member, boolean admitted, PeerReport report) {}
