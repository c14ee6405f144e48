package io.spike.api;

/**
 * How far a long scan is, among the secrets that the caller may see. The counts are only for display.
 *
 * @param unit {@code versions} while a node reads the stored values, and {@code secrets} while it checks their uses
 * @param scanned how many are done
 * @param total how many there are
 */
@Json
public record ScanProgress(String unit, long scanned, long total) {}
