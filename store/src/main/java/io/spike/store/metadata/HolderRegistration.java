package io.spike.store.metadata;

import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.RootEpoch;
import io.spike.store.proto.HolderList;
import java.io.IOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The holders of recovery shards.
 *
 * @param holders sorted by name, including the unconfirmed ones
 * @param setNumber counts the changes after which the holders got new shards; 0 until enough are first confirmed
 * @param lastWithdrawal the newest entry that removed a confirmed key or raised the threshold; 0 for none
 * @param approvedEpoch the cluster epoch in which the list was started or last approved
 */
public record HolderRegistration(List<ShardHolder> holders, int threshold, int setNumber, long lastWithdrawal,
    long approvedEpoch) {

  public static final int MAX_HOLDERS = 32;
  public static final HolderRegistration NONE = new HolderRegistration(List.of(), 2, 0, 0, 0);

  /** Stands for the entry that holds the record, whose sequence its writer does not know. */
  private static final long THIS_ENTRY = -1;

  /** The record's sequence serves as the registration's revision. */
  public static HolderRegistration of(StoredRecord<HolderRegistration> stored) {
    HolderRegistration read = stored.value().orElse(NONE);
    return read.lastWithdrawal == THIS_ENTRY
        ? new HolderRegistration(read.holders, read.threshold, read.setNumber, stored.sequence(), read.approvedEpoch)
        : read;
  }

  public Optional<ShardHolder> find(String name) {
    return holders.stream().filter(holder -> holder.name().equals(name)).findFirst();
  }

  /** In the order of their shards' indexes. */
  public List<ShardHolder> confirmed() {
    return holders.stream().filter(ShardHolder::isConfirmed).toList();
  }

  public boolean hasEnoughHolders() {
    return confirmed().size() >= threshold;
  }

  /** Whether a confirmed holder has this key. */
  public boolean hasConfirmed(HolderKey key) {
    return confirmed().stream().anyMatch(holder -> holder.key().isSameAs(key));
  }

  /** A restore can bring back a holder who was removed after the backup. */
  public boolean needsApproval(Cluster cluster) {
    return !holders.isEmpty() && approvedEpoch != cluster.clusterEpoch();
  }

  /** Until they are approved, restored holders get only the root keys that were restored with them. */
  public boolean canReceive(RootEpoch root, Cluster cluster) {
    return hasEnoughHolders()
        && (!needsApproval(cluster) || cluster.containsPosition(approvedEpoch, root.startSequence()));
  }

  /** Whether a rotation that starts now can close without an export. */
  public boolean canReceiveNewKey(Cluster cluster) {
    return hasEnoughHolders() && !needsApproval(cluster);
  }

  /** Nobody expects to export shards in a cluster that relies on holders, so the rotation would stay open. */
  public boolean postponesScheduledRotation(Cluster cluster) {
    return setNumber > 0 && (!holders.isEmpty() || needsRotation(cluster)) && !canReceiveNewKey(cluster);
  }

  /** Whether shards of the current root key may exist for a former holder, or for a lower threshold. */
  public boolean needsRotation(Cluster cluster) {
    return lastWithdrawal > cluster.root().startSequence();
  }

  /** Replaces a holder of the same name. */
  public HolderRegistration with(ShardHolder holder) {
    return change(Stream.concat(othersThan(List.of(holder.name())), Stream.of(holder)), threshold);
  }

  public HolderRegistration without(Collection<String> names) {
    return change(othersThan(names), threshold);
  }

  public HolderRegistration withThreshold(int next) {
    return change(holders.stream(), next);
  }

  public HolderRegistration withApproval(Cluster cluster) {
    return new HolderRegistration(holders, threshold, setNumber, lastWithdrawal, cluster.clusterEpoch());
  }

  /** Records that someone other than these holders may have shards of the current root key. */
  public HolderRegistration withWithdrawal() {
    return new HolderRegistration(holders, threshold, setNumber, THIS_ENTRY, approvedEpoch);
  }

  /** Like {@link #needsRotation}, until that rotation has closed. */
  public boolean hasValidWithdrawnShards(Cluster cluster) {
    return lastWithdrawal > cluster.validRootEpochs().getLast().startSequence();
  }

  private Stream<ShardHolder> othersThan(Collection<String> names) {
    return holders.stream().filter(holder -> !names.contains(holder.name()));
  }

  private HolderRegistration change(Stream<ShardHolder> nextHolders, int nextThreshold) {
    List<ShardHolder> sorted = nextHolders.sorted(Comparator.comparing(ShardHolder::name)).toList();
    HolderRegistration next = new HolderRegistration(sorted, nextThreshold, setNumber, lastWithdrawal, approvedEpoch);
    boolean losesKey = !confirmed().stream().map(ShardHolder::key).allMatch(next::hasConfirmed);
    boolean isNewSet = losesKey || nextThreshold != threshold || next.confirmed().size() != confirmed().size();
    return new HolderRegistration(sorted, nextThreshold,
        isNewSet && next.hasEnoughHolders() ? setNumber + 1 : setNumber,
        hasEnoughHolders() && (losesKey || nextThreshold > threshold) ? THIS_ENTRY : lastWithdrawal, approvedEpoch);
  }

  static HolderRegistration decode(byte[] content) throws IOException {
    HolderList list = HolderList.parseFrom(content);
    return new HolderRegistration(list.getHoldersList().stream()
        .map(each -> new ShardHolder(each.getName(),
            new HolderKey(each.getFingerprint(), each.getEncryptionKey(), List.copyOf(each.getAddressesList()),
                each.getExpiresAt(), each.getRevoked()),
            each.getChallengeKey(), each.getConfirmedAt()))
        .toList(), list.getThreshold(), list.getSetNumber(), list.getLastWithdrawal(), list.getApprovedEpoch());
  }

  byte[] encode() {
    HolderList.Builder list = HolderList.newBuilder().setThreshold(threshold).setSetNumber(setNumber)
        .setLastWithdrawal(lastWithdrawal).setApprovedEpoch(approvedEpoch);
    for (ShardHolder holder : holders) {
      HolderKey key = holder.key();
      list.addHoldersBuilder().setName(holder.name()).setFingerprint(key.fingerprint())
          .setEncryptionKey(key.encryptionKey()).addAllAddresses(key.addresses()).setExpiresAt(key.expiresAt())
          .setRevoked(key.isRevoked()).setChallengeKey(holder.challengeKey()).setConfirmedAt(holder.confirmedAt());
    }
    return list.build().toByteArray();
  }
}
