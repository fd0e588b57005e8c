// Plots of lines, bands and dots, as wide as their container.

const FRAME = { left: 64, right: 16, top: 12, bottom: 42, pad: 8 };
const plots = [];

function drawn(name, attributes, text) {
  const made = document.createElementNS("http://www.w3.org/2000/svg", name);
  for (const [key, value] of Object.entries(attributes)) {
    made.setAttribute(key, value);
  }
  made.textContent = text === undefined ? "" : text;
  return made;
}

function roundUp(value) {
  const power = Math.pow(10, Math.floor(Math.log10(value)));
  return [1, 2, 5, 10].map(step => step * power).find(limit => limit >= value * 0.999999);
}

// ---- scales: map a value to a position from 0 to 1, and choose the axis labels ----

function linear(low, high) {
  const step = roundUp(Math.max(high - low, 1e-9) / 5);
  const end = Math.ceil(high / step) * step || step;
  const ticks = [];
  for (let at = Math.ceil(low / step) * step; at <= end + step / 1e6; at += step) {
    ticks.push({ at, text: short(+at.toPrecision(12)) });
  }
  return { share: value => (value - low) / (end - low), ticks };
}

function logarithmic(low, high, text = short) {
  const begin = Math.floor(Math.log10(low));
  const end = Math.max(begin + 1, Math.ceil(Math.log10(high)));
  const ticks = [];
  for (let power = begin; power <= end; power++) {
    ticks.push({ at: Math.pow(10, power), text: text(Math.pow(10, power)) });
  }
  return { share: value => (Math.log10(value) - begin) / (end - begin), ticks };
}

// A scale of only these values, evenly spaced.
function stations(values) {
  const last = Math.max(1, values.length - 1);
  return { share: value => values.indexOf(value) / last, ticks: values.map(at => ({ at, text: String(at) })) };
}

// A scale of percentiles, with as much space for 99 to 99.9 as for 90 to 99.
function percentiles() {
  const share = value => -Math.log10(Math.max(1e-4, 1 - value / 100)) / 4;
  return { share, ticks: [0, 50, 90, 99, 99.9, 99.99].map(at => ({ at, text: String(at) })) };
}

function extent(values) {
  const known = values.filter(value => value !== null && value > 0);
  return known.length === 0 ? [1, 10] : [Math.min(...known), Math.max(...known)];
}

// ---- the plot ----

// Series: [{points: [[x, y]], low: [[x, y]], high: [[x, y]], dots: [[x, y]], color}], each part optional;
// color is an index into the legend, by default the index of the series.
function plot(title, xTitle, yTitle, xScale, yScale, series) {
  const svg = drawn("svg", { role: "img", "aria-label": `${title}: ${yTitle} by ${xTitle}` });
  plots.push(() => draw(svg, xTitle, yTitle, xScale, yScale, series));
  return element("figure", {}, element("figcaption", {}, title), svg);
}

// Call this once the plots are laid out, and again when their size changes.
function drawPlots() {
  plots.forEach(each => each());
}

function draw(svg, xTitle, yTitle, xScale, yScale, series) {
  const width = svg.clientWidth || 560;
  const height = svg.clientHeight || 272;
  const { left, right, top, bottom, pad } = FRAME;
  const x = value => left + pad + xScale.share(value) * (width - left - right - 2 * pad);
  const y = value => height - bottom - yScale.share(value) * (height - top - bottom);
  svg.setAttribute("viewBox", `0 0 ${width} ${height}`);
  svg.replaceChildren();
  for (const tick of yScale.ticks) {
    svg.append(drawn("line", { x1: left, x2: width - right, y1: y(tick.at), y2: y(tick.at), class: "rule" }));
    svg.append(drawn("text", { x: left - 6, y: y(tick.at) + 4, "text-anchor": "end" }, tick.text));
  }
  for (const tick of xScale.ticks) {
    svg.append(drawn("text", { x: x(tick.at), y: height - bottom + 16, "text-anchor": "middle" }, tick.text));
  }
  const middle = (height + top - bottom) / 2;
  svg.append(drawn("text", { x: (width + left - right) / 2, y: height - 6, "text-anchor": "middle" }, xTitle));
  svg.append(drawn("text", { x: 12, y: middle, "text-anchor": "middle", transform: `rotate(-90 12 ${middle})` }, yTitle));
  series.forEach((each, index) => drawSeries(svg, each, `var(--c${(each.color ?? index) % COLORS})`, x, y));
}

function drawSeries(svg, { points, low, high, dots }, color, x, y) {
  const path = list => list.map(([px, py], i) => (i === 0 ? "M" : "L") + x(px).toFixed(1) + " " + y(py).toFixed(1)).join("");
  if (low && high && low.length > 1) {
    svg.append(drawn("path", { d: path(high) + "L" + path([...low].reverse()).slice(1) + "Z", class: "band", style: `fill: ${color}` }));
  }
  if (points) {
    svg.append(drawn("path", { d: path(points), class: "line", style: `stroke: ${color}` }));
  }
  for (const [px, py] of dots || []) {
    svg.append(drawn("circle", { cx: x(px).toFixed(1), cy: y(py).toFixed(1), r: 3.5, style: `fill: ${color}` }));
  }
}
