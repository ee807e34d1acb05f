import { useEffect, useState } from "preact/hooks";
import { type Api, isPassing, pause } from "./api";

export interface Got<T> {
  value?: T;
  /** the server's refusal */
  failure?: unknown;
}

interface Options {
  accept?: string;
  /** how often it is read again in the present */
  everyMillis?: number;
  /** it is read again when this changes */
  version?: string;
}

const RETRY_MILLIS = 3000;

/** The JSON at a path; nothing for an empty one. The last answer stays while the next is read, and without a connection. */
export function useGet<T>(api: Api, path: string, { accept, everyMillis, version }: Options = {}): Got<T> {
  const [got, setGot] = useState<Got<T> & { path: string }>({ path });
  useEffect(() => {
    if (path === "") return;
    const end = new AbortController();
    const read = async () => {
      while (!end.signal.aborted) {
        let wait = api.past === "" ? everyMillis : undefined;
        try {
          const value: T = await (await api.get(path, end.signal, accept)).json();
          if (!end.signal.aborted) setGot({ path, value });
        } catch (failure) {
          if (isPassing(failure)) wait = RETRY_MILLIS;
          else if (!end.signal.aborted) setGot({ path, failure });
        }
        if (wait === undefined) return;
        await pause(wait, end.signal);
      }
    };
    void read();
    return () => end.abort();
  }, [api, path, accept, everyMillis, version]);
  return got.path === path ? got : {};
}
