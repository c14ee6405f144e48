export const MINUTE = 60_000;
export const HOUR = 60 * MINUTE;
export const DAY = 24 * HOUR;

/** In milliseconds since the epoch; `until` is exclusive. */
export interface Range {
  since: number;
  until: number;
}

export function iso(time: number): string {
  return new Date(time).toISOString();
}

/** The form that date inputs and the URL use. All of the console's times are UTC. */
export function toInput(time: number): string {
  return iso(time).slice(0, 19);
}

export function fromInput(text: string): number {
  const time = Date.parse(`${text}Z`);
  if (Number.isNaN(time)) throw new Error(`'${text}' is not a time such as 2026-01-02T03:04:05`);
  return time;
}

/** Parses a period such as `1h` or `30d`. */
export function period(text: string): number {
  const match = /^([1-9]\d{0,3})([hd])$/.exec(text);
  if (!match) throw new Error(`'${text}' is not a period such as 1h or 30d`);
  return Number(match[1]) * (match[2] === "h" ? HOUR : DAY);
}

/** The value of the as-of header. As in the CLI, a time includes its whole last second. */
export function asOfHeader(asOf: string | undefined): string | undefined {
  return !asOf || isPosition(asOf) ? asOf : `${toInput(fromInput(asOf))}.999999999Z`;
}

export function isPosition(text: string): boolean {
  return /^\d+\.\d+$/.test(text);
}

/** Parses a duration such as `30m`, `8h` or `14d`. */
export function toSeconds(text: string): number {
  const match = /^([1-9]\d{0,3})m$/.exec(text);
  if (!match && !/^[1-9]\d{0,3}[hd]$/.test(text)) throw new Error(`'${text}' is not a duration such as 30m, 8h or 14d`);
  return (match ? Number(match[1]) * MINUTE : period(text)) / 1000;
}

/** Formats seconds as `8h`, `90m` or `20s`. */
export function duration(seconds: number): string {
  return seconds % 3600 === 0 ? `${seconds / 3600}h` : seconds % 60 === 0 ? `${seconds / 60}m` : `${seconds}s`;
}
