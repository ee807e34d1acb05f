import type { Api } from "../api/api";
import { apiVersionOf, type Kind } from "../api/discovery";
import { ITEM, type Place } from "./outline";

export interface Schema {
  $ref?: string;
  allOf?: Schema[];
  type?: string;
  description?: string;
  enum?: unknown[];
  default?: unknown;
  required?: string[];
  properties?: Record<string, Schema>;
  additionalProperties?: Schema | boolean;
  items?: Schema;
  "x-kubernetes-list-map-keys"?: string[];
  "x-kubernetes-group-version-kind"?: { group: string; version: string; kind: string }[];
}

/** The schemas of an OpenAPI v3 document by their names. */
export type Schemas = Record<string, Schema>;

export interface Suggestion {
  label: string;
  /** the text to insert. Its further lines are indented relative to the key */
  insert: string;
  type: string;
  description: string;
  isRequired: boolean;
}

function resolved(all: Schemas, schema: Schema): Schema {
  const reference = schema.$ref ?? schema.allOf?.[0]?.$ref;
  return reference ? { ...all[reference.slice(reference.lastIndexOf("/") + 1)], ...schema } : schema;
}

/** The schema of a field or, for the step `ITEM`, of the items of a list. It is empty if it is not known. */
export function child(all: Schemas, { items, properties = {}, additionalProperties }: Schema, step: string): Schema {
  const other = typeof additionalProperties === "object" ? additionalProperties : undefined;
  const named = Object.hasOwn(properties, step) ? properties[step] : other;
  return resolved(all, (step === ITEM ? items : named) ?? {});
}

const OPENING: Record<string, string> = { object: ":\n  ", array: ":\n  - " };

type KindName = Pick<Kind, "group" | "version" | "kind">;

/** The schema of a kind's objects. It is empty if it is not known. */
export function schemaOf(all: Schemas, kind: KindName): Schema {
  const root = Object.values(all).find((schema) =>
    schema["x-kubernetes-group-version-kind"]?.some(
      (one) => one.group === kind.group && one.version === kind.version && one.kind === kind.kind,
    ),
  );
  return root ?? {};
}

/** The keys or values that an object of a kind may have at a place. */
export function suggestions(all: Schemas, kind: KindName, place: Place): Suggestion[] {
  const path = place.key === null ? place.path : [...place.path, place.key];
  const schema = path.reduce((parent, step) => child(all, parent, step), schemaOf(all, kind));
  if (place.key !== null || schema.properties === undefined) {
    const values = schema.enum ?? (schema.type === "boolean" ? [true, false] : []);
    return values.map((value) => ({ label: `${value}`, insert: `${value}`, type: "", description: "", isRequired: false }));
  }
  return Object.keys(schema.properties)
    .filter((key) => !place.taken.includes(key))
    .map((label) => {
      const { type = "", description = "" } = child(all, schema, label);
      const isRequired = schema.required?.includes(label) ?? false;
      return { label, insert: label + (OPENING[type] ?? ": "), type, description, isRequired };
    });
}

/** Reads the schemas of each group once, and again after a failure. Without them there is no completion, and a merge has more conflicts. */
export function schemaReader(api: Api): (kind: Kind) => Promise<Schemas> {
  const known = new Map<string, Promise<Schemas>>();
  return (kind) => {
    const path = `/openapi/v3/${kind.group ? "apis" : "api"}/${apiVersionOf(kind)}`;
    const schemas =
      known.get(path) ??
      api.json<{ components?: { schemas?: Schemas } }>(path).then(
        ({ components }) => components?.schemas ?? {},
        () => {
          known.delete(path);
          return {};
        },
      );
    known.set(path, schemas);
    return schemas;
  };
}
