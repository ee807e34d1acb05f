import { afterEach, expect, test, vi } from "vitest";
import { Api } from "../api/api";
import { ending, execPath, message, refusal, sender, words } from "./exec";

afterEach(() => vi.unstubAllGlobals());

test("a command is sent as words", () => {
  const path = execPath("/api/v1/namespaces/a/pods/b", "main", " ls  -l ");
  expect(path).toBe("/api/v1/namespaces/a/pods/b/exec?container=main&stdin=true&stdout=true&tty=true&command=ls&command=-l");
});

test("a message begins with its channel", () => {
  expect([...message(4, "é")]).toEqual([4, 0xc3, 0xa9]);
  expect([...message(0, Uint8Array.of(255))]).toEqual([0, 255]);
});

test("the result of a command", () => {
  const status = (value: object) => ending(new TextEncoder().encode(JSON.stringify(value)));
  expect(status({ status: "Success" })).toBe("The command has ended.");
  expect(status({ status: "Failure", message: "exit code 3" })).toBe("The command has failed: exit code 3");
});

test("a refusal has the server's words, although browsers hide them", async () => {
  const answer = (code: number, text: string) =>
    vi.stubGlobal("fetch", async () => new Response(JSON.stringify({ message: text }), { status: code }));
  answer(403, "pods is forbidden");
  expect(await refusal(new Api(""), "/exec")).toBe("pods is forbidden");
  answer(400, "Upgrade request required");
  expect(await refusal(new Api(""), "/exec")).toContain("It may not be running.");
});

test("quotes keep a word together", () => {
  expect(words(`sh -c 'echo "a  b"' --name="c d" '' it's`)).toEqual(["sh", "-c", 'echo "a  b"', "--name=c d", "", "it's"]);
});

test("what is typed before the connection is open is not lost", () => {
  const sent: number[] = [];
  const send = (bytes: Uint8Array) => sent.push(...bytes);
  const socket = Object.assign(new EventTarget(), { CONNECTING: 0, OPEN: 1, readyState: 0, send });
  const type = sender(socket as unknown as WebSocket);
  type(Uint8Array.of(1));
  expect(sent).toEqual([]);
  socket.readyState = socket.OPEN;
  socket.dispatchEvent(new Event("open"));
  type(Uint8Array.of(2));
  expect(sent).toEqual([1, 2]);
});
