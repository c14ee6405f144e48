package io.spike.api.endpoint;

import io.spike.api.AppRoleLoginRequest;
import io.spike.api.AuthorizeRequest;
import io.spike.api.AuthorizeResponse;
import io.spike.api.BlockIdRequest;
import io.spike.api.BlockIdResponse;
import io.spike.api.BlockLoginRequest;
import io.spike.api.BlockLoginResponse;
import io.spike.api.BlockedIdsResponse;
import io.spike.api.CapabilitiesRequest;
import io.spike.api.CapabilitiesResponse;
import io.spike.api.CodeLoginRequest;
import io.spike.api.CreateSecretIdRequest;
import io.spike.api.CreateSecretIdResponse;
import io.spike.api.EmptyAnswer;
import io.spike.api.EmptyRequest;
import io.spike.api.IssuerRequest;
import io.spike.api.IssuersAnswer;
import io.spike.api.LoginAnswer;
import io.spike.api.LoginOptionsAnswer;
import io.spike.api.LoginRequest;
import io.spike.api.PutIssuerRequest;
import io.spike.api.RenewTokenResponse;
import io.spike.api.RevokeTokenRequest;
import io.spike.api.RevokeTokenResponse;
import io.spike.api.RevokeTokensRequest;
import io.spike.api.RevokeTokensResponse;
import io.spike.api.Routes;
import io.spike.api.SecretIdsRequest;
import io.spike.api.SecretIdsResponse;
import io.spike.api.WhoAmIAnswer;

/** Endpoints for logging in and for managing trusted issuers. */
public final class AuthEndpoints {

  /** Exchange a JWT of a trusted issuer for a token. Needs no other credential. */
  public static final Endpoint<LoginRequest, LoginAnswer> LOGIN = Endpoint
      .read(Routes.LOGIN, LoginRequest.class, LoginAnswer.class, "login");

  /** Get the OpenID Connect settings of an issuer that allows interactive login. Needs no credential. */
  public static final Endpoint<IssuerRequest, LoginOptionsAnswer> LOGIN_OPTIONS = Endpoint
      .read(Routes.LOGIN_OPTIONS, IssuerRequest.class, LoginOptionsAnswer.class, "login options");

  /** Get the URL at which a user of the console signs in to an issuer. Needs no credential. */
  public static final Endpoint<AuthorizeRequest, AuthorizeResponse> AUTHORIZE = Endpoint
      .read(Routes.LOGIN, AuthorizeRequest.class, AuthorizeResponse.class, "login options")
      .withAction(Routes.ACTION_AUTHORIZE);

  /** Exchange the authorization code of a console login or a confidential client for a token. Needs no other credential. */
  public static final Endpoint<CodeLoginRequest, LoginAnswer> CODE_LOGIN = Endpoint
      .read(Routes.LOGIN, CodeLoginRequest.class, LoginAnswer.class, "login").withAction(Routes.ACTION_CODE);

  /** Revoke the token that authenticates this request. */
  public static final Endpoint<EmptyRequest, EmptyAnswer> LOGOUT = Endpoint
      .write(Routes.LOGOUT, EmptyRequest.class, EmptyAnswer.class, "token change");

  /** Renew the token that authenticates this request for its original TTL, within its maximum TTL. A batch token gets 400. */
  public static final Endpoint<EmptyRequest, RenewTokenResponse> RENEW_TOKEN = Endpoint
      .write(Routes.TOKENS, EmptyRequest.class, RenewTokenResponse.class, "token change").withAction("renew");

  /** Describe the caller. */
  public static final Endpoint<EmptyRequest, WhoAmIAnswer> WHOAMI = Endpoint
      .get(Routes.WHOAMI, EmptyRequest.class, WhoAmIAnswer.class, "capabilities read");

  /** List what the caller may do, in general or with one secret. */
  public static final Endpoint<CapabilitiesRequest, CapabilitiesResponse> CAPABILITIES = Endpoint
      .read(Routes.CAPABILITIES, CapabilitiesRequest.class, CapabilitiesResponse.class, "capabilities read");

  /**
   * Create or replace an issuer. Tokens of a role become invalid if the role is removed, or if its SPIFFE ID or the
   * claims that it requires change.
   */
  public static final Endpoint<PutIssuerRequest, IssuersAnswer> PUT_ISSUER = Endpoint
      .write(Routes.ISSUERS, PutIssuerRequest.class, IssuersAnswer.class, "issuer put");

  /** Validate an issuer, and return it as a put would. Stores nothing, and does not fetch the issuer's keys. */
  public static final Endpoint<PutIssuerRequest, IssuersAnswer> CHECK_ISSUER = Endpoint
      .read(Routes.ISSUERS, PutIssuerRequest.class, IssuersAnswer.class, "issuer get").withAction(Routes.ACTION_CHECK);
  /** Read an issuer. */
  public static final Endpoint<IssuerRequest, IssuersAnswer> GET_ISSUER = Endpoint
      .read(Routes.ISSUERS, IssuerRequest.class, IssuersAnswer.class, "issuer get").withAction(Routes.ACTION_GET);

