// What the page needs of the browser itself: dialogs, focus, the viewer's time zone, and coming back by itself
// when ha-web was restarted or out of reach.
(() => {
  const retryEveryMs = 500;
  const probeLimitMs = 1500;
  const probesAtOnce = 4;
  const reconnectLimitMs = 8000;
  const doubtAfterMs = 1300; // the page is drawn each second
  const answerLimitMs = 500;
  const lateAfterS = 3;

  // Leaving or reloading a form with unsaved input needs a confirmation.
  let isUnsaved = false;
  addEventListener("input", ({ target }) => { isUnsaved ||= Boolean(target.closest(".form")); });
  addEventListener("beforeunload", event => { if (isUnsaved) { event.preventDefault(); } });

  window.haWeb = {
    markSaved: () => {
      isUnsaved = false;
      haDrafts.end();
    },
    replaceUrl: url => {
      history.replaceState(history.state, "", url);
      document.querySelector(".skip-link").href = `${url}#main`;
    },
    // See BrowserText.
    paddedValue: field => new TextEncoder().encode(field.value + " "),
    showErrors: () => {
      const fields = [...document.querySelectorAll("[aria-invalid=true]")].filter(field => !field.closest("[hidden]"));
      fields.forEach(field => field.closest("details")?.setAttribute("open", ""));
      const first = fields[0] ?? document.getElementById("form-errors");
      first?.focus({ preventScroll: true });
      first?.scrollIntoView({ block: "center" });
    },
    // In pieces: a document may be longer than a message to the server.
    // Blazor rejects an empty stream.
    textOf: element => new TextEncoder().encode(element.value || " "),
    timeZone: () => Intl.DateTimeFormat().resolvedOptions().timeZone || "UTC",
    openDialog: dialog => { if (!dialog.open) { dialog.showModal(); } },
    closeDialog: (dialog, nextFocus) => {
      if (dialog.open) {
        dialog.close(); // gives the focus back to the button that opened it
      }
      if (nextFocus) {
        document.getElementById(nextFocus)?.focus();
      }
    },
  };

  // The browser tells that a dialog was closed with its next frame. On a busy machine it is open again by then, for
  // another question, and that one must not end.
  addEventListener("close", event => {
    if (event.target.open) {
      event.stopImmediatePropagation();
    }
  }, { capture: true });

  // Blazor sends the whole text with each event of a text field, and a long one would end the connection. So a button
  // is pressed once the typing rests.
  const restMs = 700;
  let resting = 0;
  addEventListener("input", event => {
    const button = document.getElementById(event.target.dataset.check);
    if (button) {
      clearTimeout(resting);
      resting = setTimeout(() => button.click(), restMs);
    }
  });

  document.getElementById("menu-switch")?.addEventListener("click", ({ currentTarget: button }) =>
    button.setAttribute("aria-expanded", button.getAttribute("aria-expanded") !== "true"));

  const root = document.documentElement;
  const banner = document.getElementById("circuit-banner");
  const pause = ms => new Promise(resolve => setTimeout(resolve, ms));
  let attempt = 0;
  let isCutOff = false;

  // The input comes back, so there is nothing to confirm, unless the user needs the chance to copy a secret text.
  function reload() {
    isUnsaved &&= !haDrafts.saveAll();
    location.reload();
  }

  // Resolves to the run of ha-web that answers.
  async function probe() {
    const answer = await fetch("health/live", { cache: "no-store", signal: AbortSignal.timeout(probeLimitMs) });
    if (!answer.ok) {
      throw new Error("status " + answer.status);
    }
    return answer.headers.get("Ha-Web-Instance") || "unknown";
  }

  // A machine that died leaves connections behind that never answer. A question that is given up after a while makes
  // the browser drop such a connection; several at once reach a new one, which may lead to whoever took the address
  // over. Resolves to null when nobody answers.
  const serverAnswers = () => Promise.any(Array.from({ length: probesAtOnce }, probe)).catch(() => null);

  // The dashboards of other nodes. What they say stays hidden from this page; that they say something is enough.
  async function showOthers() {
    const asked = (root.dataset.others || "").split(" ").filter(Boolean).map(async address => {
      await fetch(address + "/health/live",
        { mode: "no-cors", cache: "no-store", signal: AbortSignal.timeout(probeLimitMs) });
      return address;
    });
    for (const answer of await Promise.allSettled(asked)) {
      if (answer.status === "fulfilled" && !banner.hidden && !banner.querySelector(`a[href="${answer.value}/"]`)) {
        const link = document.createElement("a");
        link.href = answer.value + "/";
        link.textContent = "Open dashboard on " + new URL(answer.value).hostname;
        banner.append(" ", link);
      }
    }
  }

  function showLost() {
    if (!banner.hidden) {
      return;
    }
    root.classList.add("circuit-down");
    banner.textContent = "Disconnected from the dashboard server since " + new Date().toLocaleTimeString()
      + ". Showing the last known state. Reconnecting…";
    banner.hidden = false;
    showOthers();
  }

  function hideLost() {
    root.classList.remove("circuit-down");
    banner.hidden = true;
  }

  // The server keeps a cut-off page for a while: then it goes on where it was. Otherwise (restarted, or another
  // server) it is loaded anew.
  async function reconnect(mine) {
    while (mine === attempt) {
      if (await serverAnswers()) {
        const back = await Promise.race([Blazor.reconnect().catch(() => false), pause(reconnectLimitMs)]);
        if (back) {
          return;
        }
        // A reload while ha-web restarts would end on the browser's error page.
        if (await serverAnswers()) {
          reload();
          return;
        }
      }
      showOthers();
      await pause(retryEveryMs);
    }
  }

  const reconnectionHandler = {
    onConnectionDown: () => {
      isCutOff = true;
      showLost();
      reconnect(++attempt);
    },
    onConnectionUp: () => {
      isCutOff = false;
      attempt++;
      hideLost();
    },
  };

  // The server draws the page each second. In between, and when it is gone, the browser counts the age itself: a
  // number that stands still would say that all is well.
  const drawn = { age: null, at: 0 };
  let isDoubted = false;

  // The server's part of the page ends at the body.
  function showTitle() {
    const verdict = document.querySelector(".verdict[data-title]");
    const title = verdict && (banner.hidden ? "" : "? Disconnected · ") + verdict.dataset.title;
    if (title && title !== document.title) {
      document.title = title;
    }
  }

  function countAge() {
    showTitle();
    const label = document.querySelector(".live .age[data-age]");
    if (!label) {
      return;
    }
    const now = performance.now();
    if (label.dataset.age !== drawn.age) {
      drawn.age = label.dataset.age;
      drawn.at = now;
    }
    const age = (Number(drawn.age) + now - drawn.at) / 1000;
    const text = (age < 10 ? age.toFixed(1) + " s" : age < 60 ? Math.floor(age) + " s"
      : Math.floor(age / 60) + " min " + Math.floor(age % 60) + " s") + " ago";
    if (label.firstChild && label.firstChild.data !== text) {
      label.firstChild.data = text;
    }
    root.classList.toggle("picture-late", age > lateAfterS);
    if (now - drawn.at > doubtAfterMs && !isDoubted && !isCutOff) {
      doubt(drawn.age);
    }
  }

  // Blazor notices after six seconds that its server is gone. Who asks knows it at once.
  async function doubt(age) {
    isDoubted = true;
    while (drawn.age === age && !isCutOff) {
      const instance = await Promise.race([serverAnswers(), pause(answerLimitMs).then(() => null)]);
      if (drawn.age !== age || isCutOff) {
        break;
      }
      if (instance && instance !== root.dataset.instance) {
        reload(); // another node has taken the address over, or ha-web was restarted
        return;
      }
      if (!instance) {
        showLost();
      }
      await pause(retryEveryMs);
    }
    isDoubted = false;
    if (!isCutOff) {
      hideLost();
    }
  }

  // The backup form: a typing error would make the archive useless, and the passphrase must not stay on the page.
  document.addEventListener('input', ({ target }) => {
    const { passphrase, repeated } = target.form?.elements ?? {};
    if (passphrase && repeated) {
      repeated.setCustomValidity(repeated.value === passphrase.value ? '' : 'The passphrases do not match.');
    }
  });
  document.addEventListener('submit', ({ target }) => {
    if (target.elements.passphrase && target.elements.repeated) {
      setTimeout(() => target.reset());
    }
  });

  // The cookie counts only with the session's key. See Security/SessionKey.cs.
  const keyName = "ha-session-key";
  const sessionKey = () => ("signedIn" in root.dataset && localStorage.getItem(keyName)) || "";
  document.addEventListener("formdata", ({ target, formData }) => {
    if (target.getAttribute("method") === "post") {
      formData.set(keyName, sessionKey());
    }
  });

  setInterval(countAge, 100);

  // If ha-web restarts before a new page has connected, Blazor reports no lost connection.
  setInterval(async () => {
    if (drawn.age === null && document.querySelector("[aria-busy=true]")) {
      const instance = await probe().catch(() => null);
      if (instance && instance !== root.dataset.instance) {
        reload();
      }
    }
  }, lateAfterS * 1000);

  // Timeouts go in pairs: the server pings every 2 s (WebApplicationRun.CircuitPing).
  Blazor.start({
    circuit: {
      reconnectionHandler,
      configureSignalR: builder => builder.withUrl(`_blazor?${keyName}=${sessionKey()}`)
        .withServerTimeout(6000).withKeepAliveInterval(2000),
    },
  });
  // After an edit under dotnet watch, Blazor would fetch the page without the session's key.
  Blazor._internal.hotReloadApplied = reload;
})();
