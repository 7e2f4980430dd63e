// Keeps the input of forms across a reload, which a failover causes. It records what the user does in a form, stores
// these steps when the page ends, and repeats them on the next page, so that rows and dependent fields come back by
// the form's own logic. Components/Drafts/PageRecovery.razor drives the restore. The markup decides what is stored:
//
//   data-draft="NAME"    a form; data-basis is the fingerprint of the version that it was filled from
//   data-public          a text field whose value is no secret. The value of any other is never stored
//   data-public-value    the value that the server has found to be no secret, where that depends on the value
//   data-step            a button that changes only the form, such as "Add server"
//   data-row="KIND"      a row that is identified by its position
//   data-opener="LABEL"  surrounds a form that replaces the button which has opened it
//   data-renewed="TEXT"  a secret that the form generates, so that it is another one after a reload
//   data-submits         a button that confirms the change that #submission describes
(() => {
  const storageKey = "ha-drafts";
  const format = 1;
  const maxAgeMs = 60 * 60 * 1000;
  const maxCharacters = 1 << 20;
  const maxSteps = 2000;
  const maxSubmission = 4000;
  const maxNames = 20; // with their length, this keeps the result within a message to the server
  const maxNameLength = 120;
  const restMs = 400;
  const pollMs = 50;
  const controlLimitMs = 1500;
  const formLimitMs = 5000;
  const restoreLimitMs = 60_000;

  const owner = document.documentElement.dataset.draftOwner;
  const page = location.pathname + location.search;
  const controls = "input, select, textarea, button[data-step], .code-editor";
  const drafts = new Map();
  const editors = new WeakMap();
  let acting = null; // the form from which the last dialog was opened
  let confirmed = null; // the attempt that the user has confirmed
  let isSignedOut = false;
  let unplaced = []; // stored forms that did not appear, for example because the API did not answer
  const isText = value => typeof value === "string";
  let pending = take(); // what the previous page stored, until it is restored

  const isPublic = control => "public" in control.dataset && control.type !== "password";
  const isEditor = control => control.matches(".code-editor");
  const isToggle = control => control.matches("[type=checkbox], [type=radio]");
  const ownText = element => [...element.childNodes].filter(node => node.nodeType === Node.TEXT_NODE)
    .map(node => node.data).join(" ").replace(/\s+/g, " ").trim();
  const labelOf = control => control.getAttribute("aria-label") ?? control.dataset.label
    ?? (control.labels?.[0] ? ownText(control.labels[0]) || control.labels[0].innerText : ownText(control));
  const placeOf = control => control.closest("[data-row]")?.ariaLabel
    ?? control.closest("details")?.querySelector("summary strong")?.textContent;
  const nameOf = control => [!control.matches("button") && placeOf(control), labelOf(control)]
    .filter(Boolean).join(", ");
  const namesakes = (form, key) =>
    [...form.querySelectorAll(controls)].filter(control => (control.id || labelOf(control)) === key);
  const openerOf = form => form.closest("li")?.querySelector(":scope > button[aria-expanded]");

  // Storage is read once, so that no draft outlives its page, and a duplicated tab inherits none.
  function take() {
    try {
      const stored = JSON.parse(sessionStorage.getItem(storageKey));
      const isForm = form => isText(form.name) && form.steps.every(step => isText(step.key) && isText(step.name));
      return stored.format === format && owner && stored.owner === owner && stored.page === page
        && Math.abs(Date.now() - stored.at) < maxAgeMs && stored.forms.every(isForm) ? stored : null;
    } catch {
      return null; // nothing is stored, it is damaged, or the browser blocks storage
    } finally {
      write(null);
    }
  }

  function write(stored) {
    try {
      stored ? sessionStorage.setItem(storageKey, JSON.stringify(stored)) : sessionStorage.removeItem(storageKey);
      return true;
    } catch {
      return false;
    }
  }

  // The first public value of each row, by kind. Steps in rows apply to a newer version only if these are the same.
  function rowsOf(form) {
    const rows = {};
    for (const row of form.querySelectorAll("[data-row]")) {
      rows[row.dataset.row] = `${rows[row.dataset.row] ?? ""}${row.querySelector("[data-public]")?.value}\n`;
    }
    return rows;
  }

  function draftOf(form) {
    if (!drafts.has(form)) {
      drafts.set(form, { rows: rowsOf(form), steps: [] });
    }
    return drafts.get(form);
  }

  function stepOf(form, control) {
    const key = control.id || labelOf(control);
    const step = {
      control, key, index: namesakes(form, key).indexOf(control), name: nameOf(control),
      row: control.closest("[data-row]")?.dataset.row,
    };
    if (control.matches("button") || isToggle(control)) {
      step.value = control.checked ?? true;
    } else if (control.matches("select")) {
      step.value = control.selectedOptions[0]?.text; // the value of an option may be a receiver's URL
    } else if (isEditor(control)) {
      step.isBehind = true;
    } else if (control.type !== "file" && (control.value === "" || isPublic(control))) {
      step.value = control.value;
    } else if (control.type !== "password") {
      step.typed = control.value;
    }
    return step;
  }

  function approve(draft) {
    for (const step of draft.steps.filter(step => step.typed)) {
      if (step.typed.trim() === step.control.dataset.publicValue) {
        step.value = step.typed;
      }
    }
  }

  function record(form, control) {
    const draft = draftOf(form);
    approve(draft);
    delete control.dataset.missing;
    if (isEditor(control)) {
      const step = draft.steps.find(step => step.control === control);
      keepText(step ?? draft.steps[draft.steps.push(stepOf(form, control)) - 1]);
      return;
    }
    if (draft.steps.at(-1)?.control === control && !control.matches("button")) {
      draft.steps.pop();
    }
    draft.isTooLarge ||= draft.steps.length >= maxSteps;
    if (!draft.isTooLarge) {
      draft.steps.push(stepOf(form, control));
    }
  }

  // Only the server can find the secrets in an editor's text. It is asked once the typing rests.
  function keepText(step) {
    clearTimeout(step.timer);
    step.isBehind = true;
    const timer = step.timer = setTimeout(async () => {
      const kept = await editors.get(step.control)?.invokeMethodAsync("KeepAsync").catch(() => null);
      if (kept && timer === step.timer) {
        Object.assign(step, { value: kept.text ?? undefined, isBehind: false, losesText: kept.masked.length > 0 });
      }
    }, restMs);
  }

  for (const type of ["focusin", "click", "input", "submit"]) {
    addEventListener(type, ({ target }) => {
      const form = target.closest?.("[data-draft]");
      const button = type === "click" && target.closest("button");
      if (button && "submits" in button.dataset) {
        confirmed = document.getElementById("submission")?.dataset.attempt;
      } else if ((button || type === "submit") && !document.querySelector("dialog[open]")) {
        acting = form;
      }
      isSignedOut ||= type === "submit" && target.getAttribute("action") === "sign-out";
      if (form) {
        draftOf(form);
        if (type === "input" ? target.matches(controls) : button && "step" in button.dataset) {
          record(form, button || target);
        }
      }
    }, { capture: true });
  }

  // A form that has left the page was closed or saved.
  const openDrafts = () => [...drafts].filter(([form, draft]) => form.isConnected && draft.steps.length > 0);

  function collect() {
    const mark = document.getElementById("submission")?.dataset;
    const submission = mark && mark.attempt === confirmed ? mark.sealed : undefined;
    const forms = openDrafts().map(([form, draft]) => {
      approve(draft);
      const opener = openerOf(form);
      return {
        name: form.dataset.draft, basis: draft.basis ?? form.dataset.basis, rows: draft.rows,
        opener: opener ? labelOf(opener) : form.closest("[data-opener]")?.dataset.opener, isSubmitted: form === acting,
        steps: draft.isTooLarge ? [] : draft.steps.map(({ key, index, name, row, value, isBehind }) =>
          ({ key, index, name, row, value, isBehind })),
      };
    });
    forms.push(...unplaced.filter(({ name }) => !forms.some(form => form.name === name)));
    return submission || forms.length > 0 ? { format, owner, page, at: Date.now(), submission, forms } : null;
  }

  function save() {
    const stored = isSignedOut ? null : pending?.forms.length > 0 ? pending : collect() ?? pending;
    if (JSON.stringify(stored).length <= maxCharacters && write(stored)) {
      return true;
    }
    write(stored && { ...stored, forms: stored.forms.map(form => ({ ...form, rows: {}, steps: [] })) });
    return false;
  }

  addEventListener("pagehide", save);

  // Polls while the page is loading something, and for a limited time after that.
  async function waitFor(find, limitMs, deadline) {
    for (let idleMs = 0; idleMs < limitMs && performance.now() < deadline; idleMs += pollMs) {
      const found = find();
      if (found) {
        return found;
      }
      await new Promise(resolve => setTimeout(resolve, pollMs));
      idleMs = document.querySelector("main [aria-busy=true]") ? 0 : idleMs;
    }
    return null;
  }

  function findForm({ name, opener }) {
    const form = [...document.querySelectorAll("[data-draft]")].find(form => form.dataset.draft === name);
    const button = !form && opener && [...document.querySelectorAll("main button[aria-expanded=false]:enabled")]
      .find(button => labelOf(button) === opener);
    return form ?? button;
  }

  function findControl(form, step) {
    const control = namesakes(form, step.key)[step.index];
    const isReady = control && !control.matches(":disabled, [readonly]") && (isEditor(control) ? editors.has(control)
      : !control.matches("select") || [...control.options].some(option => option.text === step.value));
    return isReady ? control : null;
  }

  function repeat(control, value) {
    if (control.matches("button") || isToggle(control)) {
      if (control.checked !== value) {
        control.click();
      }
      return;
    }
    if (control.matches("select")) {
      control.selectedIndex = [...control.options].findIndex(option => option.text === value);
    } else {
      control.value = value;
    }
    ["input", "change"].forEach(type => control.dispatchEvent(new Event(type, { bubbles: true })));
  }

  async function restoreText(control, step, result) {
    const bytes = isText(step.value) && DotNet.createJSStreamReference(new TextEncoder().encode(step.value + " "));
    const masked = bytes && await editors.get(control).invokeMethodAsync("RestoreAsync", bytes);
    result.secrets.push(...(masked || []).map(place => `${step.name}, ${place}`));
    if (step.isBehind || (bytes && !masked)) {
      result.skipped.push(masked ? `${step.name}, the latest edits` : step.name);
    } else if (!bytes) {
      result.secrets.push(step.name);
    }
  }

  async function restoreSteps(form, stored, server, result, deadline) {
    const draft = draftOf(form);
    const isOutdated = (stored.basis ?? "") !== (form.dataset.basis ?? "");
    if (isOutdated) {
      draft.basis = stored.basis ?? "";
      result.outdated.push(stored.name);
    }
    for (const step of stored.steps) {
      const hasMoved = isOutdated && step.row && stored.rows?.[step.row] !== draft.rows[step.row];
      const control = !hasMoved && await waitFor(() => findControl(form, step), controlLimitMs, deadline);
      if (!control) {
        result.skipped.push(step.name);
        continue;
      }
      control.closest("details")?.setAttribute("open", "");
      if (isEditor(control)) {
        await restoreText(control, step, result);
      } else if (step.value === undefined || control.type === "file") {
        control.dataset.missing = "";
        draft.steps.push({ ...step, control });
      } else {
        repeat(control, step.value);
        await server.invokeMethodAsync("Flush");
      }
    }
    const missing = [...form.querySelectorAll("[data-missing]")].filter(control => !control.closest("[hidden]"));
    result.secrets.push(...missing.map(nameOf));
    result.skipped.push(...[...form.querySelectorAll("[data-renewed]")].map(secret => secret.dataset.renewed));
  }

  async function restoreForm(stored, server, result, deadline) {
    if (stored.steps.length === 0) {
      result.lost++;
      return;
    }
    let form = await waitFor(() => findForm(stored), formLimitMs, deadline);
    if (form?.matches("button")) {
      form.click();
      await server.invokeMethodAsync("Flush");
      form = await waitFor(() => findForm({ name: stored.name }), formLimitMs, deadline);
    }
    if (!form) {
      result.unplaced = unplaced.push({ ...stored, isSubmitted: false });
      return;
    }
    form.inert = true; // the user's input would mix with the steps
    try {
      await restoreSteps(form, stored, server, result, deadline);
      result.forms++;
    } catch {
      result.lost++;
    } finally {
      form.inert = false;
    }
  }

  window.haDrafts = {
    open: () => pending && {
      submission: isText(pending.submission) && pending.submission.length <= maxSubmission ? pending.submission : "",
      hasInput: pending.forms.length > 0,
    },
    restore: async (server, wasApplied) => {
      const forms = pending.forms.filter(form => !(wasApplied && form.isSubmitted));
      pending = { ...pending, submission: undefined, forms };
      const result = { forms: 0, lost: 0, unplaced: 0, secrets: [], skipped: [], outdated: [] };
      const deadline = performance.now() + restoreLimitMs;
      for (const form of forms) {
        await restoreForm(form, server, result, deadline);
      }
      pending = null;
      scrollTo(0, 0); // the notices are there
      const brief = names => [...new Set(names)].slice(0, maxNames).map(name => name.slice(0, maxNameLength));
      return forms.length === 0 ? null
        : { ...result, secrets: brief(result.secrets), skipped: brief(result.skipped) };
    },
    attachEditor: (host, server) => { editors.set(host, server); },
    // The form's change has succeeded.
    end: () => { drafts.delete(acting); },
    dropUnplaced: () => { unplaced = []; },
    // Returns false if a reload would lose text that takes long to write again.
    saveAll: () => save() && openDrafts().every(([, draft]) =>
      !draft.isTooLarge && draft.steps.every(step => !step.isBehind && !step.losesText)),
  };
})();
