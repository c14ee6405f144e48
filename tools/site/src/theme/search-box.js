import { createSearch } from "../search/search.js";
import { renderResult } from "./search-result.js";

/** Shows search results instead of the page while the box has text. `root` is the site's URL. */
export function startSearch(root) {
  const input = document.querySelector("header input");
  const [status, list] = document.querySelector(".results").children;
  let loading;
  const load = () => (loading ??= loadSearch(root));

  async function update() {
    const query = input.value.trim();
    document.body.classList.toggle("searching", query !== "");
    if (query) {
      status.textContent = "Searching…";
      const search = await load();
      if (query !== input.value.trim()) return;
      const results = search?.(query) ?? [];
      list.replaceChildren(...results.map((result) => renderResult(result, root)));
      if (!search) status.textContent = "The search index did not load. Reload the page.";
      else if (results.length === 0) status.textContent = `No page matches “${query}”. Try other words.`;
      else status.textContent = `Best matches for “${query}”`;
      scrollTo(0, 0);
    }
    // With the query in the URL, the Back button returns to the results.
    const url = new URL(location);
    url.search = query && new URLSearchParams({ q: query });
    history.replaceState(null, "", url);
  }

  input.addEventListener("focus", load);
  input.addEventListener("input", update);
  input.form.addEventListener("submit", async (event) => {
    event.preventDefault();
    await update();
    list.querySelector("a")?.focus();
  });
  document.addEventListener("keydown", (event) => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (event.key === "/" && event.target !== input) {
      input.focus();
    } else if (event.key === "Escape" && input.value) {
      input.value = "";
      update();
    } else if (step && input.value) {
      const stops = [input, ...list.querySelectorAll("a")];
      stops[stops.indexOf(event.target) + step]?.focus();
    } else {
      return;
    }
    event.preventDefault();
  });

  input.value = new URLSearchParams(location.search).get("q") ?? input.value;
  if (input.value) update();
}

/** Resolves to undefined if the index is unavailable. */
function loadSearch(root) {
  return new Promise((resolve) => {
    const script = document.createElement("script");
    script.src = new URL("assets/search-index.js", root);
    script.onload = () => resolve(createSearch(JSON.parse(window.searchIndex)));
    script.onerror = () => resolve(undefined);
    document.head.append(script);
  });
}
