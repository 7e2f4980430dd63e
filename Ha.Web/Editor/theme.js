// The colors are the variables of base.css, so the editor follows the light and dark themes.
import { HighlightStyle, syntaxHighlighting } from "@codemirror/language";
import { EditorView } from "@codemirror/view";
import { tags } from "@lezer/highlight";

const control = { background: "var(--surface)", color: "var(--text)", borderColor: "var(--line-strong)" };

function remarks(kind, tone) {
  const line = { background: `var(--${tone}-back)`, boxShadow: `inset 3px 0 var(--${tone})` };
  return {
    [`.cm-${kind}-line`]: line,
    [`.cm-${kind}-message`]: {
      ...line,
      padding: "0.125rem 0.75rem 0.375rem",
      color: `var(--${tone})`,
      fontFamily: "system-ui, sans-serif",
      fontWeight: "600",
    },
  };
}

export const theme = [
  EditorView.theme({
    "&": { height: "100%" },
    "&.cm-focused": { outline: "none" },
    ".cm-scroller": { overflow: "auto", fontFamily: "inherit", lineHeight: "1.6" },
    ".cm-content": { caretColor: "var(--text)" },
    ".cm-line": { padding: "0 0.75rem" },
    ".cm-gutters, .cm-panels": { background: "var(--surface-sunk)", color: "var(--text-quiet)", border: "none" },
    ".cm-lineNumbers .cm-gutterElement": { padding: "0 0.625rem" },
    ".cm-activeLineGutter": { background: "var(--line)", color: "var(--text)" },
    ".cm-selectionMatch, .cm-searchMatch": { background: "var(--warning-back)" },
    ".cm-searchMatch-selected": { outline: "1px solid var(--warning)" },
    ".cm-button, .cm-textfield, .cm-search [name=close]": control,
    ...remarks("warning", "warning"),
    ...remarks("error", "bad"),
    "&.cm-focused .cm-matchingBracket": { background: "var(--line)" },
    ".cm-tooltip": { ...control, borderRadius: "6px", boxShadow: "var(--shadow)" },
    ".cm-tooltip.cm-tooltip-autocomplete > ul": { fontFamily: "inherit", maxHeight: "14rem", borderRadius: "5px" },
    ".cm-tooltip.cm-tooltip-autocomplete > ul > li": { padding: "0.25rem 0.625rem" },
    ".cm-tooltip-autocomplete ul li[aria-selected]": { background: "var(--accent)", color: "var(--accent-text)" },
    ".cm-tooltip.cm-completionInfo": { padding: "0.375rem 0.625rem", fontFamily: "system-ui, sans-serif" },
  }),
  syntaxHighlighting(HighlightStyle.define([
    { tag: tags.heading, color: "var(--unknown)", fontWeight: "700" },
    { tag: tags.strong, fontWeight: "700" },
    { tag: [tags.keyword, tags.propertyName], color: "var(--busy)" },
    { tag: tags.string, color: "var(--good)" },
    { tag: [tags.number, tags.bool, tags.null], color: "var(--warning)" },
    { tag: tags.variableName, color: "var(--unknown)" },
    { tag: tags.comment, color: "var(--text-quiet)", fontStyle: "italic" },
  ])),
];
