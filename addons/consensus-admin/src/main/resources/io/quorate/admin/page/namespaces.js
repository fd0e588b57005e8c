// The further namespaces of a server's cluster, each with a link to its own page.

import { byId, element, show } from "./dom.js";
import { bytes } from "./words.js";

const HEADERS = ["name", "state", "engine", "nodes", "leader", "size", "requests in the last minute"];

export function showNamespaces({ namespaces }) {
  byId("namespaces").hidden = namespaces.length === 0;
  document.querySelectorAll(".of-default").forEach(scope => {
    scope.textContent = namespaces.length === 0 ? "" : " in the namespace default";
  });
  show(byId("namespaces-table"),
    element("thead", {}, element("tr", {}, HEADERS.map(header => element("th", { scope: "col" }, header)))),
    element("tbody", {}, namespaces.map(each => element("tr", {}, cells(each).map(cell => element("td", {}, cell))))));
}

const cells = ({ name, state, engine, nodes, leader, bytes: used, quotaBytes, recentRequests }) => [
  element("a", { href: `namespaces/${name}/` }, name),
  state,
  engine,
  nodes.join(", "),
  leader === null ? "none" : String(leader),
  quotaBytes === 0 ? bytes(used) : `${bytes(used)} of ${bytes(quotaBytes)}`,
  recentRequests === null ? "unknown" : recentRequests.toLocaleString("en")];
