export interface Options {
  signal?: AbortSignal;
  /** A log position or an RFC 3339 time. */
  asOf?: string;
  /** Replaces the session's token; empty for none. If it is invalid, the request fails and the session goes on. */
  token?: string;
  requestId?: string;
}

const WRITE_TIMEOUT_MILLIS = 60_000;

export class ApiError extends Error {
  /** Whether it is the failure of a write that may have been applied. */
  isOutcomeUnknown = false;

  constructor(
    message: string,
    /** 0 if there was no response. */
    readonly status = 0,
    readonly code = "",
    /** Why the node is not ready. */
    readonly reason = "",
    readonly requestId = "",
    /** Distinguishes errors that share a code. */
    readonly errorCause = "",
  ) {
    super(message);
  }

  get isInvalidToken(): boolean {
    return this.errorCause === "invalid-token";
  }

  /** Whether the same request can succeed once the server or the cluster is back. */
  get isOutage(): boolean {
    const reasons = ["", "sealed", "uninitialized", "no-leader", "lagging"];
    return this.status === 0 || (this.status > 500 && reasons.includes(this.reason));
  }
}

export function isOutcomeUnknown(error: unknown): boolean {
  return error instanceof ApiError ? error.isOutcomeUnknown : error instanceof Error && isOutcomeUnknown(error.cause);
}

let sessionToken = "";
let recover = async (_message: string) => {};
let recovery: Promise<void> | undefined;

export function currentToken(): string {
  return sessionToken;
}

export function setToken(token: string): void {
  sessionToken = token;
}

/** Requests wait for `handler`, and are sent again if it has set another token. */
export function onInvalidToken(handler: typeof recover): void {
  recover = handler;
}

/** Sends a POST, or a GET if there is no body, and returns the text of a successful response. */
export async function send(target: string, body: string | undefined, options: Options = {}): Promise<string> {
  const token = options.token ?? sessionToken;
  try {
    return await sendOnce(target, body, { ...options, token });
  } catch (error) {
    if (options.token !== undefined || !(error instanceof ApiError && error.isInvalidToken)) throw error;
    if (token === sessionToken) {
      recovery ??= recover(error.message).finally(() => {
        recovery = undefined;
      });
      await recovery;
    }
    if (!sessionToken || token === sessionToken) throw error;
    // A request that was rejected for its token has had no effect.
    return send(target, body, options);
  }
}

let unconfirmed: { request: string; requestId: string; isOutcomeUnknown: boolean } | undefined;

/** Makes the next write a new one, even if it equals the last. */
export function forgetUnconfirmedWrite(): void {
  unconfirmed = undefined;
}

/** A write that repeats the previous, unconfirmed one gets its ID, so that Nexus applies it only once. */
export async function sendWrite(target: string, body: string): Promise<string> {
  const request = target + body;
  const earlier = unconfirmed?.request === request ? unconfirmed : undefined;
  const requestId = earlier?.requestId ?? crypto.randomUUID();
  unconfirmed = undefined;
  try {
    return await send(target, body, { requestId });
  } catch (error) {
    // These statuses say nothing about an earlier attempt.
    if (error instanceof ApiError && ([0, 423, 429].includes(error.status) || error.status >= 500)) {
      error.isOutcomeUnknown =
        Boolean(earlier?.isOutcomeUnknown) ||
        (["", "timeout", "no-leader"].includes(error.reason) && !error.code.startsWith("tenant_"));
      unconfirmed = { request, requestId, isOutcomeUnknown: error.isOutcomeUnknown };
    }
    throw error;
  }
}

async function sendOnce(target: string, body: string | undefined, options: Options): Promise<string> {
  const { asOf, token, requestId } = options;
  // A dialog cannot be closed while it waits for a write.
  const signal = requestId ? AbortSignal.timeout(WRITE_TIMEOUT_MILLIS) : options.signal;
  const headers = new Headers({ "Content-Type": "application/json" });
  if (token) headers.set("Authorization", `Bearer ${token}`);
  if (asOf) headers.set("X-Spike-As-Of", asOf);
  if (requestId) headers.set("X-Spike-Request-Id", requestId);
  let response: Response;
  let text: string;
  try {
    response = await fetch(target, { method: body === undefined ? "GET" : "POST", headers, body, signal });
    text = await response.text();
  } catch {
    throw new ApiError("the server did not respond; check that it is running");
  }
  if (response.ok) return text;
  const header = (name: string) => response.headers.get(`X-Spike-${name}`) ?? "";
  const message = header("Message") || `the server responded with status ${response.status}`;
  const code = /"err":"(\w+)"/.exec(text)?.[1];
  const cause = header("Cause") || "other";
  throw new ApiError(message, response.status, code, header("Reason"), header("Request-Id"), cause);
}
