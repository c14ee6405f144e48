// The rules of EnvFile.java and TextFile.java. The tests of both parsers run dotenv-cases.json.
// Parsing here keeps a file in the browser until the user saves it.

const MAX_BYTES = 2 * 1024 * 1024;
const MAX_KEY_BYTES = 250;

/** Java's `\s`, `Character.isWhitespace` and `.`, which all differ from JavaScript's. */
const S = " \\t\\n\\v\\f\\r";
const WHITESPACE = `[${S}\\x1c-\\x1f\\u1680\\u2000-\\u2006\\u2008-\\u200a\\u2028\\u2029\\u205f\\u3000]`;
const DOT = "[^\\n\\r\\x85\\u2028\\u2029]";

const IS_WHITESPACE = new RegExp(WHITESPACE);
const KEY_SEGMENT = `[^${S}=:'"\`$#]+`;
const ASSIGNMENT_START = new RegExp(
  `^(?:export[ \\t]+)?(${KEY_SEGMENT}(?::${KEY_SEGMENT})*)[ \\t]*(?:=|:(?=[${S}]|[\\x85\\u2028\\u2029]?$))`,
);
const REFERENCE = /\$(?:\{([^}\n]*)}|([A-Za-z_]\w*))/g;
const REFERENCE_WITH_DEFAULT = new RegExp(`^([A-Za-z_]\\w*)(:?)-(${DOT}*)$`);
const COMPLEX_DEFAULT = /\$\{\w+:?-[^}{$'"]*(?:[{$'"]|$)/;
const PROPERTIES_COMMENT = /^(?:!|#\w{3} \w{3} \d\d \d\d:\d\d:\d\d \S+ \d{4})/;
const PROPERTIES_VALUE = /\\(?:[=:#! ]|u[\da-fA-F]{4})|[ \t,]\\$|\$\{[\w.]+:[^-?+=]/;
const AFTER_QUOTE = new RegExp(`^;?[${S}]*(?:[${S}]#.*)?$`, "s");
const SOPS_MAC = /(?:"mac"\s*:\s*"|^[ \t]+mac: "?|^sops_mac=|^mac *= )ENC\[AES256_GCM,/m;
const SINGLE_QUOTE_ADVICE = "; use single quotes for a literal value";
const PROPERTIES_ERROR = `this looks like a .properties file; ${advice("properties")}, or in a .env file, put the value in single quotes`;

function advice(format: string): string {
  return `use 'spike secret put PATH --file FILE --file-format ${format}'`;
}

export interface EnvFile {
  /** At least one, in file order. */
  values: Map<string, string>;
  notices: string[];
}

/** Errors give the line number but never its text, which may be secret. */
export async function readEnvFile(file: File): Promise<EnvFile> {
  const { name } = file;
  const format = /\.(properties|json|ya?ml)$/.exec(name.toLowerCase())?.[1]?.replace("yml", "yaml");
  if (format) throw new Error(`${name}: is not named like a .env file; ${advice(format)}.`);
  if (file.size > MAX_BYTES) throw new Error(`${name}: is larger than the limit of ${MAX_BYTES} bytes.`);
  const text = decode(name, new Uint8Array(await file.arrayBuffer()));
  const encrypted = new Error(`${name}: is still encrypted with sops; import the output of 'sops decrypt FILE'.`);
  let parsed: EnvFile;
  try {
    parsed = new Parser(name, text).parse();
  } catch (error) {
    throw SOPS_MAC.test(text) ? encrypted : error;
  }
  if (parsed.values.get("sops_mac")?.startsWith("ENC[")) throw encrypted;
  return parsed;
}

function decode(name: string, bytes: Uint8Array): string {
  let text: string;
  try {
    text = new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    const repaired = new TextDecoder().decode(bytes);
    throw syntaxError(name, repaired, repaired.indexOf("\ufffd"), "invalid UTF-8; save the file as UTF-8");
  }
  return text.includes("\n") ? text : text.replaceAll("\r", "\n");
}

function syntaxError(name: string, text: string, position: number, reason: string): Error {
  return new Error(`${name}, line ${text.slice(0, position).split("\n").length}: ${reason}.`);
}

function keyError(key: string): string | undefined {
  if (/\p{Cc}/u.test(key)) return "key name must not contain control characters such as newlines and tabs";
  const { length } = new TextEncoder().encode(key);
  return length > MAX_KEY_BYTES ? `key name must be at most ${MAX_KEY_BYTES} bytes long, not ${length}` : undefined;
}

function skipWhitespace(text: string, from: number): number {
  let at = from;
  while (IS_WHITESPACE.test(text.charAt(at))) at++;
  return at;
}

function strip(text: string): string {
  let end = text.length;
  while (IS_WHITESPACE.test(text.charAt(end - 1))) end--;
  return text.slice(skipWhitespace(text, 0), end);
}

class Parser {
  private readonly values = new Map<string, string>();
  private readonly notices: string[] = [];
  private readonly lineByKey = new Map<string, number>();
  /** If all lines end in CRLF, CRs inside quotes are not part of the value. */
  private readonly hasCrlfEndings: boolean;
  private offset = 0;
  private line = 1;
  private linesCountedUpTo = 0;
  /** References can double the size with every line. */
  private expandedLength = 0;

  constructor(
    private readonly name: string,
    private readonly text: string,
  ) {
    this.hasCrlfEndings = text.includes("\r\n") && !text.replaceAll("\r\n", "").includes("\n");
  }

  parse(): EnvFile {
    const { text, values, notices } = this;
    while (true) {
      this.offset = skipWhitespace(text, this.offset);
      if (this.offset === text.length) break;
      if (PROPERTIES_COMMENT.test(this.restOfLine())) throw this.error(this.offset, PROPERTIES_ERROR);
      if (text[this.offset] === "#") this.offset = this.lineEnd();
      else this.parseAssignment();
    }
    if (values.size === 0) throw new Error(`${this.name}: contains no KEY=value lines.`);
    return { values, notices };
  }

  private error(position: number, reason: string): Error {
    return syntaxError(this.name, this.text, position, reason);
  }

  private lineEnd(): number {
    const end = this.text.indexOf("\n", this.offset);
    return end < 0 ? this.text.length : end;
  }

  private restOfLine(): string {
    return this.text.slice(this.offset, this.lineEnd());
  }

  private isQuote(position: number): boolean {
    return this.text[position] === "'" || this.text[position] === '"';
  }

  private parseAssignment(): void {
    const { text, offset: begin } = this;
    for (; this.linesCountedUpTo < begin; this.linesCountedUpTo++) {
      if (text[this.linesCountedUpTo] === "\n") this.line++;
    }
    const [start, key] = ASSIGNMENT_START.exec(this.restOfLine()) ?? [];
    if (text[begin] === "{") throw this.error(begin, `this looks like JSON; ${advice("json")}`);
    if (start ? start.endsWith(":") : text.startsWith("---", begin)) {
      throw this.error(begin, `this looks like YAML; ${advice("yaml")}, or write KEY=value`);
    }
    if (!start || !key) throw this.error(begin, "expected KEY=value");
    if (key.includes("\\")) throw this.error(begin, PROPERTIES_ERROR);
    const invalid = keyError(key);
    if (invalid) throw this.error(begin, invalid);
    this.offset += start.length;
    while (text[this.offset] === " " || text[this.offset] === "\t") this.offset++;
    let value: string;
    if (text[this.offset] === "`") {
      value = this.parseBackticked();
    } else if (this.isQuote(this.offset)) {
      value = this.parseQuoted();
    } else {
      value = this.parseUnquoted(key, this.offset > begin + start.length);
    }
    if (value.includes("\0")) throw this.error(begin, "the value contains a NUL character");
    const before = this.lineByKey.get(key);
    if (before && value !== this.values.get(key)) {
      this.notices.push(`${this.name}: line ${this.line} overrides the value from line ${before} for ${key}`);
    }
    this.lineByKey.set(key, this.line);
    this.values.set(key, value);
  }

  private parseUnquoted(key: string, spaceBefore: boolean): string {
    const begin = this.offset;
    const rest = this.restOfLine();
    this.offset = this.lineEnd();
    // A '#' after a space starts a comment; directly after '=' it is part of the value.
    const comment = rest.search(spaceBefore ? /(?:^|[ \t])#/ : /[ \t]#/);
    const value = strip(comment < 0 ? rest : rest.slice(0, comment));
    const isContinued = value.endsWith("\\") && /^\n[ \t]/.test(this.text.slice(this.offset, this.offset + 2));
    if (PROPERTIES_VALUE.test(value) || isContinued || (key.includes(".") && (comment >= 0 || value.includes("\\")))) {
      throw this.error(begin, PROPERTIES_ERROR);
    }
    if (/^[“”‘’„]/.test(value)) throw this.error(begin, "the value starts with a typographic quote; use ' or \"");
    if (value.startsWith("-----BEGIN ") && !value.includes("-----END ")) {
      throw this.error(begin, "a multi-line value must be quoted");
    }
    return this.expandReferences(value, begin);
  }

  /** One quoted string, or adjacent ones joined as in a shell. */
  private parseQuoted(): string {
    const begin = this.offset;
    let value = "";
    while (this.isQuote(this.offset)) {
      value += this.text[this.offset++] === "'" ? this.parseSingleQuoted(begin) : this.parseDoubleQuoted(begin);
      if (this.text.startsWith("\\'", this.offset)) {
        value += "'";
        this.offset += 2;
      }
    }
    return this.finishQuotedValue(value);
  }

  private parseBackticked(): string {
    const begin = this.offset;
    const end = this.text.indexOf("`", begin + 1);
    if (end < 0) throw this.error(begin, "missing closing quote");
    this.offset = end + 1;
    return this.finishQuotedValue(this.text.slice(begin + 1, end));
  }

  private finishQuotedValue(value: string): string {
    if (!AFTER_QUOTE.test(this.restOfLine())) throw this.error(this.offset, "unexpected text after the closing quote");
    this.offset = this.lineEnd();
    return this.hasCrlfEndings ? value.replaceAll("\r\n", "\n") : value;
  }

  private parseSingleQuoted(begin: number): string {
    let value = "";
    while (true) {
      const quote = this.text.indexOf("'", this.offset);
      if (quote < 0) throw this.error(begin, "missing closing quote");
      const segment = this.text.slice(this.offset, quote);
      this.offset = quote + 1;
      if (!segment.endsWith("\\") || this.canFollowClosingQuote(this.offset)) return value + segment;
      value += `${segment.slice(0, -1)}'`;
    }
  }

  private canFollowClosingQuote(position: number): boolean {
    const next = this.text.slice(position, position + 2);
    return /^(?:$|['";]|\\')/.test(next) || IS_WHITESPACE.test(next.charAt(0));
  }

  private parseDoubleQuoted(begin: number): string {
    const { text } = this;
    let value = "";
    let segment = "";
    for (; this.offset < text.length && text[this.offset] !== '"'; this.offset++) {
      const next = text[this.offset + 1] ?? " ";
      const escaped = text[this.offset] === "\\" ? 'nr"\\`$'.indexOf(next) : -1;
      if (escaped < 0) {
        segment += text[this.offset];
        continue;
      }
      this.offset++;
      if (next === "$" || next === "`") {
        value += this.expandReferences(segment, begin) + next;
        segment = "";
      } else {
        segment += '\n\r"\\'[escaped];
      }
    }
    if (this.offset === text.length) throw this.error(begin, "missing closing quote");
    this.offset++;
    return value + this.expandReferences(segment, begin);
  }

  private expandReferences(value: string, position: number): string {
    if (/\$\(|`[^`]*`/.test(value)) {
      throw this.error(position, `command substitution is not supported${SINGLE_QUOTE_ADVICE}`);
    }
    if (value.includes("$$")) {
      throw this.error(position, `Compose reads $$ as one dollar sign, and other tools do not${SINGLE_QUOTE_ADVICE}`);
    }
    if (COMPLEX_DEFAULT.test(value)) {
      throw this.error(position, "tools disagree on a default with $, braces or quotes; write the value itself");
    }
    return value.replace(REFERENCE, (reference, braced: string | undefined, bare: string) => {
      if (braced === undefined) {
        if (this.values.has(bare)) {
          this.notices.push(
            `${this.name}: line ${this.line}: $KEY is kept as text; write \${KEY} to expand an earlier key`,
          );
        }
        return reference;
      }
      const [, key = braced, colon, fallback] = REFERENCE_WITH_DEFAULT.exec(braced) ?? [];
      const earlier = this.values.get(key);
      const replacement = earlier === "" && colon ? fallback : (earlier ?? fallback);
      if (replacement === undefined) {
        throw this.error(position, `\${...} refers to a key that no earlier line defines${SINGLE_QUOTE_ADVICE}`);
      }
      this.expandedLength += replacement.length;
      if (this.expandedLength > MAX_BYTES) throw this.error(position, "the expanded values are too large for a secret");
      return replacement;
    });
  }
}
