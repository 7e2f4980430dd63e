// The editor of files and of the cluster configuration. CodeEditor.razor loads the bundle that build.sh creates.
import { defaultKeymap, history, historyKeymap } from "@codemirror/commands";
import { highlightSelectionMatches, searchKeymap } from "@codemirror/search";
import { Compartment, EditorState } from "@codemirror/state";
import { EditorView, highlightActiveLineGutter, highlightSpecialChars, keymap, lineNumbers } from "@codemirror/view";
import { completeFrom } from "./completion.js";
import { errorLines, goTo, markErrors, showErrors } from "./errors.js";
import { languageOf } from "./languages.js";
import { linesOf } from "./pointers.js";
import { theme } from "./theme.js";

// CodeMirror normalizes line breaks. A file that has only CRLF gets them back.
const lineBreakOf = text => text.includes("\r\n") && !/(^|[^\r])\n/.test(text) ? "\r\n" : "\n";

export function createEditor(host, text, { isReadOnly, label, schema }) {
  // In a shadow root, CodeMirror uses constructed style sheets, which the content security policy allows.
  const root = host.attachShadow({ mode: "open" });
  const language = new Compartment();
  let lineBreak = lineBreakOf(text);
  const view = new EditorView({
    root,
    parent: root,
    doc: text,
    extensions: [
      lineNumbers(), highlightActiveLineGutter(), highlightSpecialChars(), highlightSelectionMatches(), history(),
      schema ? completeFrom(JSON.parse(schema)) : [],
      keymap.of([...defaultKeymap, ...historyKeymap, ...searchKeymap]),
      language.of([]), errorLines, theme,
      EditorState.readOnly.of(isReadOnly),
      EditorView.lineWrapping,
      EditorView.contentAttributes.of({ "aria-label": label, tabindex: "0" }),
      // app.js detects unsaved input by this event, which commands such as paste and undo do not raise.
      EditorView.updateListener.of(({ docChanged }) => {
        if (docChanged) {
          host.dispatchEvent(new Event("input", { bubbles: true }));
        }
      }),
    ],
  });

  return {
    // See BrowserText.cs.
    paddedText: () => new TextEncoder().encode(view.state.doc.sliceString(0, undefined, lineBreak) + " "),
    replace: insert => {
      lineBreak = lineBreakOf(insert);
      view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert } });
    },
    highlightAs: path => view.dispatch({ effects: language.reconfigure(languageOf(path)) }),
    showErrors: errors => showErrors(view, errors),
    // The user is still typing, so the cursor stays where it is.
    showRemarks: remarks => {
      const lines = linesOf(view.state, remarks.map(({ pointer }) => pointer));
      markErrors(view, remarks
        .map(({ message, isMistake }, index) => ({ line: lines[index], message, isWarning: !isMistake }))
        .filter(({ line }) => line > 0));
      return lines;
    },
    goTo: line => goTo(view, line),
    destroy: () => view.destroy(),
  };
}
