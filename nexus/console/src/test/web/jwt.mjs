// The signing key of the tests' issuers that have static keys.
const keys = await crypto.subtle.generateKey({ name: "ECDSA", namedCurve: "P-256" }, true, ["sign"]);

export const JWKS = JSON.stringify({ keys: [{ ...(await crypto.subtle.exportKey("jwk", keys.publicKey)), kid: "1" }] });

/** @param {object} claims */
export async function signJwt(claims) {
  const iat = Math.floor(Date.now() / 1000);
  const signed = [
    { alg: "ES256", kid: "1" },
    { aud: "spike", iat, exp: iat + 600, ...claims },
  ]
    .map((part) => Buffer.from(JSON.stringify(part)).toString("base64url"))
    .join(".");
  const signature = await crypto.subtle.sign({ name: "ECDSA", hash: "SHA-256" }, keys.privateKey, Buffer.from(signed));
  return `${signed}.${Buffer.from(signature).toString("base64url")}`;
}
