package io.spike.store.proposal;

import java.util.List;

/**
 * Log state that is needed to encrypt a command but unknown to the requester, such as the next tenant number. A scope
 * is a folder with its own quotas.
 */
public interface EncryptionContext {

  EncryptionContext EMPTY = new EncryptionContext() {
    @Override
    public int featureLevel() {
      return 1;
    }

    @Override
    public int nextTenant() {
      return 1;
    }

    @Override
    public List<Long> valueSequencesOf(String path, List<Long> versions) {
      return List.of();
    }

    @Override
    public int scope(String folder) {
      return 1;
    }

    @Override
    public List<Integer> scopesOf(String path) {
      return List.of();
    }
  };

  int featureLevel();

  /** The number that a new tenant takes. */
  int nextTenant();

  /**
   * The entries that wrote those versions of a secret that still have values, ascending.
   *
   * @param path the secret's path in the command's tenant
   * @param versions version numbers; unknown ones and 0 are skipped
   */
  List<Long> valueSequencesOf(String path, List<Long> versions);

  /** The number of the scope at a folder in the command's tenant, or the next free number if there is none yet. */
  int scope(String folder);

  /** The numbers of the scopes that a secret in that tenant is in, outermost first. */
  List<Integer> scopesOf(String path);
}
