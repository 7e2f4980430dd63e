// The colors are the variables of base.css, so the editor follows the light and dark themes.
import { HighlightStyle, syntaxHighlighting } from "@codemirror/language";
import { EditorView } from "@codemirror/view";
import { tags } from "@lezer/highlight";

const control = { background: "var(--surface)", color: "var(--text)", borderColor: "var(--line-strong)" };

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
    ".cm-error-line": { background: "var(--bad-back)", boxShadow: "inset 3px 0 var(--bad)" },
    ".cm-error-message": {
      padding: "0.125rem 0.75rem 0.375rem",
      background: "var(--bad-back)",
      boxShadow: "inset 3px 0 var(--bad)",
      color: "var(--bad)",
      fontFamily: "system-ui, sans-serif",
      fontWeight: "600",
    },
  }),
  syntaxHighlighting(HighlightStyle.define([
    { tag: tags.heading, color: "var(--unknown)", fontWeight: "700" },
    { tag: tags.strong, fontWeight: "700" },
    { tag: tags.keyword, color: "var(--busy)" },
    { tag: tags.string, color: "var(--good)" },
    { tag: tags.number, color: "var(--warning)" },
    { tag: tags.variableName, color: "var(--unknown)" },
    { tag: tags.comment, color: "var(--text-quiet)", fontStyle: "italic" },
  ])),
];
