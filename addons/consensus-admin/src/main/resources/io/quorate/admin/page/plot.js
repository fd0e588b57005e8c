// A plot of lines over time, with a pointer that all plots share.

import { element, showAttribute } from "./dom.js";
import { short, time } from "./words.js";

const LEFT = 48;
const RIGHT = 10;
const TOP = 14;
const BOTTOM = 22;
const SPAN_MILLIS_MIN = 60000;
const NAME_WIDTH = 84;

function drawn(name, attributes, text = "") {
  const made = document.createElementNS("http://www.w3.org/2000/svg", name);
  Object.entries(attributes).forEach(([key, value]) => made.setAttribute(key, value));
  made.textContent = text;
  return made;
}

/** The smallest of 1, 2, 5, 10, 20, 50, ... that is not below the value. */
function roundUp(value) {
  const power = Math.pow(10, Math.floor(Math.log10(value)));
  return [1, 2, 5, 10].map(step => step * power).find(limit => limit >= value * 0.999999);
}

const colourOf = (line, index) => line.name === "failed" ? "line-bad" : `line-${index % 5 + 1}`;

export class Plot {
  #svg = drawn("svg", { tabindex: 0, role: "slider", "aria-valuemin": 0 });
  #legend = element("div", { class: "legend" });
  #title;
  #least;
  #data = { times: [], lines: [], leaders: [] };
  #pointed = null;

