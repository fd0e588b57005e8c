// The answer with which a comparison begins: in words, as ratios, as config, and with its limits.

function showAnswer({ problems, sentences, findings, choices, caveats }) {
  const measured = findings.filter(each => each.ratio !== null);
  section("The answer",
    ...problems.map(text => element("p", { class: "answer bad" }, text)),
    ...sentences.map(text => element("p", { class: "answer" }, text)),
    ...(measured.length === 0 ? [] : [glance(measured.map(findingRow)),
      element("p", { class: "note" }, "The figures are medians. A dot is the mean ratio of the first to the second, and its bar how far that may be off.")]));
  if (choices.length > 0) {
    section("For your config", ...choices.flatMap(({ heading, config }) =>
      [element("p", {}, `${heading}:`), element("pre", {}, config.join("\n"))]));
  }
  section("What this does and does not show",
    element("ul", { class: "caveats" }, ...caveats.map(text => element("li", {}, text))));
}

function findingRow({ title, condition, left, right, unit, leftMedian, rightMedian, ratio, better, difference }) {
  const figure = value => `${(+value.toPrecision(3)).toLocaleString("en-US")} ${unit}`;
  const verdict = `${better}: ${difference}.`;
  return {
    name: `${title}, with ${condition}`,
    note: `${left}: ${figure(leftMedian)}; ${right}: ${figure(rightMedian)}`,
    ratio, more: verdict, less: verdict,
  };
}
