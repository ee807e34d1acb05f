import { useEffect, useState } from "preact/hooks";
import { type Api, Refusal, reason } from "../api/api";
import type { KubeObject } from "../api/objects";

/** What a node or a pod uses. */
export interface Usage {
  cores: number;
  bytes: number;
}

const PAUSE_MILLIS = 15_000;
const BINARY = ["", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei"];
const DECIMAL = ["n", "u", "m", "", "k", "M", "G", "T", "P", "E"];

/** The number of a quantity, such as 250m or 1Gi. */
export function quantity(text: string): number {
  const [, digits, unit = ""] = /^(.*?\d\.?(?:[eE][-+]?\d+)?)([A-Za-z]*)$/.exec(text) ?? [];
  const binary = BINARY.indexOf(unit);
  if (binary > 0) return Number(digits) * 1024 ** binary;
  const decimal = DECIMAL.indexOf(unit) - DECIMAL.indexOf("");
  return decimal < 0 ? Number(digits) / 1000 ** -decimal : Number(digits) * 1000 ** decimal;
}

/** Memory in the largest unit of which there is at least one. */
export function memory(bytes: number): string {
  const power = Math.max(0, Math.min(BINARY.length - 1, Math.floor(Math.log2(bytes) / 10)));
  return `${Number((bytes / 1024 ** power).toPrecision(3))} ${BINARY[power]}B`;
}

const cores = (amount: number) => Number(amount.toFixed(2));

/** The usage as a text, for a node together with what it has. */
export function usageText(usage: Usage | undefined, { status }: KubeObject): string {
  if (usage === undefined) return "";
  const { cpu, memory: all } = status?.allocatable ?? {};
  const of = (whole: string | undefined, text: (amount: number) => string | number) =>
    whole === undefined ? "" : ` of ${text(quantity(whole))}`;
  return `${cores(usage.cores)}${of(cpu, cores)} cores, ${memory(usage.bytes)}${of(all, memory)}`;
}

export interface Metrics {
  metadata: { name: string; namespace?: string };
  usage?: { cpu: string; memory: string };
  containers?: { usage: { cpu: string; memory: string } }[];
}

/** The usage of each node and pod by its title. */
export function usages(items: Metrics[]): [string, Usage][] {
  return items.map(({ metadata: { name, namespace }, usage, containers = [] }) => {
    const parts = usage ? [usage] : containers.map((container) => container.usage);
    const sum = (of: "cpu" | "memory") => parts.reduce((total, part) => total + quantity(part[of]), 0);
    return [namespace ? `${namespace}/${name}` : name, { cores: sum("cpu"), bytes: sum("memory") }];
  });
}

interface Load {
  usage: Map<string, Usage>;
  problem: string;
}

const NONE: Load = { usage: new Map(), problem: "" };

/** What nodes and pods use now. Nothing if the cluster does not measure it, or if it is not shown. */
export function useUsage(api: Api, namespace: string, shown: boolean): Load {
  const [load, setLoad] = useState(NONE);
  useEffect(() => {
    setLoad(NONE);
    if (!shown) return;
    const end = new AbortController();
    const pods = namespace === "" ? "pods" : `namespaces/${encodeURIComponent(namespace)}/pods`;
    const read = async () => {
      if (document.hidden) return;
      const usage = new Map<string, Usage>();
      let problem = "";
      for (const what of ["nodes", pods]) {
        try {
          const { items } = await (await api.get(`/apis/metrics.k8s.io/v1beta1/${what}`, end.signal)).json();
          for (const [name, amount] of usages(items)) usage.set(name, amount);
        } catch (failure) {
          const isMissing = failure instanceof Refusal && (failure.code === 404 || failure.code === 503);
          if (!isMissing) problem = reason(failure);
        }
      }
      if (!end.signal.aborted) setLoad({ usage, problem });
    };
    void read();
    const timer = setInterval(read, PAUSE_MILLIS);
    return () => {
      end.abort();
      clearInterval(timer);
    };
  }, [api, namespace, shown]);
  return load;
}
