/** An answer of the API that is no success, with its message. */
export class Refusal extends Error {
  constructor(
    readonly code: number,
    message: string,
  ) {
    super(message);
  }
}

interface Status {
  message?: string;
  details?: { causes?: { reason?: string; message?: string; field?: string }[] };
}

/** The words for a refusal. Some messages are kept as Kubernetes has them, and only their causes name the line, field or budget. */
export function explanation(code: number, { message = `the server answered with ${code}`, details }: Status): string {
  const causes = (details?.causes ?? []).filter(({ reason }) => code === 400 || reason === "DisruptionBudget");
  if (causes.length > 0) return causes.map((cause) => [cause.field, cause.message].filter(Boolean).join(": ")).join("; ");
  // The server quotes the start of a body that it cannot read, in hexadecimal.
  return message.replace(/^(the object provided is unrecognized .*) \([0-9a-f]+(?: \.\.\.)?\)$/s, "$1");
}

/** Splits a stream of bytes into lines. @param longest what a line has beyond this many characters is replaced by `…` */
export async function* lines(
  body: ReadableStream<Uint8Array> | null,
  longest = Number.POSITIVE_INFINITY,
): AsyncGenerator<string> {
  if (body === null) return;
  const reader = body.getReader();
  const decoder = new TextDecoder();
  const cut = (line: string) => (line.length > longest ? `${line.slice(0, longest)}…` : line);
  let rest = "";
  try {
    for (;;) {
      const { done, value } = await reader.read();
      rest += done ? decoder.decode() : decoder.decode(value, { stream: true });
      const parts = rest.split("\n").map(cut);
      rest = parts.pop() ?? "";
      yield* parts;
      if (done) {
        if (rest !== "") yield rest;
        return;
      }
    }
  } finally {
    reader.releaseLock();
  }
}

/** The paths that the server also has for the past. */
const HAS_PAST = /^\/(apis?|openapi)(\/|\?|$)/;

/** Reads the API as one user, in the present or at one moment of the past. */
export class Api {
  /**
   * @param token empty if a proxy or the browser's client certificate names the user
   * @param past the path of a moment, such as `/troupe/at/4711@2026-12-01T17:50:00Z`; empty for the present
   */
  constructor(
    private readonly token: string,
    readonly past = "",
  ) {}

  /** The same user at a moment. Paths below `/troupe/` are not affected. */
  at(past: string): Api {
    return new Api(this.token, past);
  }

  async get(path: string, signal?: AbortSignal, accept = "application/json"): Promise<Response> {
    return this.send(path, { signal: signal ?? null, headers: { Accept: accept } });
  }

  async json<T>(path: string, signal?: AbortSignal): Promise<T> {
    return (await this.get(path, signal)).json();
  }

  async post(path: string, body: unknown, signal: AbortSignal | null = null): Promise<Response> {
    return this.send(path, { signal, method: "POST", body: JSON.stringify(body) });
  }

  /** Changes fields of an object with a JSON merge patch. */
  async patch(path: string, patch: unknown): Promise<Response> {
    const headers = { "Content-Type": "application/merge-patch+json" };
    return this.send(`${path}?fieldManager=troupe-web-page`, { method: "PATCH", body: JSON.stringify(patch), headers });
  }

  /** Replaces an object, or only asks whether the server would do so. It refuses unknown fields. */
  async put(path: string, yaml: string, onlyCheck: boolean): Promise<Response> {
    const query = `fieldManager=troupe-web-page&fieldValidation=Strict${onlyCheck ? "&dryRun=All" : ""}`;
    return this.send(`${path}?${query}`, { method: "PUT", body: yaml, headers: { "Content-Type": "application/yaml" } });
  }

  /** Who the user is. */
  async user(): Promise<{ username: string; groups?: string[] }> {
    const kind = { apiVersion: "authentication.k8s.io/v1", kind: "SelfSubjectReview" };
    const response = await this.send("/apis/authentication.k8s.io/v1/selfsubjectreviews", {
      method: "POST",
      body: JSON.stringify(kind),
    });
    return (await response.json()).status.userInfo;
  }

