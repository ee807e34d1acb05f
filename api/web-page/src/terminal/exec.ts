import { type Api, Refusal, reason } from "../api/api";

/** The channels of Kubernetes' protocol for commands. Each message begins with the number of one. */
export const STDIN = 0;
export const STDOUT = 1;
export const RESULT = 3;
export const SIZE = 4;

export const PROTOCOL = "v5.channel.k8s.io";

/** The words of a command. As in a shell, quotes keep spaces in a word. A quote that is never closed is a character. */
export function words(command: string): string[] {
  const all = command.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? [];
  return all.map((word) => word.replaceAll(/"([^"]*)"|'([^']*)'/g, "$1$2"));
}

/** The path that runs a command with a terminal. */
export function execPath(pod: string, container: string, command: string): string {
  const query = new URLSearchParams({ container, stdin: "true", stdout: "true", tty: "true" });
  for (const word of words(command)) query.append("command", word);
  return `${pod}/exec?${query}`;
}

export function message(channel: number, content: string | Uint8Array): Uint8Array<ArrayBuffer> {
  const bytes = typeof content === "string" ? new TextEncoder().encode(content) : content;
  const all = new Uint8Array(bytes.length + 1);
  all[0] = channel;
  all.set(bytes, 1);
  return all;
}

/** Sends to a socket. What is typed while that connects is sent when it is open. */
export function sender(socket: WebSocket): (message: Uint8Array<ArrayBuffer>) => void {
  const early: Uint8Array<ArrayBuffer>[] = [];
  socket.addEventListener("open", () => {
    for (const one of early.splice(0)) socket.send(one);
  });
  return (one) => {
    if (socket.readyState === socket.CONNECTING) early.push(one);
    else if (socket.readyState === socket.OPEN) socket.send(one);
  };
}

/** What the server says at the end of a command. */
export function ending(status: Uint8Array): string {
  const { status: result, message } = JSON.parse(new TextDecoder().decode(status));
  return result === "Success" ? "The command has ended." : `The command has failed: ${message}`;
}

/** Why a WebSocket was not opened. Browsers do not tell, so this asks the server again in another way. */
export async function refusal(api: Api, path: string): Promise<string> {
  const failure = await api.get(path).catch((caught: unknown) => caught);
  const hasReason = !(failure instanceof Refusal && failure.code === 400) && failure instanceof Error;
  return hasReason ? reason(failure) : "Cannot connect to the container. It may not be running.";
}
