import "./lists.css";
import { useMemo } from "preact/hooks";
import { type Kind, kindByKey, kindKey } from "../api/discovery";
import type { Row } from "../api/follow";
import { condition, title } from "../api/objects";
import { useList } from "../api/use-list";
import { memory, type Usage, useUsage } from "../charts/usage";
import Create from "../editor/create";
import { A_POD_FAILS, isWorkload, useFailing } from "../overview/failing";
import { keyOf } from "../overview/troubles";
import { useCluster } from "../shell/context";
import { isCustom, plural } from "../shell/groups";
import { go, objectHref, useRoute } from "../shell/route";
import { View } from "../shell/view";
import { Empty, Problem } from "../ui";
import { LateInput } from "../ui/late-input";
import { type Field, fieldsOf, search, sort, withFailures } from "./cells";
import { isNarrow, Rows } from "./rows";

const NAMESPACE: Field = { name: "Namespace", text: ({ metadata }) => metadata.namespace ?? "" };

function usageFields(usage: Map<string, Usage>): Field[] {
  const field = (name: string, of: keyof Usage, format: (amount: number) => string): Field => ({
    name,
    value: (row) => usage.get(title(row))?.[of] ?? -1,
    text: (row) => {
      const used = usage.get(title(row));
      return used ? format(used[of]) : "";
    },
  });
  return usage.size === 0
    ? []
    : [field("CPU", "cores", (cores) => `${Math.ceil(cores * 1000)}m`), field("Memory", "bytes", memory)];
}

/** The objects of a kind, in the columns that the server prints for kubectl. */
export function ListView({ kind }: { kind: Kind }) {
  const { now, kinds, namespace, moment } = useCluster();
  const key = kindKey(kind);
  const {
    q = "",
    labels = "",
    fields: fieldSelector,
    wide,
    sort: sorting = key === "events" ? "Last Seen" : "",
  } = useRoute().query;
  const list = useList(kind, { namespace, labelSelector: labels, fieldSelector, asTable: true });
  const { usage } = useUsage(now, namespace, moment === null && (key === "pods" || key === "nodes"));
  const nodes = useList(key === "pods" ? kindByKey(kinds, "nodes") : undefined);
  const lostNodes = nodes.objects.filter((node) => condition(node, "Ready")?.status !== "True").map(title);
  // The rows come first, since whole pods take longer to read.
  const failing = useFailing(list.loaded && (key === "pods" || (isWorkload(kind.kind) && !isCustom(kind))), namespace);
  const fields = useMemo(() => {
    const remark = key === "pods" ? ", restarted" : A_POD_FAILS;
    const remarkOf = ({ metadata }: Row) => (failing.has(keyOf({ ...metadata, kind: kind.kind })) ? remark : "");
    const shown = fieldsOf(list.columns, key, lostNodes)
      .filter(({ isWide }) => wide || !isWide)
      .map((field) => withFailures(field, remarkOf));
    if (shown.length === 0) shown.push({ name: "Name", text: ({ metadata }) => metadata.name });
    const all = [
      ...shown.slice(0, 1),
      ...(kind.namespaced && namespace === "" ? [NAMESPACE] : []),
      ...shown.slice(1),
      ...usageFields(usage),
    ];
    // A phone shows two columns without scrolling, and the second should say how the object is doing.
    return isNarrow()
      ? all.toSorted((a, b) => Number(b === all[0]) - Number(a === all[0]) || Number(!!b.tone) - Number(!!a.tone))
      : all;
  }, [list.columns, key, kind.namespaced, namespace, wide, usage, lostNodes.join(), [...failing.keys()].join()]);
  const isDescending = sorting.startsWith("-");
  const by = sorting.slice(Number(isDescending));
  const rows = useMemo(
    () =>
      sort(
        search(list.objects, q),
        fields.find(({ name }) => name === by),
        isDescending,
      ),
    [list.objects, q, fields, by, isDescending],
  );
  const linked = fields.find((field) => field.name === (key === "events" ? "Object" : "Name")) ?? fields[0];
  const linkOf = (row: Row) => {
    // An event leads to its object, which is printed as `pod/web`.
    const [type, subject] = key === "events" ? (linked?.text(row, null).split("/") ?? []) : [];
    const other = subject && kinds.find((one) => one.kind.toLowerCase() === type);
    if (!other) return objectHref(kind, row.metadata.namespace, row.metadata.name);
    return objectHref(other, other.namespaced ? row.metadata.namespace : "", subject);
  };
  const name = plural(kind);
  const where = kind.namespaced && namespace ? ` in the namespace ${namespace}` : "";
  const count = rows.length === list.objects.length ? rows.length : `${rows.length} of ${list.objects.length}`;
  const aside = (
    <>
      <span class="muted">{list.loaded && !list.forbidden && count}</span>
      <div class="toolbar list-tools view-head-end">
        <LateInput label="Search" placeholder="Search" value={q} eager commit={(q) => go({ q }, true)} />
        <LateInput label="Labels" placeholder="Labels: app=web" value={labels} commit={(labels) => go({ labels })} />
        {fieldSelector && (
          <button type="button" aria-label={`Remove the filter ${fieldSelector}`} onClick={() => go({ fields: null })}>
            {fieldSelector} ×
          </button>
        )}
        {list.columns.some(({ priority }) => priority) && (
          <button type="button" aria-pressed={!!wide} onClick={() => go({ wide: wide ? null : "1" }, true)}>
            More columns
          </button>
        )}
        <Create kind={kind} />
      </div>
    </>
  );
  const nothing = () => {
    if (list.forbidden) return `You may not list ${name}${where || (kind.namespaced ? " in all namespaces. Choose one" : "")}.`;
    if (!list.loaded) return "Loading…";
    return q || labels || fieldSelector ? `No ${name}${where} match.` : `There ${moment ? "were" : "are"} no ${name}${where}.`;
  };
  return (
    <View title={name} aside={aside} fills>
      <Problem text={list.problem} />
      {rows.length > 0 ? (
        <Rows
          label={name}
          rows={rows}
          fields={fields}
          linked={linked}
          linkOf={linkOf}
          sorted={{ by, isDescending }}
          sortBy={(field) => go({ sort: sorting === field ? `-${field}` : field }, true)}
        />
      ) : (
        list.problem === "" && (
          <div class="card">
            <Empty>{nothing()}</Empty>
          </div>
        )
      )}
    </View>
  );
}