  /** The lines of a stream of JSON. */
  async *stream<T>(path: string, signal: AbortSignal, accept?: string): AsyncGenerator<T> {
    const response = await this.get(path, signal, accept);
    for await (const line of lines(response.body)) {
      if (line !== "") yield JSON.parse(line);
    }
  }

  /** Opens a WebSocket. The token is one of its protocols, since a page can choose no other header. */
  socket(path: string, protocol: string): WebSocket {
    const token = btoa(this.token).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
    const protocols = token === "" ? [protocol] : [protocol, `base64url.bearer.authorization.k8s.io.${token}`];
    const socket = new WebSocket(new URL(path, location.origin.replace("http", "ws")), protocols);
    socket.binaryType = "arraybuffer";
    return socket;
  }

  /** @throws Refusal unless the answer is a success */
  async send(path: string, request: RequestInit): Promise<Response> {
    const headers = new Headers({ Accept: "application/json", "Content-Type": "application/json", ...request.headers });
    if (this.token !== "") headers.set("Authorization", `Bearer ${this.token}`);
    const response = await fetch(HAS_PAST.test(path) ? this.past + path : path, { ...request, headers, cache: "no-store" });
    if (!response.ok) {
      const status = await response.json().catch(() => ({}));
      throw new Refusal(response.status, explanation(response.status, status));
    }
    return response;
  }
}

const FIRST_TIMEOUT = 10_000;

/**
 * The JSON of a request that may be repeated. A request to a node that has vanished neither ends nor fails, while a new one reaches
 * another node. The timeout doubles, so that a slow answer arrives too.
 */
export async function answerOf<T>(request: (signal: AbortSignal) => Promise<Response>, signal?: AbortSignal): Promise<T> {
  for (let timeout = FIRST_TIMEOUT; ; timeout *= 2) {
    const late = new AbortController();
    const timer = setTimeout(() => late.abort(), timeout);
    try {
      return await (await request(signal ? AbortSignal.any([signal, late.signal]) : late.signal)).json();
    } catch (failure) {
      if (!late.signal.aborted) throw failure;
    } finally {
      clearTimeout(timer);
    }
  }
}

export const SHORTEST_PAUSE = 1000;
const LONGEST_PAUSE = 15_000;
/** Roles change rarely. */
const FORBIDDEN_PAUSE = 60_000;

/** The texts of an answer's warnings. */
export function warnings(response: Response): string[] {
  const all = (response.headers.get("Warning") ?? "").matchAll(/299 \S+ "((?:[^"\\]|\\.)*)"/g);
  return [...all].map(([, text = ""]) => text.replaceAll(/\\(.)/g, "$1"));
}

/** Why a request has failed, in the server's words if it has answered. */
export const reason = (failure: unknown) => (failure instanceof Refusal ? failure.message : "no connection to the cluster");

/** Whether the cluster has not answered. A proxy in front of it says so with 502. */
export const isLost = (failure: unknown) => !(failure instanceof Refusal) || failure.code === 502;

/** Whether a write may have been done in spite of its failure. */
export const isUncertain = (failure: unknown) => !(failure instanceof Refusal) || failure.code >= 500;

/** Whether the same request may succeed soon. */
export const isPassing = (failure: unknown) => isLost(failure) || [429, 503, 504].includes((failure as Refusal).code);

/** How long to wait after a failure, if a pause of this length is due. */
export const pauseAfter = (failure: unknown, wait: number) =>
  failure instanceof Refusal && failure.code === 403 ? FORBIDDEN_PAUSE : wait;

/** The next pause after a failure. */
export const longer = (wait: number) => Math.min(2 * wait, LONGEST_PAUSE);

export const pause = (millis: number, signal: AbortSignal) =>
  new Promise<void>((resolve) => {
    const end = () => {
      clearTimeout(timer);
      signal.removeEventListener("abort", end);
      resolve();
    };
    const timer = setTimeout(end, signal.aborted ? 0 : millis);
    signal.addEventListener("abort", end);
  });
