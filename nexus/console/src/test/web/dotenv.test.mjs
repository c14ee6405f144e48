// EnvFileTest runs the same cases against the CLI's parser.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { test } from "node:test";

const source = execFileSync("target/webjars/esbuild", ["src/main/web/lib/dotenv.ts", "--format=esm"]);
/** @type {typeof import("../../main/web/lib/dotenv")} */
const { readEnvFile } = await import(`data:text/javascript;base64,${source.toString("base64")}`);

/** @param {string} text */
function read(text, encoding = "UTF-8") {
  const bytes = Buffer.from(text, encoding === "UTF-8" ? "utf8" : encoding === "ISO-8859-1" ? "latin1" : "utf16le");
  return readEnvFile(new File([bytes], "-"));
}

test("results match the CLI's parser", async () => {
  const cases = JSON.parse(readFileSync("src/test/web/dotenv-cases.json", "utf8"));
  assert.notEqual(cases.length, 0);
  for (const { file, encoding, error, values, notices } of cases) {
    if (error) await assert.rejects(read(file, encoding), { message: error });
    else assert.deepEqual(await read(file, encoding), { values: new Map(Object.entries(values)), notices });
  }
});

test("encrypted and oversized files are rejected", async () => {
  await assert.rejects(read("K=ENC[AES256_GCM,data:x]\nsops_mac=ENC[AES256_GCM,data:y]\n"), /still encrypted/);
  await assert.rejects(read(`K=${"v".repeat(2 << 20)}`), /larger than the limit/);
  await assert.rejects(read(`K=v\n${`K=\${K}\${K}\n`.repeat(64)}`), /line \d+: the expanded values are too large/);
});
