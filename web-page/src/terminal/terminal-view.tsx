import { useEffect, useRef, useState } from "preact/hooks";
import type { Api } from "../api/api";
import { ending, execPath, PROTOCOL, RESULT, refusal } from "./exec";
import { ContainerChoice } from "./log-view";
import { containers, type KubeObject, pathOf } from "../api/objects";
import type { Screen } from "./terminal";

/** Runs a command in one of a pod's containers. */
export function TerminalView({ api, pod }: { api: Api; pod: KubeObject }) {
  const names = containers(pod);
  const [container, setContainer] = useState(names[0] ?? "");
  const [command, setCommand] = useState("sh");
  /** that of the running command; a new object for each start */
  const [session, setSession] = useState<{ path: string } | null>(null);
  const [said, setSaid] = useState("");
  const start = useRef<HTMLButtonElement>(null);
  const submit = (event: Event) => {
    event.preventDefault();
    setSaid("");
    setSession({ path: execPath(pathOf(pod), container, command) });
  };
  return (
    <>
      <form class="choices" onSubmit={submit}>
        <ContainerChoice names={names} name={container} choose={setContainer} />
        <label>
          Command <input value={command} required onInput={(event) => setCommand(event.currentTarget.value)} spellcheck={false} />
        </label>
        <button type="submit" ref={start}>
          Start
        </button>
        <span>Ctrl+Shift+L leaves the terminal.</span>
      </form>
      <p role="status">{said}</p>
      {session && <Session api={api} session={session} end={setSaid} leave={() => start.current?.focus()} />}
    </>
  );
}

interface Running {
  api: Api;
  session: { path: string };
  end: (why: string) => void;
  leave: () => void;
}

function Session({ api, session, end, leave }: Running) {
  const place = useRef<HTMLDivElement>(null);
  const leaving = useRef(leave);
  leaving.current = leave;
  useEffect(() => {
    let screen: Screen | undefined;
    let socket: WebSocket | undefined;
    let closed = false;
    const open = async () => {
      const { openScreen } = await import("./terminal");
      if (closed || place.current === null) return;
      socket = api.socket(session.path, PROTOCOL);
      const { OPEN } = WebSocket;
      const send = (message: Uint8Array<ArrayBuffer>) => socket?.readyState === OPEN && socket.send(message);
      screen = openScreen(place.current, send, () => leaving.current());
      connect(api, session.path, socket, screen, (why) => {
        if (!closed) end(why);
      });
    };
    open().catch((failure: Error) => end(failure.message));
    return () => {
      closed = true;
      socket?.close();
      screen?.close();
    };
  }, [api, session, end]);
  return <div class="terminal-place" ref={place} />;
}

function connect(api: Api, path: string, socket: WebSocket, screen: Screen, end: (why: string) => void): void {
  let why = "";
  socket.onopen = () => {
    why = "The connection has ended.";
    screen.started();
  };
  socket.onmessage = ({ data }: MessageEvent<ArrayBuffer>) => {
    const bytes = new Uint8Array(data);
    if (bytes[0] === RESULT) why = ending(bytes.subarray(1));
    else screen.write(bytes.subarray(1));
  };
  socket.onclose = async () => end(why === "" ? await refusal(api, path) : why);
}
