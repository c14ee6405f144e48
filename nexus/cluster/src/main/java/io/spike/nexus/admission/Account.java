package io.spike.nexus.admission;

/**
 * The writes that share an allowance. Administrators and revocations have their own, so that the callers who are to
 * lose access cannot use them up.
 *
 * @param tenant the tenant that causes them, even if they are stored in the system tenant
 * @param identity for a caller outside all tenants, its SPIFFE ID; otherwise empty
 */
record Account(int tenant, String identity, boolean isAdministrator, Purpose purpose) {}
