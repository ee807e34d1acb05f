import { acceptCompletion, autocompletion, type CompletionContext, type CompletionResult } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap } from "@codemirror/commands";
import { yaml } from "@codemirror/lang-yaml";
import { foldGutter, foldKeymap, HighlightStyle, syntaxHighlighting } from "@codemirror/language";
import { search, searchKeymap } from "@codemirror/search";
import { Annotation, Compartment, EditorState } from "@codemirror/state";
import { EditorView, highlightActiveLineGutter, highlightSpecialChars, keymap, lineNumbers } from "@codemirror/view";
import { tags } from "@lezer/highlight";
import { documentAt, type Place, placeOf } from "./outline";
import type { Suggestion } from "./schema";

/** An editor on the page. The page loads this file only when somebody opens one. */
export interface Sheet {
  show(text: string, label: string, readOnly: boolean): void;
  close(): void;
}

export type Suggest = (document: string, place: Place) => Promise<Suggestion[]>;

const colours = HighlightStyle.define([
  { tag: tags.propertyName, color: "var(--accent)" },
  { tag: [tags.string, tags.special(tags.string)], color: "var(--good)" },
  { tag: [tags.comment, tags.meta, tags.separator, tags.punctuation], color: "var(--muted)" },
  { tag: [tags.labelName, tags.typeName, tags.keyword], color: "var(--past)" },
]);

const floating = { background: "var(--surface)", color: "var(--text)", border: "1px solid var(--border-strong)" };

const theme = EditorView.theme({
  "&": { height: "100%", fontSize: "13px" },
  "&.cm-focused": { outline: "2px solid var(--accent)" },
  ".cm-scroller": { fontFamily: "var(--mono)", lineHeight: "1.5" },
  ".cm-content": { caretColor: "var(--text)" },
  ".cm-gutters": { background: "var(--surface-2)", color: "var(--muted)", border: "none" },
  ".cm-activeLineGutter": { background: "var(--accent-soft)", color: "var(--text)" },
  ".cm-tooltip": { ...floating, borderRadius: "var(--radius)" },
  ".cm-tooltip.cm-tooltip-autocomplete > ul": { fontFamily: "var(--mono)", maxHeight: "16em" },
  ".cm-tooltip.cm-tooltip-autocomplete > ul > li": { padding: "3px 8px" },
  ".cm-tooltip-autocomplete ul li[aria-selected]": { background: "var(--accent)", color: "var(--on-accent)" },
  ".cm-tooltip.cm-completionInfo": { padding: "8px 10px", maxHeight: "16em", overflow: "hidden" },
  ".cm-panels": { background: "var(--surface-2)", color: "var(--text)" },
  ".cm-textfield, .cm-button, .cm-foldPlaceholder": floating,
  ".cm-panel.cm-search [name=close]": { color: "var(--text)" },
  ".cm-searchMatch": { background: "var(--busy-soft)", outline: "1px solid var(--busy)" },
});

async function complete({ state, pos, explicit }: CompletionContext, suggest: Suggest): Promise<CompletionResult | null> {
  const [text, position] = documentAt(state.doc.toString(), pos);
  const place = placeOf(text, position);
  if (place === null || (place.typed === "" && place.key === null && !explicit)) return null;
  const from = pos - place.typed.length;
  const line = state.doc.lineAt(pos);
  const hasColon = state.sliceDoc(pos, line.to).includes(":");
  const options = (await suggest(text, place)).map(({ label, insert, type, description, isRequired }) => ({
    label,
    apply: hasColon ? label : insert.replaceAll("\n", `\n${" ".repeat(from - line.from)}`),
    detail: isRequired ? `${type}, required` : type,
    boost: Number(isRequired),
    ...(description === "" ? {} : { info: description }),
  }));
  return { from, options, validFor: /^[\w./-]*$/ };
}

/** Marks changes that the user has not made. */
const shown = Annotation.define<boolean>();

/** Replaces only what differs, so that the cursor and the scroll position stay. */
function difference(old: string, text: string) {
  const max = Math.min(old.length, text.length);
  let from = 0;
  let tail = 0;
  while (from < max && old[from] === text[from]) from++;
  while (from + tail < max && old.at(-1 - tail) === text.at(-1 - tail)) tail++;
  return { from, to: old.length - tail, insert: text.slice(from, text.length - tail) };
}

export function openSheet(host: HTMLElement, typed: (text: string) => void, suggest: Suggest): Sheet {
  // In a shadow root CodeMirror constructs its style sheets. Elsewhere it writes them as text, which the page's policy blocks.
  const root = host.shadowRoot ?? host.attachShadow({ mode: "open" });
  const mode = new Compartment();
  const undoHistory = new Compartment();
  const view = new EditorView({
    root,
    parent: root,
    extensions: [
      mode.of([]),
      lineNumbers(),
      foldGutter(),
      highlightActiveLineGutter(),
      highlightSpecialChars(),
      undoHistory.of(history()),
      search({ top: true }),
      yaml(),
      syntaxHighlighting(colours),
      theme,
      autocompletion({ icons: false, override: [(context) => complete(context, suggest)] }),
      // Tab does not indent, so that it leaves the editor as it leaves every other field.
      keymap.of([{ key: "Tab", run: acceptCompletion }, ...defaultKeymap, ...historyKeymap, ...searchKeymap, ...foldKeymap]),
      EditorView.updateListener.of(({ docChanged, transactions, state }) => {
        if (docChanged && !transactions.some((one) => one.annotation(shown))) typed(state.doc.toString());
      }),
    ],
  });
  let present = "";
  return {
    show(text, label, readOnly) {
      if (present !== `${readOnly} ${label}`) {
        present = `${readOnly} ${label}`;
        const attributes = EditorView.contentAttributes.of({ "aria-label": label, tabindex: "0" });
        view.dispatch({ effects: mode.reconfigure([EditorState.readOnly.of(readOnly), attributes]) });
      }
      const old = view.state.doc.toString();
      if (old === text) return;
      // The history starts anew. Its steps belong to the old text, and would put their characters into other fields of this one.
      view.dispatch({ changes: difference(old, text), annotations: shown.of(true), effects: undoHistory.reconfigure([]) });
      view.dispatch({ effects: undoHistory.reconfigure(history()) });
    },
    close: () => view.destroy(),
  };
}
