import { useState } from "preact/hooks";
import { type EnvFile, readEnvFile } from "../lib/dotenv";
import { Input } from "./forms";
import { Notice } from "./states";

/** Reports undefined for a file that is rejected, so that an earlier file is not saved in its place. */
export function EnvFileInput({ onRead }: { onRead(values?: EnvFile["values"]): void }) {
  const [result, setResult] = useState<{ notices?: string[]; error?: string }>({});
  const read = async (file?: File) => {
    onRead(undefined);
    try {
      const parsed = file && (await readEnvFile(file));
      setResult({ notices: parsed?.notices });
      onRead(parsed?.values);
    } catch (error) {
      setResult({ error: (error as Error).message });
    }
  };
  return (
    <>
      <Input label=".env file" type="file" onChange={(event) => read(event.currentTarget.files?.[0])} />
      {result.error && <Notice tone="bad">{result.error}</Notice>}
      {Boolean(result.notices?.length) && <Notice tone="warning">{result.notices?.join(". ")}.</Notice>}
    </>
  );
}
