import { href } from "../lib/route";

/** The parameters that name a secret or a folder, on its own page and on its Access tab. */
export type PathParams = { path: string } | { prefix: string };

export function PathTabs({ of, current }: { of: PathParams; current: "contents" | "access" }) {
  const isSecret = "path" in of;
  return (
    <nav class="tabs" aria-label={isSecret ? "Views of this secret" : "Views of this folder"}>
      <a href={href(isSecret ? "secret" : "secrets", of)} aria-current={current === "contents" ? "page" : undefined}>
        Contents
      </a>
      <a href={href("path-access", of)} aria-current={current === "access" ? "page" : undefined}>
        Access
      </a>
    </nav>
  );
}
