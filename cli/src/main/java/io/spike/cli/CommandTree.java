package io.spike.cli;

import io.spike.cli.tenancy.TenancyCheck;
import io.spike.cli.tenant.TenantAdvise;
import io.spike.cli.tenant.TenantBreakGlass;
import io.spike.cli.tenant.TenantGrants;
import io.spike.cli.tenant.TenantHoldKey;
import io.spike.cli.tenant.TenantUnseal;
import io.spike.cli.tenant.TenantErase;
import io.spike.cli.tenant.TenantExport;
import io.spike.cli.tenant.TenantImportKey;
import io.spike.cli.tenant.TenantRestore;
import io.spike.cli.tenant.TenantSpireEntries;
import io.spike.cli.tenant.TenantState;
import io.spike.cli.tenant.TenantShow;
import io.spike.cli.tenant.TenantWrite;
import io.spike.api.BuildVersion;
import io.spike.cli.audit.AuditConsistency;
import io.spike.cli.audit.AuditDiff;
import io.spike.cli.audit.AuditProve;
import io.spike.cli.audit.AuditRecording;
import io.spike.cli.audit.AuditRetention;
import io.spike.cli.audit.AuditSearch;
import io.spike.cli.audit.AuditReplay;
import io.spike.cli.audit.AuditText;
import io.spike.cli.audit.AuditUnused;
import io.spike.cli.audit.AuditUses;
import io.spike.cli.audit.AuditVerify;
import io.spike.cli.audit.AuditWhoCan;
import io.spike.cli.backup.BackupInspect;
import io.spike.cli.backup.BackupRestore;
import io.spike.cli.backup.BackupSave;
import io.spike.cli.backup.RaftRecover;
import io.spike.cli.audit.Why;
import io.spike.cli.cipher.CipherDecrypt;
import io.spike.cli.cipher.CipherEncrypt;
import io.spike.cli.completion.Completion;
import io.spike.cli.importing.OperatorImport;
import io.spike.cli.importing.TenantImport;
import io.spike.cli.operator.OperatorImportCipherKey;
import io.spike.cli.operator.OperatorLog;
import io.spike.cli.operator.OperatorMembers;
import io.spike.cli.operator.OperatorPromote;
import io.spike.cli.operator.OperatorRecover;
import io.spike.cli.operator.OperatorRestore;
import io.spike.cli.operator.OperatorRotateRoot;
import io.spike.cli.operator.OperatorRotateTenant;
import io.spike.cli.operator.OperatorSeal;
import io.spike.cli.operator.OperatorUnseal;
import io.spike.cli.policy.PolicyApply;
import io.spike.cli.policy.PolicyCreate;
import io.spike.cli.policy.PolicyDelete;
import io.spike.cli.policy.PolicyExplain;
import io.spike.cli.policy.PolicyGet;
import io.spike.cli.policy.PolicyHistory;
import io.spike.cli.policy.PolicyLint;
import io.spike.cli.policy.PolicyList;
import io.spike.cli.policy.PolicySimulate;
import io.spike.cli.secret.SecretGet;
import io.spike.cli.secret.SecretList;
import io.spike.cli.secret.SecretRun;
import io.spike.cli.secret.SecretMetadataGet;
import io.spike.cli.secret.SecretVersions;
import io.spike.cli.secret.SecretWrite;
import java.util.List;
import org.jspecify.annotations.Nullable;
import io.spike.cli.export.AuditExport;
import io.spike.cli.export.AuditTail;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import io.spike.cli.watch.WatchChanges;

/**
 * All commands. Most calls need one of them, and building the others costs more than doing the work, so a path through
 * the tree is built alone where the arguments name a command, and the whole tree only for help, completion and mistakes.
 */
public final class CommandTree {

  static final String HELP = "--help";
  static final String VERSION = "--version";

