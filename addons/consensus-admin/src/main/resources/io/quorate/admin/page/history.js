// The last minutes of all nodes, merged second by second.

const MILLIS_MAX = 600000;

/** Nodes take their samples at different moments of a second; a sample older than this is not used for it. */
const SAMPLE_MILLIS = 1700;

export class History {
  #samples = new Map();

  /** Adds columns of samples: {node, atMillis: [...], writesPerSecond: [...], ...}. */
  add(columns) {
    const known = this.#samples.get(columns.node) || [];
    const last = known.length === 0 ? 0 : known[known.length - 1].atMillis;
    const names = Object.keys(columns).filter(name => name !== "node");
    columns.atMillis.forEach((at, index) => {
      if (at > last) {
        const sample = Object.fromEntries(names.map(name => [name, columns[name][index]]));
        known.push({ ...sample, committed: committed(known[known.length - 1], sample) });
      }
    });
    const newest = known.length === 0 ? 0 : known[known.length - 1].atMillis;
    this.#samples.set(columns.node, known.filter(sample => sample.atMillis > newest - MILLIS_MAX));
  }

  /** One entry for each second, oldest first. */
  seconds() {
    const all = [...this.#samples].filter(([, samples]) => samples.length > 0);
    if (all.length === 0) {
      return [];
    }
    const begin = Math.min(...all.map(([, samples]) => samples[0].atMillis));
    const end = Math.max(...all.map(([, samples]) => samples[samples.length - 1].atMillis));
    const next = new Map(all.map(([node]) => [node, 0]));
    const seconds = [];
    for (let at = Math.ceil(Math.max(begin, end - MILLIS_MAX) / 1000) * 1000; at <= end; at += 1000) {
      const now = [];
      for (const [node, samples] of all) {
        let index = next.get(node);
        while (index < samples.length && samples[index].atMillis <= at) {
          index++;
        }
        next.set(node, index);
        if (index > 0 && samples[index - 1].atMillis > at - SAMPLE_MILLIS) {
          now.push({ node, ...samples[index - 1] });
        }
      }
      seconds.push(together(at, now));
    }
    return seconds;
  }
}

/** The positions per second that a node has seen committed between two samples; null across a gap. */
function committed(before, sample) {
  const millis = before ? sample.atMillis - before.atMillis : Infinity;
  return millis > 2 * SAMPLE_MILLIS ? null : Math.round(Math.max(0, sample.decided - before.decided) * 1000 / millis);
}

function together(at, samples) {
  const sum = name => samples.reduce((total, sample) => total + sample[name], 0);
  const newest = Math.max(...samples.map(sample => sample.epoch));
  const informed = samples.find(sample => sample.epoch === newest && sample.leader !== 0);
  const leader = informed ? informed.leader : 0;
  const leading = samples.find(sample => sample.node === leader);
  // Without the leader's sample, the followers' calls would look like the cluster's total.
  const isKnown = samples.length > 0 && (leader === 0 || leading !== undefined);
  return {
    at,
    leader: samples.length === 0 ? null : leader,
    writes: isKnown ? sum("writesPerSecond") : null,
    reads: isKnown ? sum("readsPerSecond") : null,
    failures: isKnown ? sum("failuresPerSecond") : null,
    ...times("write", samples),
    ...times("read", samples),
    committed: leading ? leading.committed : null,
    behind: leading ? leading.behind : {},
  };
}

/** Percentiles cannot be added: takes the median of the busiest node, and the highest 99th percentile. */
function times(call, samples) {
  const rate = call + "sPerSecond";
  const busy = samples.filter(sample => sample[rate] > 0).sort((one, other) => other[rate] - one[rate]);
  return {
    [call + "P50"]: busy.length === 0 ? null : busy[0][call + "P50Micros"] / 1000,
    [call + "P99"]: busy.length === 0 ? null : Math.max(...busy.map(sample => sample[call + "P99Micros"])) / 1000,
  };
}
