// Refreshes the page content periodically without a reload, and restores the focus to the link that had it.
"use strict";
const SECONDS = 5;

async function refresh() {
  const focused = document.activeElement?.getAttribute("href");
  if (!document.hidden && getSelection().isCollapsed) {
    try {
      const answer = await fetch(location.href);
      const page = new DOMParser().parseFromString(await answer.text(), "text/html");
      // Throws if a new console on the same port has rejected the key.
      document.querySelector("main").replaceChildren(...page.querySelector("main").childNodes);
      document.body.classList.remove("away");
      if (focused) {
        document.querySelector(`main a[href="${CSS.escape(focused)}"]`)?.focus();
      }
    } catch {
      document.body.classList.add("away"); // the CLI command that serves the console has exited
    }
  }
  setTimeout(refresh, SECONDS * 1000);
}

setTimeout(refresh, SECONDS * 1000);
