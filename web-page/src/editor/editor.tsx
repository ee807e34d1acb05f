import { useCallback, useEffect, useState } from "preact/hooks";
import { Action } from "./action";
import { type Api, Refusal, reason, warnings } from "../api/api";
import { type KubeObject, pathOf, title } from "../api/objects";
import { parseExactly, withoutOwners } from "./yaml";

interface Edited {
  api: Api;
  object: KubeObject;
  drafts: Map<string, string>;
}

const yaml = async (response: Response) => withoutOwners(parseExactly(await response.text()));

/** An object as YAML that can be changed. What is typed stays until it is saved or discarded. */
export function Editor({ api, object, drafts }: Edited) {
  const { uid } = object.metadata;
  const path = pathOf(object);
  const [text, setText] = useState(drafts.get(uid) ?? "");
  const [busy, setBusy] = useState(false);
  const [said, setSaid] = useState("");
  const [problem, setProblem] = useState("");
  /** the object as it is now, after somebody else has changed it */
  const [present, setPresent] = useState("");

  /** Shows the result of requests. */
  const attempt = useCallback(async (steps: () => Promise<string>) => {
    setBusy(true);
    setSaid("");
    setProblem("");
    setPresent("");
    try {
      setSaid(await steps());
    } catch (failure) {
      setProblem(reason(failure));
      return failure;
    } finally {
      setBusy(false);
    }
  }, []);
  const load = useCallback(
    () =>
      attempt(async () => {
        setText(await yaml(await api.get(path)));
        drafts.delete(uid);
        return "";
      }),
    [api, path, uid, drafts, attempt],
  );
  useEffect(() => {
    if (drafts.has(uid)) setSaid("These changes are not saved yet.");
    else void load();
  }, [uid, drafts, load]);

  const check = () => attempt(async () => ["The server accepts this.", ...warnings(await api.put(path, text, true))].join(" "));
  const save = async () => {
    const failure = await attempt(async () => {
      const response = await api.put(path, text, false);
      setText(await yaml(response));
      drafts.delete(uid);
      return ["Saved.", ...warnings(response)].join(" ");
    });
    if (failure instanceof Refusal && failure.code === 409) {
      setPresent(await api.get(path).then(yaml, reason));
    }
  };
  const type = (typed: string) => {
    setText(typed);
    drafts.set(uid, typed);
  };
  return (
    <>
      <textarea
        aria-label={`YAML of ${object.kind} ${title(object)}`}
        value={text}
        readOnly={busy}
        onInput={(event) => type(event.currentTarget.value)}
        spellcheck={false}
        autocapitalize="off"
        autocomplete="off"
        wrap="off"
      />
      <div class="choices">
        <Action act={check} can={!busy}>
          Check
        </Action>
        <Action act={save} can={!busy}>
          Save
        </Action>
        <Action act={load} can={!busy}>
          Discard changes
        </Action>
        <span role="status">{said}</span>
      </div>
      <p role="alert" class="problem">
        {problem}
      </p>
      {present !== "" && (
        <details open>
          <summary>The object as it is now</summary>
          <p>To replace it with your text, change the resourceVersion in your text to the one below.</p>
          {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a keyboard must be able to scroll it */}
          <pre tabIndex={0}>{present}</pre>
        </details>
      )}
    </>
  );
}
