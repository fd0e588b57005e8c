// The further namespaces of a server's cluster, each with a link to its own page.

import { byId, element, show } from "./dom.js";
import { capital, used } from "./words.js";

const HEADERS = ["name", "state", "engine", "nodes", "leader", "size", "requests in the last minute"];

export function showNamespaces(namespaces) {
  byId("namespaces").hidden = namespaces.length === 0;
  document.querySelectorAll(".of-default").forEach(scope => {
    scope.textContent = namespaces.length === 0 ? "" : " in the namespace default";
  });
  show(byId("namespaces-table"),
    element("thead", {}, element("tr", {}, HEADERS.map(header => element("th", { scope: "col" }, header)))),
    namespaces.map(rows));
}

/** A narrow screen shows no headers, and labels each cell instead. */
const rows = namespace => element("tbody", {},
  element("tr", {}, cells(namespace).map((cell, index) => element("td", { "data-label": HEADERS[index] }, cell))),
  namespace.problems.map(problem => element("tr", { class: "problem" }, element("td", { colspan: HEADERS.length }, `${capital(problem)}.`))));

/** The state in the catalog is only about replicas and their leader. */
function condition(state, problems) {
  const text = state === "ready" && problems.length > 0 ? "needs attention" : state;
  return element("span", { class: ["needs attention", "degraded", "no leader"].includes(text) ? "warn" : null }, text);
}

const cells = ({ name, state, engine, nodes, leader, bytes, quotaBytes, recentRequests, problems }) => [
  element("a", { href: `namespaces/${name}/` }, name),
  condition(state, problems),
  engine,
  nodes.join(", "),
  leader === null ? "none" : String(leader),
  used(bytes, quotaBytes),
  recentRequests === null ? "unknown" : recentRequests.toLocaleString("en")];