  /** The axis reaches at least up to `least`; `onPoint` gets the time that the viewer points at, null for none. */
  constructor(parent, title, least, onPoint) {
    this.#title = title;
    this.#least = least;
    parent.append(element("figure", {}, element("figcaption", {}, title), this.#legend, this.#svg));
    this.#svg.addEventListener("pointermove", event => onPoint(this.#timeAt(event)));
    this.#svg.addEventListener("pointerdown", event => onPoint(this.#timeAt(event)));
    this.#svg.addEventListener("pointerleave", () => onPoint(null));
    this.#svg.addEventListener("blur", () => onPoint(null));
    this.#svg.addEventListener("keydown", event => this.#key(event, onPoint));
  }

  /**
   * Times in milliseconds; lines: [{name, values}], null where there is none; leaders: the node that
   * led at each time, 0 for none, null if not known.
   */
  draw(data) {
    this.#data = data;
    this.point(this.#pointed);
  }

  /** Shows the values at a time, or the newest ones if no time is given. */
  point(at) {
    this.#pointed = at;
    this.#svg.replaceChildren();
    const { times, lines, leaders } = this.#data;
    if (times.length === 0) {
      return;
    }
    const scale = this.#scale();
    this.#drawAxes(scale);
    this.#drawLeaders(scale, times, leaders);
    lines.forEach((line, index) => {
      const colour = `line ${colourOf(line, index)}`;
      this.#svg.append(drawn("path", { d: path(line.values, times, scale), class: colour }));
      this.#svg.append(drawn("path", { d: dots(line.values, times, scale), class: `${colour} dots` }));
    });
    const index = this.#index();
    if (at !== null) {
      const x = scale.x(times[index]);
      this.#svg.append(drawn("line", { x1: x, x2: x, y1: TOP, y2: scale.height - BOTTOM, class: "pointer" }));
    }
    this.#showValues(index);
  }

  #scale() {
    const { times, lines } = this.#data;
    const width = this.#svg.clientWidth || 400;
    const height = this.#svg.clientHeight || 176;
    const end = times[times.length - 1];
    const begin = Math.min(times[0], end - SPAN_MILLIS_MIN);
    const highest = roundUp(Math.max(this.#least, ...lines.flatMap(line => line.values)));
    return {
      width, height, begin, end, highest,
      x: at => LEFT + (at - begin) / (end - begin) * (width - LEFT - RIGHT),
      y: value => height - BOTTOM - value / highest * (height - TOP - BOTTOM),
    };
  }

  #drawAxes({ width, height, begin, end, highest, x, y }) {
    showAttribute(this.#svg, "viewBox", `0 0 ${width} ${height}`);
    for (const part of [0, 0.5, 1]) {
      const at = y(highest * part);
      this.#svg.append(drawn("line", { x1: LEFT, x2: width - RIGHT, y1: at, y2: at, class: "rule" }));
      this.#svg.append(drawn("text", { x: LEFT - 6, y: at + 4, "text-anchor": "end" }, short(highest * part)));
    }
    for (const [part, anchor] of [[0, "start"], [0.5, "middle"], [1, "end"]]) {
      const at = begin + part * (end - begin);
      this.#svg.append(drawn("text", { x: x(at), y: height - 5, "text-anchor": anchor }, time(at, true)));
    }
  }

  /** A mark where another node began to lead; a shade while none did. */
  #drawLeaders({ width, height, x }, times, leaders) {
    let last = null;
    const marks = [];
    leaders.forEach((leader, index) => {
      const at = x(times[index]);
      if (leader === 0 && index > 0) {
        const from = x(times[index - 1]);
        this.#svg.append(drawn("rect", { x: from, y: TOP, width: at - from, height: height - TOP - BOTTOM, class: "none" }));
      }
      if (leader && last && leader !== last) {
        this.#svg.append(drawn("line", { x1: at, x2: at, y1: TOP, y2: height - BOTTOM, class: "mark" }));
        marks.push({ at, leader });
      }
      last = leader || last;
    });
    // The latest leader gets a label; earlier ones do if there is space.
    let right = Infinity;
    for (const { at, leader } of marks.reverse()) {
      if (at <= right) {
        const anchor = at > width - 60 ? "end" : "middle";
        this.#svg.append(drawn("text", { x: at, y: TOP - 3, "text-anchor": anchor }, `node ${leader} leads`));
        right = at - NAME_WIDTH;
      }
    }
  }

  #showValues(index) {
    const { times, lines } = this.#data;
    const values = lines.map(line => [line.name, line.values[index] === null ? "–" : short(line.values[index])]);
    const when = this.#pointed === null ? "now" : time(times[index], true);
    this.#legend.replaceChildren(element("span", {}, when), ...values.map(([name, value], line) =>
      element("span", {}, element("i", { class: colourOf(lines[line], line) }), `${name}: `, element("b", {}, value))),
      ...this.#svg.querySelector(".none") ? [element("span", {}, element("i", { class: "band" }), "no leader")] : []);
    showAttribute(this.#svg, "aria-label", this.#title);
    showAttribute(this.#svg, "aria-valuemax", String(times.length - 1));
    showAttribute(this.#svg, "aria-valuenow", String(index));
    showAttribute(this.#svg, "aria-valuetext", `${when}, ${values.map(pair => pair.join(": ")).join(", ")}`);
  }

  #index() {
    const { times } = this.#data;
    const after = this.#pointed === null ? -1 : times.findIndex(at => at >= this.#pointed);
    return after === -1 ? times.length - 1 : after;
  }

  #timeAt(event) {
    const { times } = this.#data;
    if (times.length === 0) {
      return null;
    }
    const { width, begin, end } = this.#scale();
    const part = (event.clientX - this.#svg.getBoundingClientRect().left - LEFT) / (width - LEFT - RIGHT);
    return begin + Math.max(0, Math.min(1, part)) * (end - begin);
  }

  #key(event, onPoint) {
    const { times } = this.#data;
    const steps = { ArrowLeft: -1, ArrowRight: 1, ArrowDown: -1, ArrowUp: 1, PageDown: -60, PageUp: 60, Home: -times.length, End: times.length };
    if (event.key === "Escape") {
      onPoint(null);
    } else if (event.key in steps && times.length > 0) {
      event.preventDefault();
      onPoint(times[Math.max(0, Math.min(times.length - 1, this.#index() + steps[event.key]))]);
    }
  }
}

function path(values, times, { x, y }) {
  let down = false;
  return values.map((value, index) => {
    const step = value === null ? "" : `${down ? "L" : "M"}${x(times[index]).toFixed(1)} ${y(value).toFixed(1)}`;
    down = value !== null;
    return step;
  }).join("");
}

/** Draws isolated values as zero-length lines, whose round caps show as dots. */
function dots(values, times, { x, y }) {
  const isNone = index => values[index] === null || values[index] === undefined;
  return values.map((value, index) => isNone(index) || !isNone(index - 1) || !isNone(index + 1)
    ? ""
    : `M${x(times[index]).toFixed(1)} ${y(value).toFixed(1)}h0`).join("");
}
