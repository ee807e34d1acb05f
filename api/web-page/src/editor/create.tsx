import { useState } from "preact/hooks";
import { useAttempt } from "../actions/attempt";
import { type Kind, kindKey } from "../api/discovery";
import type { KubeObject } from "../api/objects";
import { useCluster } from "../shell/context";
import { go, objectPath } from "../shell/route";
import { Action, Dialog, Problem } from "../ui";
import { check, create, plan, refuseErrorsOfText } from "./creation";
import { useDraft } from "./drafts";
import { documents } from "./outline";
import { template } from "./template";
import { YamlField } from "./yaml-field";

/** A button that creates objects from YAML or JSON. The text may have several, of any kinds. */
export default function Create({ kind }: { kind?: Kind | undefined }) {
  const { kinds, moment, namespace: chosen, can } = useCluster();
  const [isOpen, setOpen] = useState(false);
  const namespace = chosen || "default";
  const mayCreate = (one: Kind) => one.verbs.includes("create") && can("create", one, one.namespaced ? namespace : "");
  const first = kind ?? kinds.find((one) => one.namespaced && one.verbs.includes("list") && mayCreate(one));
  if (moment !== null || !first || !mayCreate(first)) return null;
  return (
    <>
      <button type="button" onClick={() => setOpen(true)}>
        Create
      </button>
      {isOpen && <Creation kind={first} namespace={namespace} close={() => setOpen(false)} />}
    </>
  );
}

function Creation({ kind, namespace, close }: { kind: Kind; namespace: string; close: () => void }) {
  const { now, kinds } = useCluster();
  const [draft, keep] = useDraft(`new ${kindKey(kind)}`);
  const { busy, said, problem, attempt, forget } = useAttempt();
  const [created, setCreated] = useState<string[]>([]);
  const base = template(kind, namespace);
  const text = draft?.text ?? base;
  // The parser is large, and every list has this button.
  const read = async () => {
    const { manifests, joined } = await import("./manifest");
    return { all: manifests(text).map((one) => plan(kinds, one, namespace)), joined };
  };
  const submit = () =>
    attempt(async () => {
      const { all, joined } = await read();
      if (all.length === 0) return "The text has no objects.";
      if (all.length > 1) await refuseErrorsOfText(now, all);
      let page = "";
      for (const [index, one] of all.entries()) {
        const { metadata }: KubeObject = await (await create(now, one, false)).json();
        setCreated((before) => [...before, `${one.kind.kind} ${metadata.name}`]);
        // After a refusal, the text has only what is still to be created.
        const rest = joined(all.slice(index + 1).map(({ manifest }) => manifest));
        keep(rest === "" ? null : { base, text: rest });
        page = objectPath(one.kind, metadata.namespace, metadata.name);
      }
      close();
      go({ path: page });
      return "";
    });
  const type = (typed: string) => {
    keep({ base, text: typed });
    if (said !== "") forget();
  };
  const canAct = !busy && documents(text).length > 0;
  return (
    <Dialog title="Create from YAML" onClose={close}>
      <div class="editor editor-wide">
        <p class="muted">
          JSON works too. Ctrl+Space completes. A line with --- separates objects. Those without a namespace go to{" "}
          <b>{namespace}</b>.
        </p>
        <YamlField label="YAML of the new objects" text={text} readOnly={busy} onInput={type} />
        <Problem text={problem} />
        <p role="status">{said || (created.length > 0 ? `Created: ${created.join(", ")}.` : "")}</p>
      </div>
      <div class="confirm-buttons">
        <Action act={() => type(base)} can={!busy && draft !== undefined}>
          Discard changes
        </Action>
        <Action act={() => attempt(async () => check(now, (await read()).all))} can={canAct}>
          Check
        </Action>
        <button type="button" class="primary" aria-disabled={!canAct} onClick={() => canAct && submit()}>
          Create
        </button>
      </div>
    </Dialog>
  );
}
