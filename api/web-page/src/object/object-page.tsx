import "./object.css";
import Actions from "../actions/actions";
import { apiVersionOf, type Kind, pathOf } from "../api/discovery";
import { hasDraft } from "../editor/drafts";
import { useStatus } from "../overview/failing";
import { useCluster } from "../shell/context";
import { plural } from "../shell/groups";
import { href, listPath, objectHref } from "../shell/route";
import { View } from "../shell/view";
import { failedGuard, GuardLinks, verdictText, verdictTone } from "../time/guard";
import { Badge, Empty, Problem } from "../ui";
import { Boundary } from "../ui/lazy";
import { tabsOf } from "./tabs";
import { useObject } from "./use-object";

interface Props {
  kind: Kind;
  namespace: string;
  name: string;
  tab: string;
}

/** One object, with its status, its actions and its tabs. */
export function ObjectPage({ kind, namespace, name, tab }: Props) {
  const cluster = useCluster();
  const { object, loaded, forbidden, problem } = useObject(kind, namespace, name);
  const isGone = loaded && object === undefined && !forbidden && problem === "";
  const tabs = tabsOf(cluster, kind, namespace, !isGone, cluster.moment === null && hasDraft(pathOf(kind, namespace, name)));
  const shown = tabs.find(({ id }) => id === tab) ?? tabs[0];
  const status = useStatus(object);
  const guard = object && failedGuard(object);
  const linkTo = (id: string) => objectHref(kind, namespace, name, id);
  const has = (id: string) => tabs.some((one) => one.id === id);
  const trail = (
    <nav class="trail" aria-label="Breadcrumbs">
      <a href={href({ path: listPath(kind) })}>{plural(kind)}</a>
      {namespace && <a href={href({ path: listPath(kind), ns: namespace })}>{namespace}</a>}
    </nav>
  );
  const aside = (
    <>
      {status && <Badge tone={status.tone}>{status.text}</Badge>}
      {isGone && <Badge tone="done">{cluster.moment ? "Did not exist" : "Does not exist"}</Badge>}
      <div class="view-head-end">{object && <Actions kind={kind} object={object} />}</div>
    </>
  );
  const content = () => {
    if (forbidden) return <Empty>You may not read this {kind.kind}.</Empty>;
    if (object === undefined && !isGone) return problem === "" && <Empty>Loading…</Empty>;
    if (shown && (object !== undefined || shown.id !== "")) {
      const metadata = { name, namespace: namespace || undefined, uid: "", resourceVersion: "" };
      return <shown.Content kind={kind} object={object ?? { apiVersion: apiVersionOf(kind), kind: kind.kind, metadata }} />;
    }
    return (
      <div class="card gone">
        <Empty>
          There {cluster.moment ? "was" : "is"} no {kind.kind} of this name{cluster.moment && " at this moment"}.
          {has("history") && " If there ever was one, the cluster remembers it."}
        </Empty>
        <div class="toolbar">
          {has("why") && (
            <a class="button primary" href={linkTo("why")}>
              Why is it gone?
            </a>
          )}
          {has("history") && (
            <a class="button" href={linkTo("history")}>
              Show its history
            </a>
          )}
        </div>
      </div>
    );
  };
  return (
    <View title={name} trail={trail} aside={aside}>
      <Problem text={problem} />
      {!forbidden && (
        <nav class="tabs" aria-label="Tabs">
          {tabs.map((one) => (
            <a key={one.id} href={linkTo(one.id)} aria-current={one === shown ? "page" : undefined}>
              {one.name}
            </a>
          ))}
        </nav>
      )}
      {status?.why && shown?.id === "" && (
        <p class={`cause ${status.tone}`}>
          {status.why}{" "}
          {has("why") && (
            <a class="cause-link" href={linkTo("why")}>
              Why?
            </a>
          )}
        </p>
      )}
      {guard && shown?.id === "" && (
        <p class={`cause ${verdictTone(guard.reason)}`}>
          {verdictText(guard.reason)}: {guard.message} <GuardLinks object={object} guard={guard} withChange={has("why")} />
        </p>
      )}
      <Boundary key={shown?.id}>{content()}</Boundary>
    </View>
  );
}
