import Anser from "anser";

/** A part of a line in one style. */
export interface Span {
  text: string;
  /** a CSS colour, or empty */
  colour: string;
  background: string;
  decorations: string[];
}

/** Titles, links and choices of character sets, which a log cannot show. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: they are what it looks for
const OTHER_CODES = /\x1b\][^\x07\x1b]*(?:\x07|\x1b\\)?|\x1b[()][\w]|\x1b(?!\[)|[\x00-\x08\x0b-\x1a\x1c-\x1f\x7f]/g;
/** Changes nothing. The parser applies the style of earlier lines only after a code. */
const DEFAULT_FONT = "\x1b[10m";

const css = (colour: string | null) => (/^\d+, ?\d+, ?\d+$/.test(colour ?? "") ? `rgb(${colour})` : "");

/** Splits the lines of one log by their styles. A style lasts over the end of a line, as in a terminal. */
export function ansiReader(): (line: string) => Span[] {
  const parser = new Anser();
  return (line) =>
    parser
      .ansiToJson(DEFAULT_FONT + line.replace(OTHER_CODES, ""), { remove_empty: true })
      .map(({ content, fg, bg, decorations }) => ({
        text: content,
        colour: css(fg),
        background: css(bg),
        decorations: [...decorations],
      }));
}
