// Completes the names and values of a JSON text from its schema.
import { autocompletion, closeBrackets, closeBracketsKeymap, snippet } from "@codemirror/autocomplete";
import { bracketMatching, indentOnInput, syntaxTree } from "@codemirror/language";
import { keymap } from "@codemirror/view";
import { nameOf } from "./pointers.js";

const tokens = /"(?:[^"\\\n]|\\.)*"?|[{}[\]:,]/g;
const skeletons = { object: "{${}}", array: "[${}]", string: '"${}"' };

// The objects and lists that are open at the end of a text. A syntax tree is unreliable while a member is incomplete.
function openContainers(text) {
  const open = [];
  for (const [token] of text.matchAll(tokens)) {
    const inner = open.at(-1);
    if (token === "{" || token === "[") open.push({ isList: token === "[", expectsName: token === "{" });
    else if (token === "}" || token === "]") open.pop();
    else if (!inner || inner.isList) continue;
    else if (token === ":" || token === ",") inner.expectsName = token === ",";
    else if (inner.expectsName) inner.name = token.slice(1, -1);
  }
  return open;
}

function namesAround(state, position) {
  let node = syntaxTree(state).resolveInner(position, 0);
  while (node && node.name !== "Object") node = node.parent;
  return (node?.getChildren("Property") ?? []).filter(({ from }) => from !== position)
    .map(property => nameOf(state, property));
}

const valuesOf = schema =>
  schema.anyOf?.flatMap(valuesOf) ?? schema.enum ?? (schema.type === "boolean" ? [true, false] : []);

// Also replaces the rest of the word, and the quote that was closed automatically.
const inserting = (template, beforeColon = template) => (view, completion, from, to) => {
  const rest = view.state.sliceDoc(to, view.state.doc.lineAt(to).to);
  const [word] = rest.match(view.state.sliceDoc(from, from + 1) === '"' && from < to ? /^[\w-]*"?/ : /^[\w-]*/);
  snippet(/^\s*:/.test(rest.slice(word.length)) ? beforeColon : template)(view, completion, from, to + word.length);
};

function complete(root, context) {
  const { state, explicit } = context;
  const word = context.matchBefore(/"?[\w-]*/);
  if (word.text === "" && !explicit) return null;
  const before = state.sliceDoc(0, word.from);
  if (!/[{[:,]/.test(before.trimEnd().at(-1) ?? "")) return null;
  // An odd number of quotes before the word means that it lies within a string.
  const line = before.slice(state.doc.lineAt(word.from).from).replaceAll(/\\./g, "");
  if (line.split('"').length % 2 === 0) return null;

  const resolve = schema => schema?.$ref ? root.$defs[schema.$ref.split("/").at(-1)] : schema;
  const open = openContainers(before);
  const expectsName = open.at(-1)?.expectsName;
  const schema = (expectsName ? open.slice(0, -1) : open)
    .reduce((parent, { isList, name }) => resolve(isList ? parent?.items : parent?.properties?.[name]), root);
  if (!schema) return null;

  const quote = word.text.startsWith('"') ? '"' : "";
  const taken = expectsName ? namesAround(state, word.from) : [];
  const options = expectsName
    ? Object.entries(schema.properties ?? {}).filter(([name]) => !taken.includes(name)).map(([name, member]) => ({
      label: quote + name,
      displayLabel: name,
      detail: schema.required?.includes(name) ? "required" : undefined,
      info: member.description,
      apply: inserting(`"${name}": ${skeletons[resolve(member).type] ?? "${}"}`, `"${name}"`),
    }))
    : valuesOf(schema).map(value =>
      ({ label: quote + value, displayLabel: `${value}`, apply: inserting(JSON.stringify(value)) }));
  return { from: word.from, options };
}

export const completeFrom = schema => [
  autocompletion({ override: [context => complete(schema, context)], icons: false }),
  closeBrackets(), keymap.of(closeBracketsKeymap), bracketMatching(), indentOnInput(),
];
