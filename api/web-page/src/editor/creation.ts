import { type Api, isUncertain, Refusal, reason, warnings } from "../api/api";
import { type Kind, kindByName, pathOf } from "../api/discovery";
import type { Manifest } from "./manifest";

/** An object, and where it is created. */
export interface Planned {
  manifest: Manifest;
  kind: Kind;
  path: string;
}

/**
 * @param namespace for an object that names none
 * @throws Refusal if the object names no kind that the cluster has
 */
export function plan(kinds: Kind[], manifest: Manifest, namespace: string): Planned {
  const { apiVersion } = manifest;
  if (apiVersion === "" || manifest.kind === "") throw new Refusal(400, "Each object needs the lines apiVersion and kind.");
  const kind = kindByName(kinds, manifest.kind, apiVersion);
  const version = /^(?:[^/]+\/)?(\w+)$/.exec(apiVersion)?.[1];
  if (!kind || !version) throw new Refusal(404, `The cluster has no kind ${manifest.kind} in ${apiVersion}.`);
  return { manifest, kind, path: pathOf({ ...kind, version }, manifest.namespace || namespace) };
}

const titleOf = ({ kind, name }: Manifest) => `${kind} ${name}`.trim();

/** Creates an object, or only asks whether the server would do so. It refuses unknown fields. A refusal names the object. */
export async function create(api: Api, { manifest, path }: Planned, onlyCheck: boolean): Promise<Response> {
  const query = `fieldManager=troupe-web-page&fieldValidation=Strict${onlyCheck ? "&dryRun=All" : ""}`;
  try {
    return await api.send(`${path}?${query}`, {
      method: "POST",
      body: manifest.text,
      headers: { "Content-Type": "application/yaml" },
    });
  } catch (failure) {
    if (!onlyCheck && isUncertain(failure))
      throw new Refusal(504, `${titleOf(manifest)} may have been created: ${reason(failure)}`);
    throw failure instanceof Refusal ? new Refusal(failure.code, `${titleOf(manifest)}: ${failure.message}`) : failure;
  }
}

/** The kinds that must exist before the server accepts an object that names them. */
const PREREQUISITES = ["Namespace", "ServiceAccount", "PriorityClass", "RuntimeClass", "Role", "ClusterRole"];

/** The earlier object that a refusal misses. A check creates nothing, so the server does not know it yet. */
function missed({ message }: Refusal, earlier: Planned[]): Manifest | undefined {
  const missing = /"([^"]+)" not found|with name (\S+) was found/.exec(message);
  const name = missing?.[1] ?? missing?.[2];
  return earlier.map(({ manifest }) => manifest).find((one) => PREREQUISITES.includes(one.kind) && one.name === name);
}

/**
 * Asks the server about each object, without creating any.
 *
 * @returns what to tell the user
 * @throws Refusal the first that is not due to the check itself
 */
export async function check(api: Api, all: Planned[]): Promise<string> {
  const heard: string[] = [];
  const unchecked: string[] = [];
  for (const [index, one] of all.entries()) {
    try {
      heard.push(...warnings(await create(api, one, true)));
    } catch (failure) {
      const needed = failure instanceof Refusal ? missed(failure, all.slice(0, index)) : undefined;
      if (needed === undefined) throw failure;
      await refuseErrorOfText(api, await standIn(one, all));
      unchecked.push(`${titleOf(one.manifest)} can be checked in full only when ${titleOf(needed)} exists.`);
    }
  }
  const verdict = unchecked.length === 0 ? "The server accepts this." : "The server has found no error.";
  return [verdict, ...unchecked, ...heard].join(" ");
}

/** The codes of malformed and of invalid objects. Other refusals depend on the cluster, which the earlier objects change. */
const ERRORS_OF_TEXT = [400, 422];

const DENIAL = /admission webhook ".*" denied the request|with binding '.*' denied request/;

/** @returns whether the server accepts the object @throws Refusal if its text is wrong */
async function refuseErrorOfText(api: Api, one: Planned): Promise<boolean> {
  try {
    await create(api, one, true);
    return true;
  } catch (failure) {
    if (!(failure instanceof Refusal)) throw failure;
    // A webhook with side effects refuses every dry run with the code of a malformed object.
    const isAboutCheck = failure.message.includes("does not support dry run");
    // Webhooks and policies deny with these codes too, perhaps only because an earlier object does not exist yet.
    const isDenial = DENIAL.test(failure.message);
    if (ERRORS_OF_TEXT.includes(failure.code) && !isAboutCheck && !isDenial) throw failure;
    return false;
  }
}

/** It cannot be deleted, and rarely has objects or limits that would get in the way. */
const STAND_IN_NAMESPACE = "kube-public";
const REFERENCES_OF_PODS = ["serviceAccountName", "serviceAccount", "priorityClassName", "runtimeClassName"];

/** The server looks for what an object needs before it validates its fields. This copy for a dry run needs nothing new. */
async function standIn(one: Planned, all: Planned[]): Promise<Planned> {
  const { withValue } = await import("./manifest");
  let { manifest, path } = one;
  if (manifest.kind === "Pod") {
    for (const field of REFERENCES_OF_PODS) manifest = withValue(manifest, ["spec", field], "null");
  }
  for (const { kind, name } of all.map((other) => other.manifest)) {
    if (kind !== "Namespace" || !path.includes(`/namespaces/${name}/`)) continue;
    path = path.replace(`/namespaces/${name}/`, `/namespaces/${STAND_IN_NAMESPACE}/`);
    manifest = withValue(manifest, ["metadata", "namespace"], STAND_IN_NAMESPACE);
  }
  return { ...one, manifest, path };
}

/** @throws Refusal if the text of any object is wrong, so that a typing error does not leave half of them created */
export async function refuseErrorsOfText(api: Api, all: Planned[]): Promise<void> {
  for (const one of all) {
    const isAccepted = await refuseErrorOfText(api, one);
    if (!isAccepted) await refuseErrorOfText(api, await standIn(one, all));
  }
}
