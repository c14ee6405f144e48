package io.spike.api;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An audit record of a change, an access or a denial. Strings are empty if the log lacks them.
 *
 * @param position the position of its entry
 * @param ordinal its index among the entry's records, from 0
 * @param time when the request arrived
 * @param last when the last request arrived, if it aggregates several
 * @param count the number of identical requests that it stands for
 * @param tenant the tenant's name; empty for the system tenant
 * @param actor the caller's SPIFFE ID
 * @param operation such as {@code secret get}
 * @param path a secret's path as commands take it, the name of a policy or tenant, or the path that stands for the
 *     operation
 * @param version the secret version read or written; 0 for none
 * @param policy the role, or the policy and its version, that decided
 * @param outcome empty on success; otherwise {@code denied} or another stable code
 * @param node the responding node
 * @param request the request ID; a record that is its own entry stores it blinded, and shows it only in a query for
 *     that ID
 * @param address the caller's address
 * @param presenter SPIFFE ID of the client certificate, if it presented another identity's token; otherwise empty
 * @param login {@code ISSUER:SUBJECT} if the caller logged in through a trusted issuer; otherwise empty
 * @param recordKind what a metadata entry stores, such as {@code groups}, {@code secret IDs} or {@code token}, or
 *     {@code tenant move} for an import and its secret versions; otherwise empty
 * @param keptUntil until when the caller keeps an offline copy of the version; null for no copy
 */
@Json
public record AuditRecord(Position position, @OmitEmpty long ordinal, Instant time, Instant last, long count,
    String tenant, String actor, String operation, String path, long version, String policy, String outcome,
    String node, String request, String address, @OmitEmpty String presenter, @OmitEmpty String login,
    @OmitEmpty String recordKind, @OmitEmpty @Nullable Instant keptUntil) {}
