// Draws the charts of time series. Each has a table of its figures, and a cursor that the arrow keys move.
import uPlot from "./uplot.js";

const height = 176;
const fontSize = 12;
// Lines differ by more than their colour.
const dashes = [[], [6, 3], [2, 3], [9, 3, 2, 3], [12, 5]];
// The labels show no seconds, so a shorter distance would repeat them.
const tickSeconds = [1, 2, 5, 10, 15, 30, 60, 120, 180, 360, 720, 1440, 2880, 7200, 14400, 21600].map(min => min * 60);
const number = new Intl.NumberFormat("en", { maximumSignificantDigits: 3 }).format;
const compact = new Intl.NumberFormat("en", { maximumSignificantDigits: 3, notation: "compact" }).format;
const formats = {
  count: new Intl.NumberFormat("en", {
    maximumFractionDigits: 0, maximumSignificantDigits: 3, roundingPriority: "morePrecision",
  }).format,
  // The scale is a chart's largest value, so that all its figures have one unit.
  rate: (value, scale) => {
    const [factor, period] = scale === 0 || scale >= 1 ? [1, "s"] : scale * 60 >= 1 ? [60, "min"] : [3600, "h"];
    return `${compact(value * factor).replace("K", "k")}/${period}`;
  },
  percent: value => `${number(value)} %`,
  ms: value => (value < 1000 ? `${number(value)} ms` : `${number(value / 1000)} s`),
  bytes: value => {
    const power = clamp(Math.floor(Math.log10(value) / 3), 0, 4);
    return `${number(value / 1000 ** power)} ${["B", "kB", "MB", "GB", "TB"][power]}/s`;
  },
};
const [fullTime, clockTime, day] = ["{YYYY}-{MM}-{DD} {HH}:{mm}:{ss}", "{HH}:{mm}", "{MMM} {D}"]
  .map(template => uPlot.fmtDate(template)).map(format => time => format(new Date(time * 1000)));

const clamp = (value, min, max) => Math.min(Math.max(value, min), max);
const seconds = text => Date.parse(text) / 1000;
const colour = name => getComputedStyle(document.documentElement).getPropertyValue(`--${name}`).trim();

function element(tag, attributes, ...children) {
  const svg = tag === "svg" || tag === "path";
  const created = svg ? document.createElementNS("http://www.w3.org/2000/svg", tag) : document.createElement(tag);
  Object.entries(attributes).forEach(([name, value]) => created.setAttribute(name, value));
  created.append(...children);
  return created;
}

// A value between two gaps has no line, so it needs a point.
function isolatedPoints(plot, series) {
  const values = plot.data[series];
  return [...values.keys()].filter(i => values[i] != null && values[i - 1] == null && values[i + 1] == null);
}

class TimeChart extends HTMLElement {
  #chart;
  #report;
  #plot;
  #slider;
  #tip;
  #rows;
  #resize = new ResizeObserver(() => this.#plot.setSize({ width: this.clientWidth, height }));

