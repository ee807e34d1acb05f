import { expect, test } from "vitest";
import { withoutContent } from "./secrets";

test("a Secret keeps its keys and labels, and loses the values of its data and annotations", () => {
  const metadata = { labels: { app: "web" }, annotations: { copy: '{"stringData":{"password":"open"}}' } };
  expect(withoutContent({ data: { password: "b3Blbg==" }, metadata })).toEqual({
    data: { password: "(hidden)" },
    metadata: { labels: { app: "web" }, annotations: { copy: "(hidden)" } },
  });
});
