package io.spike.api;

import java.util.List;
import java.util.Map;

/**
 * Changes one bucket of a tenant's import receipts. A tenant can have 1,000 sources, with names of up to 300 bytes.
 *
 * @param tenant empty for the system tenant
 * @param bucket 0 to 15: the first hexadecimal digit of its fingerprints
 * @param add fingerprints by source, each as 16 lowercase hexadecimal digits
 * @param remove likewise; applied after {@code add}
 */
@Json
public record ChangeImportReceiptsRequest(@OmitEmpty String tenant, int bucket,
    @OmitEmpty Map<String, List<String>> add, @OmitEmpty Map<String, List<String>> remove) {}
