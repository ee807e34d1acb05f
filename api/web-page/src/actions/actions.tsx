import type { ComponentType } from "preact";
import { useState } from "preact/hooks";
import { kindKey } from "../api/discovery";
import type { ObjectProps } from "../api/objects";
import { useCluster } from "../shell/context";
import { UndoButton } from "../time/undo";
import { Cordon, Delete, type DialogProps, Restart, Resume, Scale, Uncordon } from "./dialogs";
import { Drain } from "./drain-dialog";
import { type ActionName, offered } from "./offered";
import "./actions.css";

const DIALOGS: Record<ActionName, ComponentType<DialogProps>> = { Scale, Restart, Resume, Cordon, Uncordon, Drain, Delete };

/** The buttons that change an object. Each asks first. */
export default function Actions(props: ObjectProps) {
  // A question about one object must not be answered for the next one of its name.
  return <Buttons key={props.object.metadata.uid} {...props} />;
}

function Buttons(props: ObjectProps) {
  const cluster = useCluster();
  const { namespace, name, ownerReferences } = props.object.metadata;
  const names = offered(cluster, props);
  const [open, setOpen] = useState<ActionName | null>(null);
  const [said, setSaid] = useState("");
  if (names.length === 0) return null;
  // What a controller writes is undone at the object that it follows.
  const hasUndo = cluster.canRead("/troupe/events") && !ownerReferences?.some(({ controller }) => controller);
  const Open = open && DIALOGS[open];
  const close = (isDone: boolean) => {
    setSaid(isDone ? `${open}: the server has accepted it.` : "");
    setOpen(null);
  };
  return (
    <div class="object-actions">
      {hasUndo && <UndoButton options={{ object: `${kindKey(props.kind)}/${name}`, namespace }} about="the last change" />}
      {names.map((name) => (
        <button
          key={name === "Uncordon" ? "Cordon" : name}
          type="button"
          class={name === "Delete" ? "danger" : ""}
          onClick={() => setOpen(name)}
        >
          {name}
        </button>
      ))}
      <span role="status" class="visually-hidden">
        {said}
      </span>
      {Open && <Open {...props} close={close} />}
    </div>
  );
}
