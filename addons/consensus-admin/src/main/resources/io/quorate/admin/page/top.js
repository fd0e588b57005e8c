// Who does what: the busiest commands, clients and keys, slow requests, and the largest keys.

import { byId, element, show } from "./dom.js";
import { ago, bytes, duration, nodes, number, short, time } from "./words.js";

const ROWS = 8;
const OLD_SCAN_MILLIS = 5000;
const RECENT_MILLIS = 300_000;
const PROTOCOLS = { resp: "Redis" };

export function showTop(top) {
  const largest = top.stored.flatMap(keys => keys.largest).sort((one, other) => other.bytes - one.bytes);
  byId("top").hidden = false;
  show(byId("top-stored"), `Stored keys: ${top.stored.map(stored).join(" · ")}`);
  show(byId("top-tables"),
    table("Held up all writes", ["request", "for", "at"], top.culprits, slow => [request(slow), micros(slow.heldMicros), time(slow.atMillis, true)],
      top.culprits.some(slow => Date.now() - slow.atMillis < RECENT_MILLIS) ? "bad" : null),
    loads("Busiest commands", "command", top.commands, load => named(load.command, protocol(load))),
    loads("Busiest clients", "client", top.clients, load => named(client(load), protocol(load))),
    loads("Busiest keys", "key", top.keys, load => named(load.key, place(load))),
    table("Largest keys", ["key", "size"], largest, size => [named(size.key, place(size), size.kind), bytes(size.bytes)]),
    table("Slow requests", ["request", "time", "at"], top.slow, slow => [request(slow), micros(slow.micros), time(slow.atMillis, true)]));
  show(byId("top-notes"), notes(top).filter(Boolean).map(note => [note, " "]));
}

export function showTopFailure(why) {
  byId("top").hidden = false;
  show(byId("top-notes"), `This card is out of date: ${why}`);
}

function notes(top) {
  return [
    top.commands.length === 0 ? `No requests in the last minute at ${nodes(top.nodes)}.`
      : `Requests of the last ${duration(Math.max(1000, top.spanMillis))} at ${nodes(top.nodes)}${top.sampled ? ", estimated from a sample" : ""}.`,
    top.missingNodes.length > 0 && `Without ${nodes(top.missingNodes)}: no answer.`,
    ...top.withKeys ? top.stored.map(scan) : [["Keys and clients are hidden: ", element("a", { href: "login" }, "log in"),
      " as a user with the role read, or run ", element("code", {}, "quorate top"), "."]]];
}

function scan(keys) {
  const start = `The largest ${protocol(keys)} keys`;
  return keys.ageMillis === null ? `${start} are among the ${number(keys.scanned)} read so far.`
    : keys.ageMillis >= OLD_SCAN_MILLIS && `${start} were read ${ago(keys.ageMillis)}.`;
}

function stored(keys) {
  const isEstimate = keys.protocol === "native" && keys.count !== null && keys.count !== keys.scanned;
  return `${protocol(keys)} ${isEstimate ? "about " : ""}${number(keys.count)}`;
}

const loads = (title, subject, all, name) => table(title, [subject, "per s", "errors", "time"], all,
  load => [name(load), rate(load.perSecond), short(load.errors), micros(load.meanMicros)]);

function table(title, headers, items, cells, tone = null) {
  return items.length === 0 ? null : element("table", { class: tone },
    element("caption", {}, title),
    element("thead", {}, element("tr", {}, headers.map(header => element("th", { scope: "col" }, header)))),
    element("tbody", {}, items.slice(0, ROWS).map(item => element("tr", {}, cells(item).map(cell => element("td", {}, cell))))));
}

const named = (name, ...details) => [element("code", {}, name ?? ""), " ", element("small", {}, details.filter(Boolean).join(", "))];

const request = slow => named([slow.command, slow.key].filter(Boolean).join(" "), place(slow), client(slow),
  slow.node && `node ${slow.node}`, slow.outcome !== "ok" && slow.outcome);

const protocol = subject => PROTOCOLS[subject.protocol] ?? subject.protocol;

const place = subject => [protocol(subject), subject.scope].filter(Boolean).join(" ");

const client = subject => [[subject.user, subject.address].filter(Boolean).join("@"), subject.client].filter(Boolean).join(" named ");

const rate = value => value < 0.1 ? "< 0.1" : value < 10 ? value.toFixed(1) : short(Math.round(value));

const micros = value => value >= 1e6 ? `${(value / 1e6).toFixed(1)} s` : `${(value / 1e3).toFixed(value < 1e4 ? 1 : 0)} ms`;
