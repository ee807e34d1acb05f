import { expect, test } from "vitest";
import { sample } from "../api/samples";
import { endpoints } from "./endpoints";
import { selectorOf, uses } from "./uses";

test("a workload uses what its pods name, each once", () => {
  const spec = {
    containers: [{ name: "app", envFrom: [{ configMapRef: { name: "settings" } }, { secretRef: { name: "key" } }] }],
    volumes: [
      { name: "a", configMap: { name: "settings" } },
      { name: "b", persistentVolumeClaim: { claimName: "data" } },
      { name: "kube-api-access-x", projected: { sources: [{ configMap: { name: "kube-root-ca.crt" } }] } },
    ],
  };
  const used = uses(sample("CronJob", "a", { spec: { jobTemplate: { spec: { template: { spec } } } } }));
  expect(used.map(({ kind, name }) => `${kind} ${name}`)).toEqual([
    "ConfigMap settings",
    "Secret key",
    "PersistentVolumeClaim data",
  ]);
});

test("a Service without a selector selects nothing", () => {
  expect(selectorOf(sample("Service", "a", { spec: { selector: { app: "web" } } }))({ app: "web", tier: "front" })).toBe(true);
  expect(selectorOf(sample("Service", "a"))({ app: "web" })).toBe(false);
});

test("a pod with two addresses is one endpoint, and an unknown state means ready", () => {
  const slice = (address: string) => ({ addresses: [address], targetRef: { name: "web" }, conditions: { ready: false } });
  const slices = [
    sample("EndpointSlice", "a", { endpoints: [slice("10.0.0.2"), { addresses: ["10.0.0.9"] }] }),
    sample("EndpointSlice", "b", { endpoints: [slice("fd00::2")] }),
  ];
  expect(endpoints(slices)).toEqual([
    { pod: undefined, addresses: ["10.0.0.9"], ready: true },
    { pod: "web", addresses: ["10.0.0.2", "fd00::2"], ready: false },
  ]);
});
