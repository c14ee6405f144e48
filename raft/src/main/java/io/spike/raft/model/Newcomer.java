package io.spike.raft.model;

/**
 * A running node that has asked to join the Raft group and is not a member yet.
 *
 * @param member its name and the address that it advertises
 * @param admitted whether an operator has admitted it; it becomes a member as soon as that is safe
 * @param report the status that it reported, or that it does not respond at that address
 */
public record Newcomer(Member member, boolean admitted, PeerReport report) {}
