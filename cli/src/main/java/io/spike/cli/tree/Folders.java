package io.spike.cli.tree;

import io.spike.api.TenantDetails;
import io.spike.api.secret.Validation;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.secret.FolderOperations;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a folder holds for {@code export} and {@code apply}. A folder is a path prefix that ends with a slash or is empty. */
final class Folders {

  static final String TENANTS = "tenants/";

  private static final String ROOT_NAME = "/";

  private Folders() {}

  /** Why a user's name for a folder is invalid, as a clause; null if it is valid. */
  static @Nullable String checkName(String name) {
    // An empty name may be an unset variable.
    if (name.isEmpty())
      return "must not be empty; use " + ROOT_NAME + " for all secrets";
    String invalid = Validation.secretPath(name);
    return invalid == null ? null : "is not valid: a " + invalid;
  }

  static String fromName(String name) {
    return name.equals(ROOT_NAME) ? "" : name.endsWith("/") ? name : name + "/";
  }

  static String toName(String folder) {
    return folder.isEmpty() ? ROOT_NAME : folder;
  }

  static boolean spansTenants(String folder) {
    return folder.isEmpty() || folder.equals(TENANTS);
  }

  /**
   * The secrets with any live version that the caller may see. Fails at a sealed tenant, which a single list across
   * tenants would skip.
   */
  static List<String> listReadableSecrets(SpikeClient client, String folder) throws CommandException {
    if (!spansTenants(folder))
      return FolderOperations.listReadableSecrets(client, folder, _ -> true);
    List<String> paths = new ArrayList<>();
    for (TenantDetails tenant : allTenants(client, "Only a superuser can prune all tenants; use one file for each.")) {
      if (!isErased(tenant))
        paths.addAll(FolderOperations.listReadableSecrets(client, TENANTS + tenant.name() + "/", _ -> true));
    }
    if (folder.isEmpty())
      paths.addAll(FolderOperations.listReadableSecrets(client, "", path -> !path.startsWith(TENANTS)));
    return paths;
  }

  static List<String> listSystemSecrets(SpikeClient client) throws CommandException {
    return FolderOperations.listLiveSecrets(client, "").stream().filter(path -> !path.startsWith(TENANTS)).toList();
  }

  static boolean isErased(TenantDetails tenant) {
    return tenant.state().equals("erased");
  }

  static List<TenantDetails> allTenants(SpikeClient client, String deniedMessage) throws CommandException {
    try {
      return client.tenants().list();
    } catch (SpikeException e) {
      if (e.kind() == SpikeException.Kind.DENIED && !e.invalidToken())
        throw new CommandException(ExitCode.DENIED, deniedMessage);
      throw e;
    }
  }
}
