/** The API accepts these for SPIKE's Go clients. Here the user has most likely left the folder as the path. */
export function checkNewPath(path: string): void {
  if (/^\/|\/$/.test(path)) throw new Error("the path must start with a folder or name, and end with a name, not '/'");
  if (path.includes("//")) throw new Error("the path must not contain '//', which Vault clients cannot address");
}

/** The tenant that a path belongs to; empty for the system tenant. */
export function tenantOf(path: string): string {
  return /^tenants\/([^/]+)\//.exec(path)?.[1] ?? "";
}

/** The prefix of all paths in a secret's tenant. */
export function tenantRoot(path: string): string {
  return /^tenants\/[^/]+\//.exec(path)?.[0] ?? "";
}

/** Whether a grant on this path is about a transit key. */
export function isTransitKey(path: string): boolean {
  return path.startsWith(`${tenantRoot(path)}transit:`);
}
