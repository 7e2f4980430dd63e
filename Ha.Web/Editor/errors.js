// Validation errors, each shown below its line. They move with the text until the next validation.
import { StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView, WidgetType } from "@codemirror/view";

class Message extends WidgetType {
  constructor(text) {
    super();
    this.text = text;
  }

  toDOM() {
    return Object.assign(document.createElement("div"), { className: "cm-error-message", textContent: this.text });
  }
}

const replaceErrors = StateEffect.define();

export const errorLines = StateField.define({
  create: () => Decoration.none,
  update: (marks, { effects, changes }) => effects.find(effect => effect.is(replaceErrors))?.value ?? marks.map(changes),
  provide: field => EditorView.decorations.from(field),
});

export function showErrors(view, errors) {
  const { doc } = view.state;
  const marks = errors.flatMap(({ line, message }) => {
    const { from, to } = doc.line(Math.min(Math.max(line, 1), doc.lines));
    return [
      Decoration.line({ class: "cm-error-line" }).range(from),
      Decoration.widget({ widget: new Message(message), block: true, side: 1 }).range(to),
    ];
  });
  view.dispatch({ effects: replaceErrors.of(Decoration.set(marks, true)) });
  if (marks.length > 0) {
    const anchor = marks[0].from;
    view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { yMargin: 120 }) });
    view.focus();
  }
}
