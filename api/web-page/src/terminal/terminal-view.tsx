import { useEffect, useRef, useState } from "preact/hooks";
import type { Api } from "../api/api";
import { pathOf } from "../api/discovery";
import { containers, type ObjectProps } from "../api/objects";
import { useCluster } from "../shell/context";
import { Empty } from "../ui";
import { ending, execPath, PROTOCOL, RESULT, refusal, sender } from "./exec";
import type { Screen } from "./terminal";
import "./terminal.css";

/** Runs a command in one of a pod's containers. */
export default function TerminalView({ kind, object }: ObjectProps) {
  const { moment, can } = useCluster();
  if (moment !== null) return <Empty>A terminal exists only in the present.</Empty>;
  if (!can("create", kind, object.metadata.namespace, "exec")) return <Empty>You may not run commands in this pod.</Empty>;
  return <Commands key={object.metadata.uid} kind={kind} object={object} />;
}

function Commands({ kind, object }: ObjectProps) {
  const { now } = useCluster();
  const names = containers(object);
  const [container, setContainer] = useState(names[0] ?? "");
  const [command, setCommand] = useState("sh");
  /** that of the running command; a new object for each start */
  const [session, setSession] = useState<{ path: string } | null>(null);
  const [said, setSaid] = useState("");
  const start = useRef<HTMLButtonElement>(null);
  const submit = (event: Event) => {
    event.preventDefault();
    setSaid("");
    setSession({ path: execPath(pathOf(kind, object.metadata.namespace, object.metadata.name), container, command) });
  };
  return (
    <div class="terminal-view">
      <form class="toolbar" onSubmit={submit}>
        <label>
          Container{" "}
          <select value={container} onChange={(event) => setContainer(event.currentTarget.value)}>
            {names.map((name) => (
              <option key={name}>{name}</option>
            ))}
          </select>
        </label>
        <label>
          Command{" "}
          <input
            class="mono"
            value={command}
            required
            onInput={(event) => setCommand(event.currentTarget.value)}
            spellcheck={false}
            autocapitalize="off"
          />
        </label>
        <button type="submit" class="primary" ref={start}>
          Start
        </button>
        <span class="muted">Ctrl+Shift+L leaves the terminal. Leaving this tab may not end the command, so exit it first.</span>
        <span role="status">{said}</span>
      </form>
      <div class="terminal-frame">
        {session ? (
          <Session api={now} session={session} end={setSaid} leave={() => start.current?.focus()} />
        ) : (
          <p>Start runs the command in the container.</p>
        )}
      </div>
    </div>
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
      screen = openScreen(place.current, sender(socket), () => leaving.current());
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