  show(chart, report) {
    const labels = shown => shown?.lines.map(line => line.label).join();
    const hasSameLines = labels(chart) === labels(this.#chart);
    this.#chart = chart;
    this.#report = report;
    const from = seconds(report.from);
    const times = chart.lines[0].values.map((_, i) => from + i * report.stepSeconds);
    const data = [times, ...chart.lines.map(line => line.values)];
    if (hasSameLines) {
      this.#plot.setData(data);
      this.#slider.setAttribute("aria-valuemax", times.length - 1);
    } else {
      this.#create(data);
    }
    this.#summarize();
    this.removeAttribute("aria-busy");
  }

  repaint() {
    this.#plot?.redraw(false);
  }

  disconnectedCallback() {
    this.#resize.disconnect();
    this.#plot?.destroy();
  }

  #create(data) {
    const { title, lines } = this.#chart;
    const last = data[0].length - 1;
    this.#plot?.destroy();
    this.#tip = element("div", { class: "chart-tip", hidden: "" });
    this.#slider = element("div", {
      class: "chart-plot", role: "slider", tabindex: 0, "aria-label": `${title} over time`,
      "aria-valuemin": 0, "aria-valuemax": last, "aria-valuenow": last,
    }, this.#tip);
    this.#slider.addEventListener("keydown", event => this.#handleKey(event));
    this.#slider.addEventListener("focus", () => this.#select(this.#plot.cursor.idx ?? this.#plot.data[0].length - 1));
    this.#slider.addEventListener("blur", () => this.#hideCursor());
    this.#rows = lines.map((line, i) => this.#legendRow(line, i));
    const headings = ["Series", "Average", "Peak", "Latest"].map(text => element("th", { scope: "col" }, text));
    this.replaceChildren(this.#slider, element("table", { class: "chart-legend", "aria-label": title },
      element("thead", {}, element("tr", {}, ...headings)), element("tbody", {}, ...this.#rows)));
    this.#plot = new uPlot(this.#options(), data, this.#slider);
    this.#resize.observe(this);
  }

  #options() {
    const { unit, lines } = this.#chart;
    const axis = {
      font: `${fontSize}px ${getComputedStyle(this).fontFamily}`, stroke: () => colour("text-quiet"),
      ticks: { show: false }, grid: { stroke: () => colour("line"), width: 1 },
    };
    return {
      width: this.clientWidth, height, padding: [18, 20, 0, 0], legend: { show: false },
      cursor: { y: false, drag: { x: false }, sync: { key: "statistics" } },
      scales: {
        x: { range: () => [seconds(this.#report.from), seconds(this.#report.to)] },
        y: { range: (_plot, _min, max) => [0, max > 0 ? max * 1.1 : 1] },
      },
      axes: [
        {
          ...axis, size: 26, space: 64, incrs: tickSeconds, grid: { show: false },
          values: (_, times) => times.map(time => (clockTime(time) === "00:00" ? day(time) : clockTime(time))),
        },
        {
          ...axis, values: (_, values) => values.map(value => formats[unit](value, values.at(-1))),
          size: (_, labels) => 10 + 0.6 * fontSize * Math.max(5, ...(labels ?? []).map(label => label.length)),
        },
      ],
      series: [{}, ...lines.map((line, i) => ({
        stroke: () => colour(line.tone), width: 1.5, dash: dashes[i].map(length => length * devicePixelRatio),
        fill: () => (i === 0 ? `${colour(line.tone)}22` : null),
        points: { show: false, filter: isolatedPoints, fill: () => colour(line.tone) },
      }))],
      hooks: { draw: [plot => this.#placeMarkers(plot)], setCursor: [plot => this.#showTip(plot)] },
    };
  }

  #legendRow(line, index) {
    const swatch = element("svg", { viewBox: "0 0 20 4", "aria-hidden": true },
      element("path", { d: "M0 2h20", "stroke-dasharray": dashes[index].join(" ") || "none" }));
    swatch.style.stroke = `var(--${line.tone})`;
    const toggle = element("button", { type: "button", "aria-pressed": true, title: "Show or hide" },
      swatch, line.label);
    toggle.addEventListener("click", () => {
      const show = !this.#plot.series[index + 1].show;
      this.#plot.setSeries(index + 1, { show });
      toggle.setAttribute("aria-pressed", show);
    });
    return element("tr", {}, element("th", { scope: "row" }, toggle));
  }

  #summarize() {
    this.#chart.lines.forEach(({ values }, i) => {
      const known = values.filter(value => value !== null);
      const figures = [known.reduce((sum, value) => sum + value, 0) / known.length, Math.max(...known), values.at(-1)];
      const row = this.#rows[i];
      figures.forEach((figure, column) => {
        (row.cells[column + 1] ?? row.insertCell()).textContent = this.#format(figure);
      });
    });
  }

  #format(value) {
    const scale = Math.max(0, ...this.#chart.lines.flatMap(line => line.values).filter(Number.isFinite));
    return Number.isFinite(value) ? formats[this.#chart.unit](value, scale) : "no data";
  }

  #placeMarkers(plot) {
    plot.over.querySelectorAll(".chart-marker").forEach(line => line.remove());
    for (const marker of this.#report.markers) {
      const line = element("span", { class: "chart-marker", "data-kind": marker.kind });
      line.style.left = `${Math.round(plot.valToPos(seconds(marker.at), "x"))}px`;
      plot.over.append(line);
    }
  }

  // The time, values and nearby markers of a step, as lines of text.
  #describe(index) {
    const times = this.#plot.data[0];
    const reach = this.#report.stepSeconds * Math.max(1, times.length / 60);
    return [
      fullTime(times[index]),
      ...this.#chart.lines.map(line => `${line.label}: ${this.#format(line.values[index])}`),
      ...this.#report.markers.filter(marker => Math.abs(seconds(marker.at) - times[index]) <= reach)
        .slice(0, 3).map(marker => marker.text),
    ];
  }

  #showTip({ cursor, over }) {
    this.#tip.hidden = cursor.idx == null;
    if (!this.#tip.hidden) {
      this.#tip.replaceChildren(...this.#describe(cursor.idx).map(text => element("p", {}, text)));
      this.#tip.classList.toggle("at-start", cursor.left + over.offsetLeft > this.clientWidth / 2);
    }
  }

  #select(index) {
    this.#plot.setCursor({ left: this.#plot.valToPos(this.#plot.data[0][index], "x"), top: 0 });
    this.#slider.setAttribute("aria-valuenow", index);
    this.#slider.setAttribute("aria-valuetext", this.#describe(index).join(", "));
  }

  #hideCursor() {
    this.#plot.setCursor({ left: -10, top: -10 });
  }

  #handleKey(event) {
    const last = this.#plot.data[0].length - 1;
    const steps = { ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1, PageDown: -12, PageUp: 12 };
    const distance = { ...steps, Home: -last, End: last }[event.key];
    if (event.key === "Escape") {
      this.#hideCursor();
    } else if (distance && !event.altKey) {
      event.preventDefault();
      this.#select(clamp(Number(this.#slider.getAttribute("aria-valuenow")) + distance, 0, last));
    }
  }
}

customElements.define("time-chart", TimeChart);

const repaintAll = () => document.querySelectorAll("time-chart").forEach(chart => chart.repaint());
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", repaintAll);
new MutationObserver(repaintAll).observe(document.documentElement, { attributeFilter: ["data-theme"] });

// The host is null if it was removed while this module loaded.
export function draw(host, chart, report) {
  host?.show(chart, report);
}
