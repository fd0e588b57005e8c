// Shows the cluster as this node sees it, and polls the node once a second.

import { addEvents, showEvents } from "./events.js";
import { byId } from "./dom.js";
import { History } from "./history.js";
import { Plot } from "./plot.js";
import { showBackups, showFailure, showFeed, showNodes, showPause, showVerdict } from "./cluster.js";
import { showNamespaces } from "./namespaces.js";
import { showOwn } from "./own.js";
import { showTop, showTopFailure } from "./top.js";
import { asked, isApplication } from "./words.js";

const PERIOD_MILLIS = 1000;
const TOP_PERIOD_MILLIS = 2000;
const ANSWER_MILLIS = 5000;
const COPIED_MILLIS = 3000;

const history = new History();
let after = 0;
let last = null;
let seenAt = null;
let failingSince = null;
let namespaces = [];

let plots = null;
let topDueAt = 0;

const CALL_PLOTS = [
  ["Calls per second", 10, second => ({ writes: second.writes, reads: second.reads, failed: second.failures })],
  ["Time of a write, ms", 1, second => ({ p50: second.writeP50, p99: second.writeP99 })],
  ["Time of a read, ms", 1, second => ({ p50: second.readP50, p99: second.readP99 })],
];

/** An application's calls are not metered, so the page shows how fast its log grows. */
const LOG_PLOT = ["Positions committed per second", 10, second => ({ committed: second.committed })];

const LAG_PLOT = ["Positions behind the leader", 10, second => Object.fromEntries(last.members
  .map(member => [`node ${member.node}`, behind(member, second)]))];

const plotsOf = node => [...isApplication(node) ? [LOG_PLOT] : CALL_PLOTS, LAG_PLOT]
  .map(([title, least, values]) => ({ plot: new Plot(byId("plots"), title, least, pointAt), values }));

/** A node that is down has not caught up, even if nothing was written since. */
function behind({ node, sinceMillis }, second) {
  const positions = node === second.leader ? 0 : second.behind[node] ?? null;
  return positions === 0 && sinceMillis !== null && second.at >= sinceMillis ? null : positions;
}

function pointAt(time) {
  plots.forEach(({ plot }) => plot.point(time));
}

/** A request that has failed. Its `status` is that of HTTP, 0 for a redirect, and null if there was no answer. */
class RequestFailure extends Error {
  constructor(message, status) {
    super(message);
    this.status = status;
  }
}

async function ask(path) {
  // The browser would refuse to follow to another node, and report that like a lost connection.
  const options = { cache: "no-store", redirect: "manual", signal: AbortSignal.timeout(ANSWER_MILLIS) };
  const unanswered = failure => {
    throw new RequestFailure(failure.name === "TimeoutError" ? `no answer within ${ANSWER_MILLIS / 1000} s` : "there is no connection to it", null);
  };
  const reply = await fetch(path, options).catch(unanswered);
  const text = await reply.text().catch(unanswered);
  if (!reply.ok) {
    const reason = reply.type === "opaqueredirect" ? "the request is redirected; reload the page" : `${reply.status} ${text.trim().slice(0, 200)}`;
    throw new RequestFailure(reason, reply.status);
  }
  return JSON.parse(text);
}

function showPlots() {
  const seconds = history.seconds();
  const times = seconds.map(second => second.at);
  const leaders = seconds.map(second => second.leader);
  for (const { plot, values } of plots) {
    const all = seconds.map(values);
    const names = all.length === 0 ? [] : Object.keys(all[all.length - 1]);
    plot.draw({ times, leaders, lines: names.map(name => ({ name, values: all.map(one => one[name]) })) });
  }
}

async function look() {
  const [cluster, past] = await Promise.all([ask("cluster"), ask(`cluster/past?after=${after}`)]);
  last = cluster;
  plots ??= plotsOf(asked(cluster));
  // A restarted node numbers its entries from 1 again.
  after = past.last < after ? 0 : past.last;
  past.nodes.forEach(columns => history.add(columns));
  addEvents(past.events, cluster);
  showVerdict(cluster, namespaces);
  showNodes(cluster);
  showBackups(cluster.backups);
  showFeed(cluster.nodes);
  showPlots();
  showOwn(asked(cluster));
  seenAt = Date.now();
  if (!isApplication(asked(cluster)) && seenAt >= topDueAt) {
    lookAtTop();
  }
}

/** The node may take seconds for this, so the rest of the page does not wait for it. */
async function lookAtTop() {
  topDueAt = Infinity;
  if (asked(last).namespace === undefined) {
    // A failure leaves the card as it is; the head of the page reports a silent node.
    namespaces = await ask("namespaces").then(list => list.namespaces, () => namespaces);
    showNamespaces(namespaces);
  }
  await ask("top").then(showTop).catch(failure => showTopFailure(failure.message));
  topDueAt = Date.now() + TOP_PERIOD_MILLIS;
}

/** A browser may stop the timers of a hidden tab, so its title could not stay true. */
function pauseIfHidden() {
  if (document.hidden) {
    showPause(last, seenAt);
  }
}

async function run() {
  for (;;) {
    if (!document.hidden) {
      try {
        await look();
        failingSince = null;
      } catch (failure) {
        failingSince ??= Date.now();
        showFailure(last, failingSince, failure, seenAt);
      }
      document.body.dataset.looked = String(Date.now());
    }
    pauseIfHidden();
    await new Promise(resolve => setTimeout(resolve, PERIOD_MILLIS));
  }
}

document.addEventListener("click", async event => {
  const button = event.target.closest(".command button");
  if (button) {
    const code = button.previousElementSibling;
    await copy(code);
    button.textContent = "Copied";
    byId("copied").textContent = "Copied";
    // The buttons are drawn again each second.
    document.body.dataset.copied = code.textContent;
    setTimeout(() => {
      delete document.body.dataset.copied;
      byId("copied").textContent = "";
    }, COPIED_MILLIS);
  }
});

/** Browsers let a page write to the clipboard only over TLS or on the same machine, and not always then. */
async function copy(code) {
  try {
    await navigator.clipboard.writeText(code.textContent);
  } catch {
    getSelection().selectAllChildren(code);
    document.execCommand("copy");
  }
}

byId("inner").addEventListener("change", showEvents);
document.addEventListener("visibilitychange", pauseIfHidden);
addEventListener("resize", () => last && showPlots());
run();
