package io.spike.nexus.call;

import io.spike.nexus.access.Permissions;
import java.util.ArrayList;
import java.util.List;

/**
 * What a service reports about a request for its access record, the audit record of an allowed request. Not
 * thread-safe.
 */
public final class AuditDetails {

  private boolean namesDecrypted;
  private boolean recordedByEntry;
  private long version;
  private String subject = "";
  private String rule = "";
  private String tenant = "";
  private List<KeptSecret> keptSecrets = List.of();
  private long keptUntil;
  private final List<KeptSecret> reads = new ArrayList<>();

  /** One secret of an offline copy or a plan, with the role or policy that allows reading it. */
  public record KeptSecret(Permissions read, String rule, long version) {}

  /**
   * Records the call as a read of each of these secrets.
   *
   * @param until when the copy ends, in nanoseconds since 1970
   */
  public void setOfflineCopy(List<KeptSecret> secrets, long until) {
    keptSecrets = List.copyOf(secrets);
    keptUntil = until;
  }

  /** Records a read of this secret, besides the call itself. */
  public void addRead(KeptSecret secret) {
    reads.add(secret);
    setNamesDecrypted();
  }

  public List<KeptSecret> reads() {
    return reads;
  }

  public List<KeptSecret> keptSecrets() {
    return keptSecrets;
  }

  public long keptUntil() {
    return keptUntil;
  }

  /**
   * Marks the call as revealing names (such as secret paths) that the log stores encrypted, so that it needs an access
   * record.
   */
  public void setNamesDecrypted() {
    namesDecrypted = true;
  }

  public boolean hasDecryptedNames() {
    return namesDecrypted;
  }

  /** Marks the call as recorded by its own log entry, so that it needs no access record. */
  public void setRecordedByEntry() {
    recordedByEntry = true;
  }

  public boolean isRecordedByEntry() {
    return recordedByEntry;
  }

  /** Names what the call is about, if only the service can tell. */
  public void setSubject(String path) {
    subject = path;
  }

  /** Empty if the subject of the request applies. */
  public String subject() {
    return subject;
  }

  public void setVersionRead(long number) {
    version = number;
  }

  /** The version whose values the response contains; 0 for none. */
  public long versionRead() {
    return version;
  }

  /**
   * For a call open to anyone, records the role or policy that allowed a result. Only the first is kept.
   *
   * @param resultTenant the name of the result's tenant; empty for the system tenant
   */
  public void setAllowedBy(String roleOrPolicy, String resultTenant) {
    if (rule.isEmpty()) {
      rule = roleOrPolicy;
      tenant = resultTenant;
    }
  }

  /** For a read that starts again because permissions changed. */
  public void clearAllowedBy() {
    rule = "";
    tenant = "";
  }

  /** The role or policy that allowed a result; empty if the rule that allowed the call applies. */
  public String allowedBy() {
    return rule;
  }

  /** The tenant that the result belongs to; empty for the system tenant or if {@link #allowedBy} is empty. */
  public String resultTenant() {
    return tenant;
  }
}
