// The verdict on the cluster, the advice, a card for each node, the backups and the feed.

import { byId, element, show, showAttribute } from "./dom.js";
import { ago, asked, bytes, capital, count, duration, isApplication, newest, number, term, time, transport, used, withTimes } from "./words.js";

const TONES = { healthy: "good", degraded: "warn", "read-only": "bad", waiting: "bad", "no leader": "warn", "no quorum": "bad" };
const SIGNS = { good: "✓", warn: "!", bad: "✕", none: "…" };
const COLOURS = { good: "#1a7f42", warn: "#c77700", bad: "#c4281f", none: "#6b7078" };

/** How many problems of namespaces the verdict repeats from their table. */
const NAMED_MAX = 3;

const STEPS = { asking: ", about to change", sealed: ", sealed", fetching: ", fetching the state", completing: ", taking its first snapshot" };

function nameOf(cluster) {
  const { group, namespace } = asked(cluster);
  return [cluster.name, group !== undefined && `group ${group}`, namespace && `namespace ${namespace}`].filter(Boolean).join(", ");
}

/** The name, and for one of several groups a link to the page that lists them. */
function nameLine(cluster, more = "") {
  if (!cluster) {
    return [element("strong", {}, "Quorate")];
  }
  const { group, namespace } = asked(cluster);
  const above = namespace ? "The whole cluster" : group === undefined ? null : "All groups of this node";
  return [element("strong", {}, nameOf(cluster)), more, above && [" · ", element("a", { href: "../../" }, above)]];
}

/** `namespaces` is empty unless the viewer is an operator, since the verdict itself names none. */
export function showVerdict(cluster, namespaces) {
  const { state, reasons } = cluster.verdict;
  const { engine, generation } = newest(cluster);
  const served = engine ? ` on ${engine}, generation ${generation},` : "";
  const isOfNamespaces = cluster.nodes.some(node => node.concerns?.some(concern => concern.kind === "namespaces"));
  const named = isOfNamespaces ? namespaces.flatMap(each => each.problems).slice(0, NAMED_MAX) : [];
  showHead(TONES[state], capital(state), nameLine(cluster, `${served} seen from node ${cluster.asked}`), [...reasons.map(withTimes), ...named]);
  document.title = `${SIGNS[TONES[state]]} ${capital(state)}: ${nameOf(cluster)}`;
  byId("main").removeAttribute("data-old");
  showCommands("advice-list", cluster.advice, cluster);
  byId("advice").hidden = cluster.advice.length === 0;
  showCommands("commands-list", cluster.commands, cluster);
}

/** Shown while the tab is hidden, and asks nothing. */
export function showPause(cluster, seenAt) {
  showOld("none", "Paused while hidden", cluster, [], seenAt);
}

/** Shown when the node that serves this page gives no verdict; the cluster may still be healthy. */
export function showFailure(cluster, since, failure, seenAt) {
  const self = cluster ? `Node ${cluster.asked}` : "This node";
  const { group, namespace } = cluster ? asked(cluster) : {};
  const why = `since ${time(since, true)}: ${failure.message}`;
  const others = cluster ? cluster.nodes.filter(node => node.node !== cluster.asked && !node.error && pageOf(node, cluster) !== null) : [];
  const elsewhere = others.length === 0 ? "asking again each second" : ["see the cluster from ", links(others, cluster)];
  const showAs = (tone, title, ...reasons) => showOld(tone, title, cluster, reasons, seenAt);
  if (failure.status === null) {
    showAs("bad", `${self} does not answer`, why, elsewhere);
  } else if (failure.status === 404 && namespace) {
    showAs("none", "This namespace was deleted");
  } else if (failure.status === 404 && group !== undefined) {
    showAs("warn", `${self} has closed this group`, elsewhere);
  } else if (failure.status === 0 && namespace) {
    showAs("none", `${self} has no replica any more`, element("a", { href: "./" }, "go to a node that has one"));
  } else if ([401, 403].includes(failure.status)) {
    // A node does not tell a stranger which namespaces exist.
    showAs("warn", `${self} refuses this login`, why, ...namespace ? ["or this namespace was deleted, or has left this node"] : []);
  } else {
    showAs("bad", failure.status === undefined ? "This page has failed" : `${self} gives no verdict`, why, elsewhere);
  }
}

