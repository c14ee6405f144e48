package io.spike.nexus.inspect;

import io.spike.nexus.inspect.access.DenialExplainer;
import io.spike.nexus.inspect.access.PolicySimulation;
import io.spike.nexus.inspect.query.ChangeReport;

/** The services that build reports from the log. */
public record Reports(ChangeReport changeReport, DenialExplainer denialExplainer, PolicySimulation simulation) {}
