package io.spike.api;

import java.util.List;
import java.util.Map;

/**
 * One bucket of import receipts.
 *
 * @param fingerprints by source, each as 16 hexadecimal digits
 */
@Json
public record ImportReceiptsResponse(Map<String, List<String>> fingerprints) {}
