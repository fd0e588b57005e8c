// Numbers and times as people read them. A missing value is shown as "unknown".

const UNKNOWN = "unknown";
const known = value => value !== null && value !== undefined;

export const number = value => known(value) ? Number(value).toLocaleString() : UNKNOWN;

/** "1 position", "2 positions". */
export const count = (value, thing) => `${number(value)} ${thing}${value === 1 ? "" : "s"}`;

/** At most three digits: 1.23 k. */
export function short(value) {
  const [factor, unit] = value >= 1e9 ? [1e9, " G"] : value >= 1e6 ? [1e6, " M"] : value >= 1e4 ? [1e3, " k"] : [1, ""];
  const part = value / factor;
  return part.toFixed(part >= 100 || Number.isInteger(part) ? 0 : part >= 10 ? 1 : 2) + unit;
}

/** Formats sizes as `quorate status` does: 134 MB, 1.2 GB. */
export function bytes(value) {
  if (!known(value)) {
    return UNKNOWN;
  }
  const units = ["B", "kB", "MB", "GB", "TB", "PB"];
  let power = 0;
  let part = value;
  while (part >= 999.5 && power < units.length - 1) {
    part /= 1000;
    power++;
  }
  return `${part.toFixed(power > 0 && part < 9.95 ? 1 : 0)} ${units[power]}`;
}

/** A size, with its quota unless that is 0. */
export const used = (size, quota) => quota === 0 ? bytes(size) : `${bytes(size)} of ${bytes(quota)}`;

export function duration(millis) {
  if (!known(millis)) {
    return UNKNOWN;
  }
  const seconds = millis / 1000;
  if (seconds < 60) {
    return `${Math.floor(seconds)} s`;
  }
  const minutes = Math.floor(seconds / 60);
  if (minutes < 60) {
    return `${minutes} min`;
  }
  return minutes < 2880 ? `${Math.floor(minutes / 60)} h ${minutes % 60} min` : `${Math.floor(minutes / 1440)} days`;
}

export const ago = millis => !known(millis) ? UNKNOWN : millis < 1000 ? "just now" : `${duration(millis)} ago`;

/** The viewer's local time; with the date, unless it is today. */
export function time(millis, seconds = false) {
  const at = new Date(millis);
  const clock = { hour: "2-digit", minute: "2-digit", second: seconds ? "2-digit" : undefined };
  return at.toDateString() === new Date().toDateString()
    ? at.toLocaleTimeString([], clock)
    : at.toLocaleString([], { day: "numeric", month: "short", ...clock });
}

/** Replaces each {milliseconds since 1970} in a text of the server with the local time. */
export const withTimes = text => text.replace(/\{(\d{10,})\}/g, (all, millis) => time(Number(millis)));

/** The status of a node that runs the cluster's newest engine. */
export const newest = cluster => cluster.nodes.filter(node => node.role !== undefined)
  .reduce((one, other) => other.generation > one.generation ? other : one);

/** Whether a node is an application's replica, which has no keys, no store and no client protocols. */
export const isApplication = node => node.mode === "application";

/** A node's transport. Nodes up to 0.6.0 do not say whether it uses TLS. */
export const transport = node => node.transport + ({ true: " with TLS", false: " without TLS" }[node.transportTls] ?? ", TLS unknown");

/** The status of the node that serves this page. */
export const asked = cluster => cluster.nodes.find(node => node.node === cluster.asked);

/** A term as the engine of a node counts it. Paxos has the node that began it in the lower 16 bits. */
export const term = (epoch, node) => number(Math.floor((epoch - node.epochOffset) / (node.engine === "paxos" ? 65536 : 1)));

export const capital = text => text.charAt(0).toUpperCase() + text.slice(1);

/** "node 2", "nodes 2 and 3". */
export function nodes(numbers) {
  const all = numbers.map(String);
  return all.length === 1 ? `node ${all[0]}` : `nodes ${all.slice(0, -1).join(", ")} and ${all[all.length - 1]}`;
}
