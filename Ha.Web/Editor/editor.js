// The file editor. CodeEditor.razor loads its bundle, which build.sh creates.
import { defaultKeymap, history, historyKeymap } from "@codemirror/commands";
import { highlightSelectionMatches, searchKeymap } from "@codemirror/search";
import { Compartment, EditorState } from "@codemirror/state";
import { EditorView, highlightActiveLineGutter, highlightSpecialChars, keymap, lineNumbers } from "@codemirror/view";
import { errorLines, showErrors } from "./errors.js";
import { languageOf } from "./languages.js";
import { theme } from "./theme.js";

// CodeMirror normalizes line breaks. A file that has only CRLF gets them back.
const lineBreakOf = text => text.includes("\r\n") && !/(^|[^\r])\n/.test(text) ? "\r\n" : "\n";

export function createEditor(host, text, isReadOnly) {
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
      keymap.of([...defaultKeymap, ...historyKeymap, ...searchKeymap]),
      language.of([]), errorLines, theme,
      EditorState.readOnly.of(isReadOnly),
      EditorView.lineWrapping,
      EditorView.contentAttributes.of({ "aria-label": "File content", tabindex: "0" }),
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
    destroy: () => view.destroy(),
  };
}
