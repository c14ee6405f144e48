package io.spike.nexus.inspect;

/** The services that build reports from the log. */
public record Reports(ChangeReport changeReport, DenialExplainer denialExplainer, PolicySimulation simulation) {}
