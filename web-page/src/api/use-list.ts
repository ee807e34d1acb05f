import { useEffect, useState } from "preact/hooks";
import { useCluster } from "../shell/context";
import { type Api, follow, Refusal } from "./api";
import { type Kind, pathOf } from "./discovery";
import type { KubeObject } from "./objects";

export interface ListOptions {
  /** all namespaces if it is missing or empty */
  namespace?: string | undefined;
  labelSelector?: string | undefined;
  fieldSelector?: string | undefined;
  /** by default that of the chosen moment */
  api?: Api | undefined;
}

export interface List {
  objects: KubeObject[];
  loaded: boolean;
  problem: string;
  forbidden: boolean;
}

const UNREAD: List = { objects: [], loaded: false, problem: "", forbidden: false };

/** The objects of a collection, which follow their changes in the present. Nothing is read without a kind. */
export function useList(what: Kind | string | null | undefined, options: ListOptions = {}): List {
  const cluster = useCluster();
  const api = options.api ?? cluster.api;
  const query = new URLSearchParams();
  if (options.labelSelector) query.set("labelSelector", options.labelSelector);
  if (options.fieldSelector) query.set("fieldSelector", options.fieldSelector);
  const base = typeof what === "string" ? what : what ? pathOf(what, options.namespace) : "";
  const path = base && query.size > 0 ? `${base}?${query}` : base;
  const kind = typeof what === "string" ? "" : (what?.kind ?? "");
  const [list, setList] = useState(UNREAD);
  useEffect(() => {
    setList(UNREAD);
    if (path === "") return;
    const end = new AbortController();
    const changed = (all: Map<string, KubeObject>) => setList({ ...UNREAD, objects: [...all.values()], loaded: true });
    void follow(api, path, kind, end.signal, changed, (reason, failure) => {
      const forbidden = failure instanceof Refusal && failure.code === 403;
      setList((now) => ({ ...now, loaded: true, forbidden, problem: forbidden ? "" : (reason ?? "") }));
    });
    return () => end.abort();
  }, [api, path, kind]);
  return list;
}
