// Validation errors, each shown below its line. They move with the text until the next validation.
import { StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView, WidgetType } from "@codemirror/view";

class Message extends WidgetType {
  constructor(text, className) {
    super();
    Object.assign(this, { text, className });
  }

  eq({ text, className }) {
    return text === this.text && className === this.className;
  }

  toDOM() {
    return Object.assign(document.createElement("div"), { className: this.className, textContent: this.text });
  }
}

const replaceErrors = StateEffect.define();

export const errorLines = StateField.define({
  create: () => Decoration.none,
  update: (marks, { effects, changes }) =>
    effects.find(effect => effect.is(replaceErrors))?.value ?? marks.map(changes),
  provide: field => EditorView.decorations.from(field),
});

const lineOf = ({ state: { doc } }, number) => doc.line(Math.min(Math.max(number, 1), doc.lines));

export function markErrors(view, errors) {
  const marks = errors.flatMap(({ line, message, isWarning }) => {
    const { from, to } = lineOf(view, line);
    const kind = isWarning ? "warning" : "error";
    return [
      Decoration.line({ class: `cm-${kind}-line` }).range(from),
      Decoration.widget({ widget: new Message(message, `cm-${kind}-message`), block: true, side: 1 }).range(to),
    ];
  });
  view.dispatch({ effects: replaceErrors.of(Decoration.set(marks, true)) });
}

export function goTo(view, line) {
  const anchor = lineOf(view, line).from;
  view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { yMargin: 120 }) });
  view.focus();
}

export function showErrors(view, errors) {
  markErrors(view, errors);
  if (errors.length > 0) {
    goTo(view, errors[0].line);
  }
}
