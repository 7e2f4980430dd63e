// Requests the page with the session's key. See Security/PageLoader.cs and SessionKey.cs.
(() => {
  const name = "ha-session-key";
  const page = location.origin + location.pathname + location.search;
  const offered = location.hash.match(`^#${name}=([0-9a-f]+)$`)?.[1];
  if (offered) {
    history.replaceState(null, "", page);
  }

  // Synchronous, so that the parser continues with the response as if it were the document.
  const load = key => {
    const request = new XMLHttpRequest();
    request.open("GET", page, false);
    request.setRequestHeader(name, key);
    request.send();
    return request;
  };
  const isAccepted = request => new URL(request.responseURL).pathname !== "/sign-in" && request.status === 200;

  try {
    // The key in a crafted link must not replace the stored one.
    let request = offered && load(offered);
    if (request && isAccepted(request)) {
      localStorage.setItem(name, offered);
    } else {
      request = load(localStorage.getItem(name) ?? "none");
    }

    if (new URL(request.responseURL).pathname === location.pathname) {
      document.write(request.responseText);
    } else {
      location.replace(request.responseURL);
    }
  } catch {
    document.write("<title>HaAppliance</title><p>The page was not loaded: the dashboard did not respond, or the "
      + "browser blocks local storage. <a href=''>Reload</a></p>");
  }
})();