function showOld(tone, title, cluster, reasons, seenAt) {
  showHead(tone, title, nameLine(cluster), [...reasons, ...seenAt === null ? [] : [`all below is as of ${time(seenAt, true)}`]]);
  byId("main").setAttribute("data-old", "");
  document.title = `${SIGNS[tone]} ${title}${cluster ? `: ${nameOf(cluster)}` : ""}`;
}

function links(others, cluster) {
  return others.flatMap((node, index) =>
    [index === 0 ? "" : ", ", element("a", { href: pageOf(node, cluster) }, `node ${node.node}`)]);
}

function showHead(tone, title, name, reasons) {
  showAttribute(byId("verdict"), "data-tone", tone);
  show(byId("name"), name);
  show(byId("state"), title);
  show(byId("reasons"), reasons.map(reason => element("li", {}, reason)));
  showAttribute(byId("icon"), "href", icon(tone));
}

function icon(tone) {
  const text = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 32 32"><rect width="32" height="32" rx="8" fill="${COLOURS[tone]}"/>`
    + `<text x="16" y="24" font-size="24" font-weight="700" font-family="sans-serif" text-anchor="middle" fill="#fff">${SIGNS[tone]}</text></svg>`;
  return "data:image/svg+xml," + encodeURIComponent(text);
}

function showCommands(list, lines, cluster) {
  show(byId(list), lines.map(line => {
    const link = pageLink(cluster.nodes.find(node => node.node === line.pageOf) || {}, cluster);
    return element("li", {}, line.text, link && [" ", link], line.command === "" ? null : copyable(line.command));
  }));
}

/** Each word and each item of a list has a box, so that no line breaks within an option or an address. */
function copyable(command) {
  const words = command.split(/( )|(?<=,)/).filter(Boolean).map(word => word === " " ? word : element("span", {}, word));
  return element("div", { class: "command" }, element("code", {}, words),
    element("button", { type: "button", title: `Copy: ${command}` }, document.body.dataset.copied === command ? "Copied" : "Copy"));
}

function pageLink(node, cluster) {
  const page = pageOf(node, cluster);
  return page && element("a", { href: page }, `Page of node ${node.node}`);
}

/**
 * The address of a node's page as the viewer reaches it; null if there is none. A loopback name is
 * right only on the node's own machine, which may be that of this page.
 */
function pageOf(node, cluster) {
  if (!node.page || !URL.canParse(node.page)) {
    return null;
  }
  const page = new URL(node.page);
  if (["localhost", "127.0.0.1", "[::1]"].includes(page.hostname)) {
    if (host(node) !== host(asked(cluster))) {
      return null;
    }
    page.hostname = location.hostname;
  }
  return page.href;
}

const host = node => node.endpoint.replace(/:\d+$/, "");

export function showNodes(cluster) {
  show(byId("nodes"), cluster.members.map(member =>
    card(member, cluster.nodes.find(node => node.node === member.node) || {}, cluster)));
}

function card(member, node, cluster) {
  const answers = node.role !== undefined;
  const needsPerson = member.diskFull || member.clockAheadMillis !== 0 || node.concerns?.length > 0;
  const tone = member.condition === "up" ? needsPerson ? "warn" : "good"
    : ["down", "stopped"].includes(member.condition) ? "bad" : "warn";
  const leads = member.node === cluster.verdict.leader && node.mode !== "standalone";
  const figures = [["address", node.endpoint || "unknown"],
    ...answers ? present(member, node, cluster.verdict.leader) : absent(member), ...application(member, answers ? node : asked(cluster))];
  const place = member.node === cluster.asked ? "the node of this page" : answers ? pageLink(node, cluster) : null;
  return element("li", { class: leads ? "node leads" : "node", "data-tone": tone },
    element("h3", {}, `Node ${member.node}`, element("span", { class: "role" }, role(member, node, leads))),
    element("p", { class: "condition" }, condition(member, node)),
    element("dl", {}, figures.map(figure)),
    place === null ? null : element("p", { class: "note" }, place));
}

const figure = ([term, value]) => [element("dt", {}, term), element("dd", {}, value)];

function role(member, node, leads) {
  // Without a quorum, the last leader briefly still believes that it leads.
  const own = node.leading ? "" : member.role;
  return leads ? "leader" : !member.votes ? "learner" : own;
}

