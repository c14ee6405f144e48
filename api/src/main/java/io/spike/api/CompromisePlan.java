package io.spike.api;

import java.util.List;

/**
 * What a recovery from a compromise would replace, and who would get the new root key.
 *
 * @param id changes with the root epoch, the members and the holders
 * @param certificateProblems why old certificates may still work; the recovery starts only without any
 * @param nodes the names of the members
 * @param keepers the addresses of the Keepers
 * @param authorities describes each CA that a server trusts
 * @param holders describes each registered holder of a recovery shard
 * @param holderThreshold how many holders can reconstruct the root key
 * @param needsExport whether the recovery will wait for an export, because too few holders are confirmed and approved
 * @param tenants the number of tenants, including the system tenant
 */
@Json
public record CompromisePlan(String id, List<String> certificateProblems, List<String> nodes, List<String> keepers,
    List<String> authorities, List<String> holders, long holderThreshold, boolean needsExport, long tenants) {}
