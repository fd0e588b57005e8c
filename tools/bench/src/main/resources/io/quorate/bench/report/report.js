// Puts the page together: what was measured, when and where; the results; how to repeat them.

const VIEWS = {
  engines: ["Engines, transports and storages side by side", showEngines],
  failover: ["The leader killed under load", showFailover],
  groups: ["Many groups on three nodes", showGroups],
  switch: ["The engine changed under load", showSwitch],
  transport: ["Transports side by side", showTransports],
};

const UNITS = { stretch: "ms", warmUpMax: "ms", latencyMax: "ms", sizes: "bytes", size: "bytes", rates: "operations/s", reads: "%",
  outstanding: "in flight", batches: "envelopes", warmUp: "ms", killWithin: "ms" };

function showMachine({ machine, diskSyncMicros }) {
  const sync = diskSyncMicros ? `; a sync of 4 KiB takes ${time(diskSyncMicros)}` : "";
  document.getElementById("about").textContent = `Measured on ${new Date(machine.measuredAt).toLocaleString([],
    { dateStyle: "medium", timeStyle: "short" })} with version ${machine.version}, on ${machine.processors} processors, `
    + `${machine.system}, ${machine.java}${sync}`;
  const busy = document.getElementById("busy");
  busy.hidden = machine.busy === null;
  busy.textContent = `Do not trust these figures: ${machine.busy}. Repeat the run on a quiet machine.`;
}

function showSettings({ machine, options }) {
  const text = value => Array.isArray(value) ? value.join(", ") || "none"
    : typeof value === "boolean" ? value ? "yes" : "no" : String(value);
  const isGroup = value => value !== null && typeof value === "object" && !Array.isArray(value);
  const rows = Object.entries(options).filter(([name]) => name !== "network")
    .flatMap(([name, value]) => isGroup(value) ? Object.entries(value) : [[name, value]])
    .map(([name, value]) =>
      [name.replace(/([A-Z])/g, " $1").toLowerCase() + (name in UNITS ? `, ${UNITS[name]}` : ""), text(value ?? "none")]);
  rows.push(["options of the virtual machine", machine.options || "none"]);
  section("To repeat it", element("code", {}, machine.command), table(["setting", "value"], rows));
}

function save(kind, result) {
  const link = element("a", { download: `quorate-${kind}.json`,
    href: URL.createObjectURL(new Blob([JSON.stringify(result, null, 2)], { type: "application/json" })) });
  link.click();
}

const { kind, result, negligible } = JSON.parse(document.getElementById("data").textContent);
const [title, show] = VIEWS[kind];
document.title = `${title} - Quorate`;
document.getElementById("title").textContent = title;
showMachine(result);
show(result);
showSettings(result);
drawPlots();
addEventListener("resize", drawPlots);
document.getElementById("save").addEventListener("click", () => save(kind, result));
document.body.dataset.shown = "true";
