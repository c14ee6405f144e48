package io.spike.nexus.inspect;

/** The services that build reports from the log. */
public record Reports(Differences differences, Reasons reasons, Simulation simulation) {}
