package io.spike.client;

import io.spike.api.ErrorCause;

/**
 * The fallback for servers up to 0.3.0, which send no {@link ErrorCause}. These are their messages, so this class does
 * not follow changes to the current ones.
 */
final class LegacyErrorText {

  private LegacyErrorText() {}

  static ErrorCause causeOf(int status, String message) {
    if (status == 401 && message.startsWith("invalid token"))
      return ErrorCause.INVALID_TOKEN;
    if (status == 401 && message.startsWith("permission denied: "))
      return ErrorCause.EXPLAINED_DENIAL;
    if (status == 400 && message.startsWith("unknown route"))
      return ErrorCause.UNKNOWN_ROUTE;
    if (status == 400 && message.startsWith("an operator cannot change issuers"))
      return ErrorCause.ISSUER_OF_CLOSED_TENANT;
    if (status == 400 && message.contains("already has its root key"))
      return ErrorCause.ALREADY_UNSEALED;
    if (status == 409 && message.contains("to join"))
      return ErrorCause.NODE_NOT_WAITING;
    return ErrorCause.OTHER;
  }
}
