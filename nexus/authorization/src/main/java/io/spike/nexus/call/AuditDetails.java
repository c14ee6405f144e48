package io.spike.nexus.call;

import io.spike.api.ErrorCode;
import io.spike.nexus.access.Permissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a service reports about a request for its access record, the audit record of an allowed request. Not
 * thread-safe.
 */
public final class AuditDetails {

  private boolean namesDecrypted;
  private boolean recordedByEntry;
  private boolean onlyNested;
  private long version;
  private String subject = "";
  private String rule = "";
  private String tenant = "";
  private final List<NestedAccess> nested = new ArrayList<>();

  /**
   * An access that a call makes on behalf of its caller, who is authorized for it separately.
   *
   * @param rule the role or policy that allowed it
   * @param error null on success
   * @param version the version whose values were read; 0 for none
   * @param resultTenant as {@link #resultTenant}
   * @param keptUntil when the caller's offline copy ends, in nanoseconds since 1970; 0 for no copy
   */
  public record NestedAccess(Permissions permissions, String rule, String subject, @Nullable ErrorCode error,
      long version,
      String resultTenant, long keptUntil) {

    /** Empty on success. */
    public String errorCode() {
      return error == null ? "" : error.wire();
    }
  }

  /** Gives the access a record of its own. */
  public void addNested(NestedAccess access) {
    nested.add(access);
    setNamesDecrypted();
  }

  /** Marks the call as consisting of its nested accesses, so that a success needs no further record. */
  public void setOnlyNested() {
    onlyNested = true;
  }

  public boolean isOnlyNested() {
    return onlyNested && !nested.isEmpty();
  }

  public List<NestedAccess> nested() {
    return Collections.unmodifiableList(nested);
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
