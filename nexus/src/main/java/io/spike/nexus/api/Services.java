package io.spike.nexus.api;

import io.spike.nexus.backup.BackupRequests;
import io.spike.nexus.cipher.CipherKeyImport;
import io.spike.nexus.cipher.TenantCipher;
import io.spike.nexus.cluster.ClusterReport;
import io.spike.nexus.cluster.Membership;
import io.spike.nexus.cluster.NodeState;
import io.spike.nexus.inspect.AuditTrail;
import io.spike.nexus.inspect.Entries;
import io.spike.nexus.inspect.Reports;
import io.spike.nexus.inspect.SecretUses;
import io.spike.nexus.inspect.Unused;
import io.spike.nexus.move.TenantExport;
import io.spike.nexus.move.TenantImport;
import io.spike.nexus.move.TenantRestore;
import io.spike.nexus.policy.Policies;
import io.spike.nexus.policy.PolicyChecks;
import io.spike.nexus.proof.LogProofs;
import io.spike.nexus.seal.KeyRotations;
import io.spike.nexus.seal.RecoveryShards;
import io.spike.nexus.seal.Sealing;
import io.spike.nexus.seal.TenantKeyHolding;
import io.spike.nexus.seal.Verification;
import io.spike.nexus.secret.SecretImport;
import io.spike.nexus.secret.SecretService;
import io.spike.nexus.tenant.OperatorGrants;
import io.spike.nexus.tenant.PartLimits;
import io.spike.nexus.tenant.RecordRetention;
import io.spike.nexus.tenant.TenantLifecycle;
import io.spike.nexus.token.JwtAuthenticator;
import io.spike.nexus.token.Tokens;
import io.spike.nexus.watch.Watches;

/** All that a node does for its callers: what faces are made of. */
public record Services(NodeState node, SecretService secrets, SecretImport secretImport, Tokens tokens,
    JwtAuthenticator jwtDoor, Policies policies,
    PolicyChecks policyChecks, TenantCipher cipher, CipherKeyImport cipherKeyImport, Entries entries, AuditTrail trail,
    SecretUses uses,
    Unused unused,
    LogProofs proofs, Watches watches, Reports reports,
    ClusterReport cluster, Membership membership, Sealing sealing, RecoveryShards recoveryShards,
    KeyRotations keyRotations,
    Verification verification, TenantLifecycle tenantLife, RecordRetention retention, BackupRequests backups,
    OperatorGrants grants, PartLimits partLimits,
    TenantRestore tenantRestore, TenantExport tenantExport, TenantImport tenantImport,
    TenantKeyHolding tenantKeys) {}
