// The details of the node that serves this page: its explanation, figures and links.

import { byId, element, show } from "./dom.js";
import { bytes, capital, count, duration, isApplication, number, transport } from "./words.js";

export function showOwn(node) {
  const parts = node.mode === "standalone" ? { store: node.store }
    : { engine: node.engine, transport: transport(node), storage: node.storage, ...isApplication(node) ? {} : { store: node.store } };
  document.querySelectorAll(".of-server").forEach(part => part.hidden = isApplication(node));
  byId("config").hidden ||= node.namespace !== undefined;
  show(byId("own-title"), `Node ${node.node} in detail`);
  show(byId("explanation"), `${capital(node.explanation)}.`);
  show(byId("figures"), figures({
    ...parts,
    committed: number(node.decided),
    applied: number(node.applied),
    "newest snapshot": node.snapshotPosition === 0 ? "none" : number(node.snapshotPosition),
    ...node.backup ? { "waiting for backups": bytes(node.backup.spoolBytes) } : {},
    quorum: node.quorum || "none",
    ...node.applicationVersionInUse ? { "app version required": String(node.applicationVersionInUse) } : {},
  }));
  show(byId("front-ends"), node.frontEnds.map(frontEnd));
  show(byId("links"), node.links.length === 0 ? element("li", {}, "None.") : node.links.map(link));
}

const figures = all => Object.entries(all).map(([term, value]) => [element("dt", {}, term), element("dd", {}, value)]);

function frontEnd(served) {
  const open = served.connections === null ? "" : `${count(served.connections, "connection")}; `;
  return element("li", {}, `${served.protocol} at ${served.address}${served.tls ? ", with TLS" : ""}`,
    element("div", { class: "note" }, `${open}${count(served.calls, "call")} since the start`));
}

function link(to) {
  const state = to.connected
    ? element("span", { class: "good" }, to.roundTripNanos === 0 ? "connected" : `round trip ${(to.roundTripNanos / 1e6).toFixed(2)} ms`)
    : element("span", { class: "bad" }, to.lostMillis === null ? "no connection" : `lost ${duration(to.lostMillis)} ago`);
  const traffic = `sent ${count(to.sent, "message")}, ${bytes(to.wireBytes)}; received ${number(to.received)}; `
    + `${number(to.queued)} waiting; ${number(to.dropped)} dropped; connections made: ${number(to.connects)}`;
  return element("li", {}, `to node ${to.node} at ${to.address}: `, state,
    element("div", { class: "note" }, traffic),
    to.problem ? element("div", { class: "note" }, to.problem) : null);
}