  /** List the system issuers, or those of one tenant. */
  public static final Endpoint<IssuerRequest, IssuersAnswer> LIST_ISSUERS = Endpoint
      .read(Routes.ISSUERS, IssuerRequest.class, IssuersAnswer.class, "issuer list").withAction(Routes.ACTION_LIST);

  /** Delete an issuer, which invalidates all its tokens. */
  public static final Endpoint<IssuerRequest, IssuersAnswer> DELETE_ISSUER = Endpoint
      .write(Routes.ISSUERS, IssuerRequest.class, IssuersAnswer.class, "issuer delete")
      .withAction(Routes.ACTION_DELETE);

  /** Block a login and the other subjects of its account, and revoke all their tokens. */
  public static final Endpoint<BlockLoginRequest, BlockLoginResponse> BLOCK = Endpoint
      .write(Routes.ISSUERS, BlockLoginRequest.class, BlockLoginResponse.class, "issuer put").withAction("block");

  /** Lift the block of one subject. Its earlier tokens stay revoked. */
  public static final Endpoint<BlockLoginRequest, BlockLoginResponse> UNBLOCK = Endpoint
      .write(Routes.ISSUERS, BlockLoginRequest.class, BlockLoginResponse.class, "issuer put").withAction("unblock");

  /** Like {@link #BLOCK}, but discards the response's warnings. */
  public static final Endpoint<BlockLoginRequest, EmptyAnswer> BLOCK_LOGIN = Endpoint
      .write(Routes.ISSUERS, BlockLoginRequest.class, EmptyAnswer.class, "issuer put").withAction("block");

  /** Like {@link #UNBLOCK}, but discards the response's details. */
  public static final Endpoint<BlockLoginRequest, EmptyAnswer> UNBLOCK_LOGIN = Endpoint
      .write(Routes.ISSUERS, BlockLoginRequest.class, EmptyAnswer.class, "issuer put").withAction("unblock");

  /**
   * Revoke all tokens of a login, or of a SPIFFE ID, including batch tokens and tokens created from them.
   * The identity can log in again. A retry also revokes the tokens that were issued meanwhile.
   */
  public static final Endpoint<RevokeTokensRequest, RevokeTokensResponse> REVOKE_TOKENS = Endpoint
      .write(Routes.TOKENS, RevokeTokensRequest.class, RevokeTokensResponse.class, "token revoke").withAction("revoke");

  /**
   * Revoke one token and the tokens created from it, by its accessor. The caller must have the token's identity, or be
   * its tenant's pilot or a superuser.
   */
  public static final Endpoint<RevokeTokenRequest, RevokeTokenResponse> REVOKE_TOKEN = Endpoint
      .write(Routes.TOKENS, RevokeTokenRequest.class, RevokeTokenResponse.class, "token change")
      .withAction("revoke-accessor");

  /** Reject every credential with one exact SPIFFE ID or with a person's IDs, revoke its tokens, and open an incident. */
  public static final Endpoint<BlockIdRequest, BlockIdResponse> BLOCK_ID = Endpoint
      .write(Routes.BLOCKED_IDS, BlockIdRequest.class, BlockIdResponse.class, "id block").withAction("block");

  /** Lift the block of a SPIFFE ID. Its certificates work again, and its earlier tokens stay revoked. */
  public static final Endpoint<BlockIdRequest, BlockIdResponse> UNBLOCK_ID = Endpoint
      .write(Routes.BLOCKED_IDS, BlockIdRequest.class, BlockIdResponse.class, "id unblock").withAction("unblock");

  /** List the blocked SPIFFE IDs. */
  public static final Endpoint<EmptyRequest, BlockedIdsResponse> LIST_BLOCKED_IDS = Endpoint
      .read(Routes.BLOCKED_IDS, EmptyRequest.class, BlockedIdsResponse.class, "blocked-id list")
      .withAction(Routes.ACTION_LIST);

  /** Exchange an AppRole role ID and secret ID for a token. Needs no other credential. A retry counts as another use. */
  public static final Endpoint<AppRoleLoginRequest, LoginAnswer> APP_ROLE_LOGIN = Endpoint
      .write(Routes.LOGIN, AppRoleLoginRequest.class, LoginAnswer.class, "login").withAction("approle");

  /** Create a secret ID for a role of an AppRole issuer. A retry creates another. */
  public static final Endpoint<CreateSecretIdRequest, CreateSecretIdResponse> CREATE_SECRET_ID = Endpoint
      .write(Routes.SECRET_IDS, CreateSecretIdRequest.class, CreateSecretIdResponse.class, "secret-id create");

  /** List the valid secret IDs of a role. */
  public static final Endpoint<SecretIdsRequest, SecretIdsResponse> LIST_SECRET_IDS = Endpoint
      .read(Routes.SECRET_IDS, SecretIdsRequest.class, SecretIdsResponse.class, "secret-id list")
      .withAction(Routes.ACTION_LIST);

  /** Revoke a secret ID. The tokens of its earlier logins stay valid. */
  public static final Endpoint<SecretIdsRequest, EmptyAnswer> REVOKE_SECRET_ID = Endpoint
      .write(Routes.SECRET_IDS, SecretIdsRequest.class, EmptyAnswer.class, "secret-id revoke")
      .withAction(Routes.ACTION_DELETE);

  private AuthEndpoints() {}
}
