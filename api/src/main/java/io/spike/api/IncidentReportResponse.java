package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * The signed report of an incident.
 *
 * @param html a page in the format {@code spike-incident-report/1}; empty while the scan is running
 * @param closed whether the page shows the incident as closed
 * @param next while the scan is running, the {@code after} with which to repeat the request; otherwise empty
 * @param err null on success
 */
@Json
public record IncidentReportResponse(@OmitEmpty String html, @OmitEmpty boolean closed, @OmitEmpty String next,
    @Nullable ErrorCode err) {}
