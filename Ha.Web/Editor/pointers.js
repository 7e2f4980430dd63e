// Finds the lines that JSON pointers refer to.
import { jsonLanguage } from "@codemirror/lang-json";

const punctuation = ["[", "]", ","];

export const nameOf = (state, property) =>
  state.sliceDoc(property.firstChild.from + 1, property.firstChild.to - 1);

function childOf(state, node, name) {
  const value = node.name === "Property" ? node.lastChild : node;
  if (value.name === "Object") {
    return value.getChildren("Property").find(property => nameOf(state, property) === name);
  }
  let index = value.name === "Array" ? Number(name) : NaN;
  for (let item = value.firstChild; item && index >= 0; item = item.nextSibling) {
    if (!punctuation.includes(item.name) && index-- === 0) return item;
  }
  return undefined;
}

// A pointer to a missing member gets the line of its nearest parent.
function positionOf(state, root, pointer) {
  let node = root;
  for (const segment of pointer.split("/").slice(1)) {
    const child = childOf(state, node, segment.replaceAll("~1", "/").replaceAll("~0", "~"));
    if (!child) break;
    node = child;
  }
  return node.from;
}

function syntaxErrorOf(tree) {
  const cursor = tree.cursor();
  do {
    if (cursor.type.isError) return cursor.from;
  } while (cursor.next());
  return undefined;
}

// The API reports a syntax error with the empty pointer. Other remarks about the whole text get line 0.
export function linesOf(state, pointers) {
  if (pointers.length === 0) return [];
  // The editor's own tree may end at the visible part.
  const tree = jsonLanguage.parser.parse(state.doc.toString());
  const root = tree.topNode.firstChild ?? tree.topNode;
  return pointers.map(pointer => pointer === "" ? syntaxErrorOf(tree) : positionOf(state, root, pointer))
    .map(position => position === undefined ? 0 : state.doc.lineAt(position).number);
}
