package io.spike.nexus.inspect.access;

import io.spike.identity.SpiffeId;
import io.spike.nexus.access.Authorizer;
import io.spike.nexus.access.Credential;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.access.Principal;
import io.spike.nexus.access.Scope;
import io.spike.nexus.call.Call;
import io.spike.nexus.issuer.CredentialFinder;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.subject.SubjectName;
import io.spike.store.EventStore;
import io.spike.store.index.IndexReader;
import io.spike.store.index.IndexedRecord;
import io.spike.store.metadata.GroupMembership;
import io.spike.store.metadata.RecordKind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The identities in the records that a caller may see, and how they authenticate. For one report; not thread-safe. */
public final class KnownIdentities {

  private final EventStore store;
  private final Authorizer authorizer;
  private final CredentialFinder credentials;
  private final IndexReader indexReader;
  private final @Nullable String visibleTenant;

  /** @param principals one for each of its decisive credentials that can still authenticate */
  public record Identity(String id, Instant lastSeen, List<Principal> principals) {}

  KnownIdentities(EventStore store, Authorizer authorizer, CredentialFinder credentials, IndexReader indexReader,
      Call call) {
    this.store = store;
    this.authorizer = authorizer;
    this.credentials = credentials;
    this.indexReader = indexReader;
    this.visibleTenant = call.principal().scope().map(Scope::tenant).orElse(null);
  }

  /** Sorted by ID. */
  public List<Identity> all() {
    return read("");
  }

  /** Empty if the ID is not known. Its cost does not depend on the number of other identities. */
  public Optional<Identity> find(String id) {
    return id.isEmpty() ? Optional.empty() : read(id).stream().findFirst();
  }

  /** At least those whose ID equals this one in any letter case. Reads them as the stream advances. */
  public Stream<Identity> withSimilarId(String id) {
    return visibleTenants().flatMap(tenant -> indexReader.idsNamed(tenant, id)).distinct()
        .flatMap(each -> find(each).stream());
  }

  /** At least those in a group whose name equals this one in any letter case. Reads them as the stream advances. */
  public Stream<Identity> inSimilarGroup(IssuerScopedName group) {
    return store.tenants().number(group.tenant()).map(tenant -> idsInGroup(tenant, group)).orElseGet(Stream::empty)
        .flatMap(id -> find(id).stream());
  }

  /** For a group, a reader that leaves out the recorded logins of those who are not in it. */
  public IndexReader narrowedTo(SubjectName subject) {
    return subject instanceof SubjectName.Group(IssuerScopedName group)
        ? indexReader.narrowedTo(tenant -> idsInGroup(tenant, group))
        : indexReader;
  }

  private Stream<String> idsInGroup(int tenant, IssuerScopedName group) {
    return indexReader.idsInGroup(tenant, group.name(),
        id -> store.metadata().read(tenant, RecordKind.GROUPS, GroupMembership.key(id)).value().orElse(List.of())
            .stream().flatMap(membership -> membership.groups().stream()).toList());
  }

  /** @param onlyId empty for all */
  private List<Identity> read(String onlyId) {
    List<Identity> identities = new ArrayList<>();
    newestRecords(onlyId)
        .collect(Collectors.groupingBy(record -> record.access().actor(), TreeMap::new, Collectors.toList()))
        .forEach((actor, records) -> parseId(actor)
            .filter(id -> !id.equals(Credential.ANONYMOUS.id()))
            .ifPresent(id -> identities.add(new Identity(actor, Clocks.instant(records.getFirst().position().time()),
                CredentialFinder.decisive(optionsOf(id, records)).stream()
                    .filter(option -> option.rejection().isEmpty()).map(CredentialFinder.Option::principal)
                    .toList()))));
    return identities;
  }

  /** For any ID, known or not. */
  List<CredentialFinder.Option> optionsOf(SpiffeId id) {
    return optionsOf(id, newestRecords(id.toString()).toList());
  }

  /** @param records those of the identity, which show the credentials that it has used */
  List<CredentialFinder.Option> optionsOf(SpiffeId id, List<IndexedRecord> records) {
    return credentials.optionsOf(authorizer.principal(id),
        records.stream().filter(IndexedRecord::showsCredential).map(record -> record.access().login()).toList(),
        visibleTenant);
  }

  /** Empty if the actor of a record is not a SPIFFE ID. */
  public static Optional<SpiffeId> parseId(String actor) {
    try {
      return Optional.of(SpiffeId.parse(actor));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /** Newest first. */
  private Stream<IndexedRecord> newestRecords(String actor) {
    return visibleTenants().flatMap(tenant -> indexReader.newestRecordPerCredential(tenant, actor).stream())
        .sorted(Comparator.comparingLong((IndexedRecord record) -> record.position().time()).reversed());
  }

  private Stream<Integer> visibleTenants() {
    return visibleTenant == null
        ? store.state().tenants().keySet().stream()
        : store.tenants().number(visibleTenant).stream();
  }
}
