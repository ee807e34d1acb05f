import { type Api, answerOf, longer, pause, pauseAfter, Refusal, SHORTEST_PAUSE } from "./api";
import { type KubeObject, title } from "./objects";
import { type Watch, watchResponse, watchSocket } from "./watch";

/** A column of a table as the server prints it. Those with a priority above 0 belong to `kubectl get -o wide`. */
export interface Column {
  name: string;
  type: string;
  description?: string;
  priority?: number;
}

/** An object. From a table it has only its metadata, and the cells of its row. */
export interface Row extends KubeObject {
  cells?: unknown[];
  /** when the cells were printed, in milliseconds */
  printed?: number;
}

/** A list, a table or one object. */
export interface Answer {
  apiVersion?: string;
  kind?: string;
  metadata: { resourceVersion?: string };
  items?: KubeObject[];
  columnDefinitions?: Column[] | null;
  rows?: { cells: unknown[]; object: KubeObject }[] | null;
}

export const TABLE = "application/json;as=Table;v=v1;g=meta.k8s.io,application/json";

/** For those who may list a collection and cannot watch it. */
const POLL_MILLIS = 10_000;

/** The server sends a bookmark each minute. */
const SILENCE_MILLIS = 150_000;

/** Ends a watch that is silent for too long, since a dead connection may never report its end. */
async function whileHeard(signal: AbortSignal, run: (signal: AbortSignal, heard: () => void) => Promise<void>): Promise<void> {
  const silence = new AbortController();
  let timer: ReturnType<typeof setTimeout> | undefined;
  try {
    await new Promise<void>((resolve, reject) => {
      const heard = () => {
        clearTimeout(timer);
        timer = setTimeout(() => {
          resolve();
          silence.abort();
        }, SILENCE_MILLIS);
      };
      heard();
      run(AbortSignal.any([signal, silence.signal]), heard).then(resolve, reject);
    });
  } finally {
    clearTimeout(timer);
  }
}

export interface Follower {
  /** receives all objects after each change; the map stays the same */
  changed(objects: Map<string, Row>, columns: Column[]): void;
  failed(failure: unknown): void;
}

function rowsOf(answer: Answer, isList: boolean): Row[] {
  const printed = Date.now();
  // A custom kind may have this name too.
  const isTable = answer.kind === "Table" && answer.apiVersion === "meta.k8s.io/v1";
  if (isTable) return (answer.rows ?? []).map(({ cells, object }) => ({ ...object, cells, printed }));
  if (!isList) return [answer as KubeObject];
  // The items of a list do not say what they are.
  const type = { apiVersion: answer.apiVersion, kind: answer.kind?.replace(/List$/, "") ?? "" };
  return (answer.items ?? []).map((item) => ({ ...type, ...item }));
}

/**
 * Follows a collection until the signal: lists it, and in the present watches its changes. Continues by itself after failures.
 *
 * @param watch a WebSocket cannot ask for a table, because a page cannot choose its headers
 */
export async function follow(
  api: Api,
  path: string,
  asTable: boolean,
  signal: AbortSignal,
  { changed, failed }: Follower,
  watch: Watch = asTable ? watchResponse(TABLE) : watchSocket,
): Promise<void> {
  const objects = new Map<string, Row>();
  let columns: Column[] = [];
  let revision = "";
  let wait = SHORTEST_PAUSE;
  while (!signal.aborted) {
    try {
      if (revision === "") {
        const list: Answer = await answerOf((attempt) => api.get(path, attempt, asTable ? TABLE : undefined), signal);
        if (signal.aborted) return;
        objects.clear();
        for (const row of rowsOf(list, true)) objects.set(title(row), row);
        columns = list.columnDefinitions ?? [];
        revision = list.metadata.resourceVersion || "0";
        changed(objects, columns);
      }
      if (api.past !== "") return;
      const query = `${path.includes("?") ? "&" : "?"}watch=true&allowWatchBookmarks=true&resourceVersion=${revision}`;
      await whileHeard(signal, (listening, heard) =>
        watch<Answer>(api, path + query, listening, ({ type, object }) => {
          heard();
          if (type !== "ERROR") wait = SHORTEST_PAUSE;
          const rows = type === "ERROR" || type === "BOOKMARK" ? [] : rowsOf(object, false);
          revision = type === "ERROR" ? "" : (object.metadata.resourceVersion ?? rows[0]?.metadata.resourceVersion ?? revision);
          for (const row of rows) {
            if (type === "DELETED") objects.delete(title(row));
            else objects.set(title(row), row);
          }
          if (rows.length > 0) changed(objects, columns);
        }),
      );
      await pause(wait, signal); // the server has ended the watch, as it does from time to time
      wait = revision === "" ? longer(wait) : SHORTEST_PAUSE;
    } catch (failure) {
      if (signal.aborted) return;
      const cannotWatch = revision !== "" && failure instanceof Refusal && [403, 405].includes(failure.code);
      if (!cannotWatch) failed(failure);
      revision = "";
      await pause(cannotWatch ? POLL_MILLIS : pauseAfter(failure, wait), signal);
      wait = longer(wait);
    }
  }
}
