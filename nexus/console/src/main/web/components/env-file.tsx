import { useRef, useState } from "preact/hooks";
import { api } from "../lib/api";
import { Input } from "./forms";
import { Loading, Notice } from "./states";

/** Its base64 form must fit into a request. */
const MAX_BYTES = 1_500_000;

async function parse(file: File) {
  const { name } = file;
  if (file.size > MAX_BYTES) throw new Error(`${name}: is larger than the limit of ${MAX_BYTES} bytes.`);
  const content = btoa(Array.from(new Uint8Array(await file.arrayBuffer()), (b) => String.fromCharCode(b)).join(""));
  const { entries, notices, rejection } = await api.parseEnv({ name, content }).catch((cause: Error) => {
    throw new Error(`${name} could not be read: ${cause.message}. Choose it again.`);
  });
  if (rejection) throw new Error(rejection);
  return { values: new Map(entries.map(({ key, value }) => [key, value])), notices };
}

/** Reports undefined for a file that is rejected, so that an earlier file is not saved in its place. */
export function EnvFileInput({ onRead }: { onRead(values?: Map<string, string>): void }) {
  const [result, setResult] = useState<{ notices?: string[]; error?: string; isLoading?: boolean }>({});
  const latest = useRef<File>();
  const read = async (input: HTMLInputElement) => {
    const file = input.files?.[0];
    latest.current = file;
    onRead(undefined);
    setResult({ isLoading: Boolean(file) });
    try {
      const parsed = file && (await parse(file));
      if (latest.current !== file) return;
      setResult({ notices: parsed?.notices });
      onRead(parsed?.values);
    } catch (error) {
      if (latest.current !== file) return;
      setResult({ error: (error as Error).message });
      // Otherwise choosing the same file again fires no event.
      input.value = "";
    }
  };
  return (
    <>
      <Input label=".env file" type="file" onChange={(event) => read(event.currentTarget)} />
      {result.isLoading && <Loading>Reading the file…</Loading>}
      {result.error && <Notice tone="bad">{result.error}</Notice>}
      {Boolean(result.notices?.length) && <Notice tone="warning">{result.notices?.join(". ")}.</Notice>}
    </>
  );
}
