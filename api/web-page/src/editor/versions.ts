const STATUS = /^status:.*\n(?: .*\n|\n)*/m;
/** Other fields, such as the data of a ConfigMap, may have a key of this name too. */
const VERSION = /^(metadata:\n(?: .*\n|\n)*? {2})(resourceVersion: .*)$/m;

/** A text with the resourceVersion of another, so that the server lets it replace that. */
export function withVersionOf(text: string, other: string): string {
  return text.replace(VERSION, (_, before, own) => before + (VERSION.exec(other)?.[2] ?? own));
}

/** Whether two texts of an object differ in nothing but what the cluster reports. */
export function differsOnlyInStatus(a: string, b: string): boolean {
  return withVersionOf(a, b).replace(STATUS, "") === b.replace(STATUS, "");
}

const METADATA = /^metadata:(?: +#.*| *)\n(?:(?: *#.*| *)\n)*( +)(?:.*\n?)(?:[ #].*\n?|\n)*/m;
const hasVersion = (text: string) => /resourceVersion["']? *: *["']?(?!null\b)\w/.test(text);

/**
 * A text that names a resourceVersion: its own, or else that of its base. Without one, it would overwrite the changes of others.
 * Null if it has none, and its metadata are not written as a block.
 */
export function versioned(text: string, base: string): string | null {
  const version = VERSION.exec(base)?.[2];
  if (version === undefined) return text;
  const [block, indent] = METADATA.exec(text) ?? [];
  if (block === undefined) return hasVersion(text) ? text : null;
  const own = new RegExp(`^${indent}["']?resourceVersion["']? *:.*\\n?`, "m");
  if (hasVersion(own.exec(block)?.[0] ?? "")) return text;
  return text.replace(METADATA, () => block.replace(own, "").replace("\n", `\n${indent}${version}\n`));
}
