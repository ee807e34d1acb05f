import { expect, test } from "vitest";
import { matches } from "./change-filter";

const change = { user: "Alice", resource: "deployments.apps", namespace: "shop", name: "web" };

test.each([
  "",
  "deployments/web",
  " alice deployments/web in shop ",
  "Deployment/web",
  "deployments.apps/web",
  "deployments.apps/shop/web",
  "shop/web",
])("'%s' finds the change", (search) => expect(matches(change, search)).toBe(true));

test.each(["bob", "bob deployments/web", "pods/web", "deployments/db", "deployments/web in dev"])("'%s' does not", (search) =>
  expect(matches(change, search)).toBe(false),
);
