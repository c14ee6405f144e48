package io.spike.cli.login;

import static io.spike.cli.context.Setting.ISSUER;
import static io.spike.cli.context.Setting.ROLE;
import static io.spike.cli.context.Setting.TENANT;

import io.spike.api.AppRoleLoginRequest;
import io.spike.api.LoginAnswer;
import io.spike.api.LoginRequest;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.cli.command.Console;
import io.spike.cli.context.Context;
import io.spike.cli.io.TextFile;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.AppRoleLogin;
import io.spike.client.ClientSettings;
import io.spike.client.JwtLogin;
import io.spike.client.SpikeClient;
import io.spike.client.TokenSource;
import java.nio.file.Files;
import java.nio.file.Path;

/** The flags for logging in without a person: a JWT file, or an AppRole role ID with a secret ID file. */
public final class CredentialFlags {

  public static final String JWT_FILE = "--jwt-file";
  static final String ROLE_ID = "--role-id";
  public static final String SECRET_ID_FILE = "--secret-id-file";

  private CredentialFlags() {}

  static Command addTo(Command command) {
    return command.with(Flag.value("FILE", "log in with the JWT in this file; - for standard input", JWT_FILE))
        .with(Flag.value("ID", "log in by AppRole with this role ID", ROLE_ID))
        .with(Flag.value("FILE", "the AppRole secret ID; - for standard input", SECRET_ID_FILE));
  }

  static void validate(ParsedArguments parsed) throws CommandException {
    parsed.rejectTogether(ROLE_ID, JWT_FILE, ROLE.flag());
    parsed.rejectDependentsWithout(ROLE_ID, SECRET_ID_FILE);
    parsed.rejectDependentsWithout(SECRET_ID_FILE, ROLE_ID);
  }

  static boolean isPresent(ParsedArguments parsed) {
    return parsed.has(ROLE_ID) || parsed.has(JWT_FILE);
  }

  static LoginAnswer logIn(SpikeClient client, Context context, ParsedArguments parsed, Console console)
      throws CommandException {
    if (parsed.has(ROLE_ID))
      return client.call(AuthEndpoints.APP_ROLE_LOGIN, new AppRoleLoginRequest(context.get(TENANT),
          context.get(ISSUER), parsed.value(ROLE_ID, ""), readSecretId(parsed.value(SECRET_ID_FILE, ""), console)));
    return client.login(new LoginRequest(context.get(TENANT), context.get(ISSUER), context.get(ROLE),
        readJwt(parsed.value(JWT_FILE, ""), console)));
  }

  /** Logs in on first use, and stays logged in for the life of the process. */
  static TokenSource stayLoggedIn(ClientSettings settings, Context context, ParsedArguments parsed, Console console)
      throws CommandException {
    String flag = parsed.has(ROLE_ID) ? SECRET_ID_FILE : JWT_FILE;
    String name = parsed.value(flag, "");
    Path file = console.directory().resolve(name);
    if (name.equals("-") || (Files.exists(file) && !Files.isRegularFile(file)))
      throw CommandException.usage(flag + " must name a regular file here, because it is read again for each login.");
    // The client would report an unreadable file like an outage.
    var _ = parsed.has(ROLE_ID) ? readSecretId(name, console) : readJwt(name, console);
    return parsed.has(ROLE_ID)
        ? AppRoleLogin.open(settings, context.get(TENANT), context.get(ISSUER), parsed.value(ROLE_ID, ""), file)
        : JwtLogin.open(settings, context.get(TENANT), context.get(ISSUER), context.get(ROLE), file);
  }

  private static String readSecretId(String file, Console console) throws CommandException {
    String secretId;
    try {
      secretId = TextFile.read(file, console).strip();
    } catch (CommandException _) {
      // That error names the file, and would reveal a secret ID that was passed by mistake.
      throw CommandException.usage(SECRET_ID_FILE + " must name a readable text file, or be - for standard input.");
    }
    if (secretId.isEmpty())
      throw CommandException.usage("the input of " + SECRET_ID_FILE + " is empty; see 'spike auth secret-id create'.");
    return secretId;
  }

  private static String readJwt(String file, Console console) throws CommandException {
    // Errors name the file, and would reveal a JWT that was passed by mistake.
    if (file.matches("eyJ[\\w-]+\\.[\\w-]+\\.[\\w-]*"))
      throw CommandException
          .usage(JWT_FILE + " takes a file name, not the JWT; to pipe the JWT in, use " + JWT_FILE + " -.");
    String jwt = TextFile.read(file, console).strip();
    if (jwt.isEmpty())
      throw CommandException
          .usage(JWT_FILE + ": " + (file.equals("-") ? "standard input" : "'" + file + "'") + " is empty.");
    return jwt;
  }
}
