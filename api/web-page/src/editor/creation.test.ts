import { afterEach, expect, test, vi } from "vitest";
import { Api } from "../api/api";
import type { Kind } from "../api/discovery";
import { check, plan, refuseErrorsOfText } from "./creation";
import { manifests } from "./manifest";
import { template } from "./template";

const common = { version: "v1", verbs: [], shortNames: [] };
const jobs: Kind = { ...common, group: "batch", resource: "jobs", kind: "Job", namespaced: true };
const nodes: Kind = { ...common, group: "", resource: "nodes", kind: "Node", namespaced: false };
const namespaces: Kind = { ...nodes, resource: "namespaces", kind: "Namespace" };
const planned = (text: string) => manifests(text).map((one) => plan([jobs, nodes, namespaces], one, "chosen"));
const path = (text: string) => planned(text)[0]?.path;

afterEach(() => vi.unstubAllGlobals());

test("an object goes where its text says", () => {
  expect(path(template(jobs, "shop"))).toBe("/apis/batch/v1/namespaces/shop/jobs");
  expect(path("apiVersion: batch/v2\nkind: Job")).toBe("/apis/batch/v2/namespaces/chosen/jobs");
  expect(path(template(nodes, "shop"))).toBe("/api/v1/nodes");
});

test("a text without a known kind is refused", () => {
  expect(() => path("kind: Job")).toThrow("Each object needs the lines apiVersion and kind.");
  expect(() => path("apiVersion: v1\nkind: Job")).toThrow("The cluster has no kind Job in v1.");
  expect(() => path("apiVersion: batch/../v1\nkind: Job")).toThrow("The cluster has no kind Job");
});

const SHOP = `{apiVersion: v1, kind: Namespace, metadata: {name: shop}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: pay, namespace: shop}}`;

function refuseJobs(status: number, message: string) {
  vi.stubGlobal("fetch", async (url: string) => {
    expect(url).toContain("dryRun=All");
    return url.includes("/jobs") ? Response.json({ message }, { status }) : Response.json({});
  });
}

test("a check accepts an object in a namespace that the text creates, and in no other missing one", async () => {
  refuseJobs(404, 'namespaces "shop" not found');
  expect(await check(new Api(""), planned(SHOP))).toBe(
    "The server has found no error. Job pay can be checked in full only when Namespace shop exists.",
  );
  await expect(check(new Api(""), planned(SHOP).toReversed())).rejects.toThrow('Job pay: namespaces "shop" not found');
});

test("only an error of the text stops a creation before it begins", async () => {
  refuseJobs(400, "line 3: wrong");
  await expect(refuseErrorsOfText(new Api(""), planned(SHOP))).rejects.toThrow("Job pay: line 3: wrong");
  refuseJobs(404, 'namespaces "shop" not found');
  await expect(refuseErrorsOfText(new Api(""), planned(SHOP))).resolves.toBeUndefined();
});

test.each([
  [400, 'admission webhook "teams.example.com" denied the request: the namespace has no team'],
  [422, "jobs.batch \"pay\" is forbidden: ValidatingAdmissionPolicy 'a' with binding 'b' denied request: no params found"],
])("a denial with %i does not stop a creation, since it may need an earlier object", async (status, message) => {
  refuseJobs(status, message);
  await expect(refuseErrorsOfText(new Api(""), planned(SHOP))).resolves.toBeUndefined();
});