function condition(member, node) {
  const since = member.sinceMillis === null ? "" : ` since ${time(member.sinceMillis)}`;
  const up = node.uptimeMillis ? `up for ${duration(node.uptimeMillis)}` : "up";
  return (member.condition === "up" ? up : member.condition + since) + (member.diskFull ? ", disk full" : "")
    + (member.clockAheadMillis === 0 ? "" : ", clock wrong");
}

const behind = member => member.lag === 0 ? "nothing" : count(member.lag, "position");

/** The keys of all protocols. */
const keys = node => node.keys === null ? null : Object.values(node.protocolKeys).reduce((sum, more) => sum + more, node.keys);

function present(member, node, leader) {
  const inCluster = [
    // Without a leader, the commit position of the cluster is unknown.
    leader === member.node || leader === 0 ? ["term", term(node.epoch, node)] : ["behind", behind(member)],
    // This node has just responded, so its last contact with peers matters only if it is cut off.
    ["last contact", ago(member.condition === "cut off" ? member.sinceContactMillis : 0)],
    ["engine", node.engine + (STEPS[node.engineChange] || "")],
    ...node.configuredEngine === node.engine ? [] : [["in the config", node.configuredEngine || "unknown"]],
    ["transport", transport(node)]];
  return [
    ...node.mode === "standalone" ? [] : inCluster,
    ...isApplication(node) ? [] : [["keys", number(keys(node))]],
    ...space(node),
    ["memory", bytes(node.memoryBytes)],
    [isApplication(node) ? "library" : "version", node.version || "unknown"]];
}

/** Namespaces, and the groups of a node with many, share their files. */
function space(node) {
  const free = node.diskSize > 0 ? bytes(node.diskFree) : null;
  if (node.group === undefined && node.namespace === undefined) {
    return [["on disk", node.dataBytes === 0 ? "nothing" : bytes(node.dataBytes) + (free ? `, ${free} free` : "")]];
  }
  return [
    ...node.namespace === undefined ? [] : [["size", used(node.namespaceBytes, node.quotaBytes)]],
    ...free ? [["free on disk", free]] : []];
}

/** The version of a member's state machine as `observer` knows it, if it declares one. */
function application(member, observer) {
  const version = observer.members.find(one => one.node === member.node)?.applicationVersion;
  return version === undefined ? [] : [["app version", String(version)]];
}

function absent(member) {
  const figures = [];
  if (member.sinceContactMillis !== null) {
    figures.push(["last contact", ago(member.sinceContactMillis)]);
  }
  if (member.lag > 0) {
    figures.push(["behind", behind(member)]);
  }
  return figures;
}

/** Shows how far the scheduled backups reach; nothing if there are none. */
export function showBackups(backups) {
  byId("backups").hidden = !backups;
  if (backups) {
    show(byId("backups-figures"), [
      ["reach", backups.position === 0 ? "no position yet" : `position ${number(backups.position)}`],
      ["behind", backups.ageMillis === 0 ? "nothing" : backups.ageMillis < 1000 ? "less than 1 s" : duration(backups.ageMillis)],
      ["last snapshot", backups.snapshotAgeMillis === null ? "none known" : ago(backups.snapshotAgeMillis)]].map(figure));
    show(byId("backups-notes"), backups.notes.map(note => element("li", {}, `${capital(note)}.`)));
  }
}

/** Shows how far back each replica's feed reaches, and how far its readers lag; nothing without a feed. */
export function showFeed(nodes) {
  const fed = nodes.filter(node => node.feed);
  byId("feed").hidden = fed.length === 0;
  show(byId("feed-nodes"), fed.map(feedOf));
}

function feedOf({ node, feed }) {
  const stored = feed.ageMillis === null ? "none on disk" : `${duration(feed.ageMillis)} back, ${bytes(feed.diskBytes)}`;
  const readers = feed.readers.map(({ name, lag }) => `Reader ${name}: ${lag === 0 ? "up to date" : `${count(lag, "position")} behind`}`);
  return element("li", {}, `Node ${node}: events after position ${number(feed.oldest)}, ${stored}`,
    feed.fetching ? "; it is fetching older ones" : null,
    feed.problem ? element("div", { class: "bad" }, `Its disk fails: ${feed.problem}`) : null,
    ...(readers.length === 0 ? ["No reader is connected."] : readers).map(line => element("div", { class: "note" }, line)));
}
