// Highlighting by structure instead of by a list of directives, so that it suits every version and module.
import { json } from "@codemirror/lang-json";
import { StreamLanguage } from "@codemirror/language";

const quoted = /^("(\\.|[^"\\])*"?|'[^']*'?)/;
const numberOrAddress = /^([*:]*\d[\d.:/,-]*(us|ms|[smhdkg])?|\[[\da-f:]+\](:\d+)?)$/i;

function directives({ sections, word, variable, separator }) {
  return StreamLanguage.define({
    languageData: { commentTokens: { line: "#" } },
    startState: () => ({ isFirstWord: true, isSection: false }),
    token(stream, state) {
      if (separator ? stream.match(separator) : stream.sol()) {
        state.isFirstWord = true;
        if (separator) return null;
      }
      if (stream.eatSpace()) return null;
      if (stream.match(/^#.*/)) return "comment";
      if (stream.match(quoted)) return "string";
      if (stream.match(variable)) return "variableName";

      const text = stream.match(word)?.[0] ?? stream.next();
      if (state.isFirstWord) {
        state.isFirstWord = false;
        state.isSection = sections.includes(text) && !(separator && stream.match(/^[^{]*;/, false));
        return state.isSection ? "heading" : "keyword";
      }
      if (state.isSection) return "strong";
      if (text === "if" || text === "unless") return "keyword";
      return numberOrAddress.test(text) ? "number" : text.startsWith("/") ? "string" : null;
    },
  });
}

const haproxy = directives({
  sections: ["global", "defaults", "frontend", "backend", "listen", "peers", "resolvers", "userlist", "mailers",
    "cache", "program", "ring", "http-errors", "log-forward", "fcgi-app", "crt-store"],
  word: /^(\\.|[^\s#"'])+/,
  variable: /^%\[[^\]]*\]/,
});

const nginx = directives({
  sections: ["events", "http", "stream", "mail", "server", "location", "upstream", "map", "geo", "types"],
  word: /^(\\.|[^\s;{}$])+/,
  variable: /^\$(\w+|\{\w+\})/,
  separator: /^[;{}]/,
});

const keyValue = directives({ sections: [], word: /^[^\s=]+/, variable: /^\$\w+/ });

export const languageOf = path =>
  /\.(html?|http|pem|crt|key|lua|txt)$/.test(path) ? []
    : path.endsWith(".json") ? json()
    : path.endsWith(".cfg") ? haproxy
    : path.includes("nginx") ? nginx
    : keyValue;
