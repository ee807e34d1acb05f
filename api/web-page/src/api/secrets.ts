const HIDDEN = "(hidden)";

/** The keys of a map, without their values. */
export const hiddenValues = (texts: object) => Object.fromEntries(Object.keys(texts).map((key) => [key, HIDDEN]));

/** A Secret for a screen that others may see. Its annotations count as content, since tools copy whole Secrets into them. */
export function withoutContent(secret: { data?: object; metadata?: { annotations?: object } }) {
  const annotations = secret.metadata?.annotations;
  return {
    ...secret,
    data: secret.data && hiddenValues(secret.data),
    metadata: { ...secret.metadata, annotations: annotations && hiddenValues(annotations) },
  };
}
