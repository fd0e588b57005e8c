// The events of the cluster, newest first. An event that several nodes report, or one repeats, is one line.

import { byId, element, show } from "./dom.js";
import { capital, newest, nodes, term, time } from "./words.js";

const EVENTS_MAX = 200;

/** Internal steps of the protocol, which are hidden by default. */
const INNER = new Set(["role_changed", "epoch_changed", "voted", "protocol", "snapshot_taken"]);

/** Limits the events kept, since a page may stay open for months. */
const KEPT_MAX = 2000;

/** Nodes that report the same within this time share a line, even if other events lie between. */
const NEAR_MILLIS = 2000;

let events = new Map();
let serving = null;

/** Adds new events, and redraws the list. */
export function addEvents(news, cluster) {
  const isFirst = serving === null;
  serving = newest(cluster);
  news.forEach(event => events.set(`${event.node} ${event.atMillis} ${event.number}`, event));
  if (events.size > KEPT_MAX) {
    events = new Map([...events].sort(([, one], [, other]) => other.atMillis - one.atMillis).slice(0, KEPT_MAX));
  }
  if (isFirst || news.length > 0) {
    showEvents();
  }
}

export function showEvents() {
  const inner = byId("inner").checked;
  const visible = [...events.values()].filter(event => inner || !INNER.has(event.event));
  visible.sort((one, other) => other.atMillis - one.atMillis);
  const lines = folded(withoutEchoes(visible)).slice(0, EVENTS_MAX);
  show(byId("events"), lines.length === 0 ? element("li", {}, "None since these nodes started.") : lines.map(line));
}

function text(event) {
  if (event.event === "leader_changed" && event.leader !== 0) {
    // Each engine counts terms in its own way.
    return `node ${event.leader} leads${event.epoch > serving.epochOffset ? ` term ${term(event.epoch, serving)}` : ""}`;
  }
  return event.event === "started" ? `started, ${event.detail}` : event.detail;
}

/** Whether the event has the same text for all nodes. */
const isShared = event => event.event === "leader_changed" && event.leader !== 0 || event.event === "membership_changed";

/**
 * Keeps only the first report of each shared event. A node that restarts, joins or reconnects reports the leader and
 * the members as it learns them, although nothing has changed.
 */
function withoutEchoes(visible) {
  const identity = event => `${event.event} ${event.event === "leader_changed" ? event.epoch : event.position} ${text(event)}`;
  const first = new Map(visible.filter(isShared).map(event => [identity(event), event]));
  return visible.filter(event => !isShared(event) || first.get(identity(event)) === event);
}

/** The line to which an event belongs: the last one if it has that text, or a near one of other nodes. */
function lineOf(event, lines) {
  const key = text(event);
  return lines.at(-1)?.key === key ? lines.at(-1)
    : lines.findLast(line => line.key === key && !line.shared && !line.nodes.has(event.node) && line.first - event.atMillis < NEAR_MILLIS);
}

function folded(visible) {
  const lines = [];
  for (const event of visible) {
    const last = lineOf(event, lines);
    const key = text(event);
    if (last) {
      last.count++;
      last.first = event.atMillis;
      last.nodes.add(event.node);
    } else {
      lines.push({ key, count: 1, first: event.atMillis, at: event.atMillis, nodes: new Set([event.node]), shared: isShared(event) });
    }
  }
  return lines;
}

function line({ key, count, first, at, nodes: from, shared }) {
  const who = shared ? "" : `${nodes([...from].sort((one, other) => one - other))}: `;
  const again = shared || (count === from.size && at - first < NEAR_MILLIS) ? "" : ` (${count} times since ${time(first, true)})`;
  return element("li", {},
    element("time", { datetime: new Date(at).toISOString() }, time(shared ? first : at, true)),
    element("span", {}, capital(who + key) + again));
}