  private static final List<String> LEAVES = List.of("secret put", "secret patch", "secret get", "secret list",
      "secret find", "secret delete",
      "secret undelete", "secret destroy", "secret metadata get", "policy create", "policy apply", "policy get",
      "policy history", "policy list", "policy delete", "policy explain", "policy lint", "policy simulate",
      "cipher encrypt",
      "cipher decrypt", "audit checkpoint", "audit consistency", "audit key", "audit prove", "audit verify",
      "tenant create", "tenant list", "tenant show", "tenant update", "tenant suspend", "tenant resume",
      "tenant seal", "tenant unseal", "tenant erase",
      "tenant usage", "tenant close", "tenant open", "tenant break-glass", "tenant grants", "tenant restore",
      "tenant import-key", "tenant export", "tenant import",
      "tenant hold-key", "tenant return-key",
      "tenant spire-entries", "tenant advise", "tenancy check",
      "audit query", "audit who-read", "audit who-can", "audit blast-radius", "audit rotation-debt", "audit unused",
      "audit recording", "audit retention", "audit diff", "audit replay", "audit tail", "audit export",
      "operator log", "operator import", "operator import-cipher-key", "operator rotate root", "operator rotate tenant",
      "operator rotate cipher", "operator recover", "operator restore", "operator backup save",
      "operator backup inspect", "operator backup restore", "operator raft recover", "operator seal", "operator unseal",
      "operator members list", "operator members add", "operator members promote", "operator members remove",
      "operator transfer", "run", "watch", "why", "status",
      "bootstrap", "completion", "version");
  private static final int DEEPEST = 3;

  private CommandTree() {}

  /** The command that {@code path} names, such as {@code secret get}; null when none does. */
  static @Nullable Verb verb(String path) {
    return switch (path) {
      case "secret put" -> SecretWrite.put();
      case "secret patch" -> SecretWrite.patch();
      case "secret get" -> new SecretGet();
      case "secret list" -> SecretList.all();
      case "secret find" -> SecretList.find();
      case "secret delete" -> SecretVersions.delete();
      case "secret undelete" -> SecretVersions.undelete();
      case "secret destroy" -> SecretVersions.destroy();
      case "secret metadata get" -> new SecretMetadataGet();
      case "policy create" -> new PolicyCreate();
      case "policy apply" -> new PolicyApply();
      case "policy get" -> new PolicyGet();
      case "policy history" -> new PolicyHistory();
      case "policy list" -> new PolicyList();
      case "policy delete" -> new PolicyDelete();
      case "policy explain" -> new PolicyExplain();
      case "policy simulate" -> new PolicySimulate();
      case "policy lint" -> new PolicyLint();
      case "cipher encrypt" -> new CipherEncrypt();
      case "cipher decrypt" -> new CipherDecrypt();
      case "audit diff" -> new AuditDiff();
      case "audit tail" -> new AuditTail();
      case "audit export" -> new AuditExport();
      case "audit replay" -> new AuditReplay();
      case "audit checkpoint" -> AuditText.checkpoint();
      case "audit consistency" -> new AuditConsistency();
      case "audit key" -> AuditText.key();
      case "audit prove" -> new AuditProve();
      case "audit verify" -> new AuditVerify();
      case "tenant create" -> TenantWrite.create();
      case "tenant list" -> TenantShow.list();
      case "tenant show" -> TenantShow.show();
      case "tenant update" -> TenantWrite.update();
      case "tenant suspend" -> TenantState.suspend();
      case "tenant resume" -> TenantState.resume();
      case "tenant seal" -> TenantState.seal();
      case "tenant unseal" -> new TenantUnseal();
      case "tenant erase" -> new TenantErase();
      case "tenant usage" -> TenantShow.usage();
      case "tenant close" -> TenantState.close();
      case "tenant open" -> TenantState.open();
      case "tenant break-glass" -> new TenantBreakGlass();
      case "tenant grants" -> new TenantGrants();
      case "tenant restore" -> new TenantRestore();
      case "tenant import-key" -> new TenantImportKey();
      case "tenant export" -> new TenantExport();
      case "tenant import" -> new TenantImport();
      case "tenant hold-key" -> new TenantHoldKey();
      case "tenant return-key" -> TenantState.returnKey();
      case "tenant spire-entries" -> new TenantSpireEntries();
      case "tenant advise" -> new TenantAdvise();
      case "tenancy check" -> new TenancyCheck();
      case "audit query" -> new AuditSearch();
      case "audit who-read" -> AuditUses.ofPath();
      case "audit who-can" -> new AuditWhoCan();
      case "audit blast-radius" -> AuditUses.byIdentity();
      case "audit rotation-debt" -> AuditUses.debt();
      case "audit unused" -> new AuditUnused();
      case "audit recording" -> new AuditRecording();
      case "audit retention" -> new AuditRetention();
      case "operator log" -> new OperatorLog();
      case "operator import" -> new OperatorImport();
      case "operator import-cipher-key" -> new OperatorImportCipherKey();
      case "operator rotate root" -> new OperatorRotateRoot();
      case "operator rotate tenant" -> OperatorRotateTenant.key();
      case "operator rotate cipher" -> OperatorRotateTenant.cipher();
      case "operator recover" -> new OperatorRecover();
      case "operator restore" -> new OperatorRestore();
      case "operator backup save" -> new BackupSave();
      case "operator backup inspect" -> new BackupInspect();
      case "operator backup restore" -> new BackupRestore();
      case "operator raft recover" -> new RaftRecover();
      case "operator seal" -> new OperatorSeal();
      case "operator unseal" -> new OperatorUnseal();
      case "operator members list" -> OperatorMembers.list();
      case "operator members add" -> OperatorMembers.add();
      case "operator members promote" -> new OperatorPromote();
      case "operator members remove" -> OperatorMembers.remove();
      case "operator transfer" -> OperatorMembers.transfer();
      case "run" -> new SecretRun();
      case "watch" -> new WatchChanges();
      case "why" -> new Why();
      case "status" -> new Status();
      case "bootstrap" -> new Bootstrap();
      case "completion" -> new Completion();
      case "version" -> new Version();
      default -> null;
    };
  }

