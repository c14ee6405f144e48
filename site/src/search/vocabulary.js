/** Words that do not tell one question from another. */
export const STOP_WORDS = new Set(
  `a about also am an and any are as at be been best but by can could did do does for from had has have he her his how
  i if in into is it its just let me my need of on or our please s she should so some t that the their them then there
  these they this to us want was way we were what when where which why will with would you your`.split(/\s+/),
);

/** Spellings that count as one word, in pages and in queries. */
export const SPELLINGS = [
  [/\bsingle sign[- ]on\b/g, "sso"],
  [/(?<!(?:the|audit|raft) )\b(?:log|logs|logged|logging|sign|signs|signing)[- ]in\b/g, "login"],
  [/\bback(?:s|ed|ing)?[- ]up\b/g, "backup"],
  [/\broll(?:s|ed|ing)?[- ]back\b/g, "rollback"],
  [/\bset(?:s|ting)?[- ]up\b/g, "setup"],
  [/\b(?:cannot|\w+n['’]t)\b/g, "not"],
  [/\bleft\b/g, "leave"],
  [/\blost\b/g, "lose"],
  [/\bk8s\b/g, "kubernetes"],
  [/\bpostgres\b/g, "postgresql"],
  [/\bapps?\b/g, "application"],
  [/\bcerts?\b/g, "certificate"],
  [/\bsomebody\b/g, "someone"],
  [/\brecovery\b/g, "recover"],
];

/** A query word on the left also finds the manual's words on the right, with a lower score. */
export const SYNONYMS = {
  "give allow share permit": "grant give",
  "permission privilege rbac acl": "access policy",
  "team department": "group",
  "employee colleague coworker contractor staff user": "someone person people",
  "leave quit fired resigned offboard departed": "leaver leave",
  "leak breach hacked stolen compromised exposed": "leak compromise stolen incident",
  "password credential": "secret credential",
  "save create": "store write",
  "get fetch retrieve accessed viewed": "read",
  "remove delete wipe purge": "delete remove revoke erase",
  "change renew": "rotate replace",
  "accident accidentally oops wrong overwrote": "mistake undo",
  "revert rollback undelete": "undo rollback",
  "recover disaster": "restore",
  snapshot: "backup",
  "previous old": "earlier",
  update: "upgrade patch",
  "migrate switch": "import move",
  "down unavailable unreachable broken": "outage down",
  "dead died crashed": "failed lose",
  "server machine host": "node machine host",
  reboot: "restart",
  "locked unlock": "sealed unseal",
  "forbidden 403 unauthorized": "denied",
  "sso oidc saml ldap": "sso oidc provider",
  authenticate: "login",
  azure: "entra",
  "pipeline jenkins": "ci",
  "gui ui browser": "console",
  "locally laptop playground": "development",
  "download deploy": "install setup",
  "customer multitenancy": "tenant",
  "tls ssl https": "certificate tls",
  db: "database",
  "env dotenv": "environment env",
  "fast speed": "performance throughput",
  "big large maximum": "limit size",
  "notify subscribe": "watch",
  "secure safe": "threat",
  gitops: "git",
  mac: "macos",
};
