export interface Options {
  signal?: AbortSignal;
  /** A log position or an RFC 3339 time. */
  asOf?: string;
}

export class ApiError extends Error {
  constructor(
    message: string,
    /** 0 if there was no response. */
    readonly status = 0,
    readonly code = "",
    /** Why the node is not ready. */
    readonly reason = "",
    readonly requestId = "",
  ) {
    super(message);
  }
}

let token = "";
let onInvalidToken = (_message: string) => {};

export function authenticate(bearer: string, onInvalid: typeof onInvalidToken): void {
  token = bearer;
  onInvalidToken = onInvalid;
}

/** Sends a POST, or a GET if there is no body, and returns the text of a successful response. */
export async function send(target: string, body: string | undefined, { signal, asOf }: Options = {}): Promise<string> {
  const headers = new Headers({ "Content-Type": "application/json" });
  if (token) headers.set("Authorization", `Bearer ${token}`);
  if (asOf) headers.set("X-Spike-As-Of", asOf);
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
  if (response.status === 401 && message.startsWith("invalid token")) onInvalidToken(message);
  const code = /"err":"(\w+)"/.exec(text)?.[1];
  throw new ApiError(message, response.status, code, header("Reason"), header("Request-Id"));
}