  /** The tree that is enough for {@code arguments}. */
  static Command forArguments(String[] arguments) {
    String path = pathIn(arguments);
    Verb verb = path == null ? null : verb(path);
    if (path == null || verb == null)
      return whole();
    Command root = root();
    add(root, path, verb);
    return root;
  }

  /** Everything, the commands that are programs of their own included. */
  public static Command whole() {
    Command root = root();
    for (String path : LEAVES) {
      Verb verb = verb(path);
      if (verb != null)
        add(root, path, verb);
    }
    Programs.commands().forEach(root::with);
    return root;
  }

  /** The longest run of words at the beginning that names a command. */
  private static @Nullable String pathIn(String[] arguments) {
    StringBuilder path = new StringBuilder();
    for (int i = 0; i < Math.min(DEEPEST, arguments.length); i++) {
      if (i > 0)
        path.append(' ');
      path.append(arguments[i]);
      if (LEAVES.contains(path.toString()))
        return path.toString();
    }
    return null;
  }

  private static Command root() {
    return withHelp(
        Command.named("spike", "", "SPIKE v" + BuildVersion.CURRENT + ", a replicated secret store whose only"
            + " login is a SPIFFE identity.").with(Flag.toggle("print the version", VERSION)));
  }

  private static void add(Command root, String path, Verb verb) {
    String[] words = path.split(" ");
    Command parent = root;
    for (int i = 0; i < words.length - 1; i++) {
      Command known = parent.command(words[i]);
      if (known == null) {
        known = group(words[i]);
        parent.with(known);
      }
      parent = known;
    }
    parent.with(withHelp(verb.command()));
  }

  private static Command group(String name) {
    return withHelp(Command.named(name, "", switch (name) {
      case "secret" -> "Secrets and their versions.";
      case "policy" -> "Who may do what.";
      case "cipher" -> "Encryption as a service.";
      case "audit" -> "Who did what, and what proves the log to others.";
      case "tenancy" -> "How well tenants are kept apart.";
      case "tenant" -> "Whole tenants: their life, their limits and what they use.";
      case "operator" -> "For those who run the cluster.";
      case "members" -> "The nodes of the cluster that vote.";
      case "rotate" -> "Replaces a key by another.";
      case "raft" -> "For when a majority of the nodes is lost.";
      case "backup" -> "All that the cluster holds, in one file.";
      default -> "What is known about a secret besides its values.";
    }));
  }

  private static Command withHelp(Command command) {
    return command.with(Flag.toggle("show this help", "-h", HELP));
  }
}
