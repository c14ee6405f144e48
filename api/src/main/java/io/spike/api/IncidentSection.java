package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rows of an incident's to-do list that need one kind of work.
 *
 * @param name {@code access}, {@code credentials}, {@code settings} or {@code review}; later versions may add others
 * @param title for people
 * @param rows the IDs of its credentials and items
 * @param counts those rows by state
 */
@Json
public record IncidentSection(String name, String title, List<String> rows, @Nullable IncidentCounts counts) {}
