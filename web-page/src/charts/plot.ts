import uPlot from "uplot";

/** A chart on the page. The page loads this file only when it shows one. */
export interface Plot {
  show(times: number[], values: (number | null)[], request: number | null, limit: number | null): void;
  close(): void;
}

export interface Scale {
  format: (value: number) => string;
  /** the distances that the lines of the grid may have */
  steps: number[];
}

const HEIGHT = 220;
const SHORTEST_SECONDS = 120;
const CLOCK = new Intl.DateTimeFormat(undefined, { timeStyle: "medium", hourCycle: "h23" });

export const openPlot = (place: HTMLElement, { format, steps }: Scale, pointed: (text: string) => void): Plot => {
  const token = (name: string) => () => getComputedStyle(place).getPropertyValue(name);
  const axis = {
    stroke: token("--muted"),
    font: `12px ${token("--font")()}`,
    grid: { stroke: token("--border"), width: 1 },
    ticks: { show: false },
  };
  let bounds: { value: number | null; colour: string; dash: number[] }[] = [];
  const drawBounds = ({ ctx, bbox }: uPlot) => {
    for (const { value, colour, dash } of bounds) {
      if (value === null) continue;
      const y = plot.valToPos(value, "y", true);
      ctx.save();
      ctx.strokeStyle = token(colour)();
      ctx.lineWidth = 1.5 * devicePixelRatio;
      ctx.setLineDash(dash.map((length) => length * devicePixelRatio));
      ctx.beginPath();
      ctx.moveTo(bbox.left, y);
      ctx.lineTo(bbox.left + bbox.width, y);
      ctx.stroke();
      ctx.restore();
    }
  };
  const point = ({ cursor: { idx }, data: [times, values] }: uPlot) => {
    const [time, value] = [times[idx ?? -1], values?.[idx ?? -1]];
    pointed(time === undefined || typeof value !== "number" ? "" : `${format(value)} at ${CLOCK.format(time * 1000)}`);
  };
  const plot: uPlot = new uPlot(
    {
      width: place.clientWidth,
      height: HEIGHT,
      padding: [10, 28, 0, 0],
      legend: { show: false },
      cursor: { y: false, drag: { x: false, y: false } },
      scales: {
        x: { range: ({ data: [times] }) => range(times[0] ?? 0, times[times.length - 1] ?? 0) },
        y: {
          range: (_plot, _least, most) => [0, 1.1 * Math.max(most ?? 0, steps[1] ?? 1, ...bounds.map(({ value }) => value ?? 0))],
        },
      },
      axes: [
        { ...axis, space: 80, size: 30, values: (_plot, times) => times.map((time) => CLOCK.format(time * 1000)) },
        { ...axis, size: 66, incrs: steps, values: (_plot, values) => values.map(format) },
      ],
      series: [{}, { stroke: token("--accent"), fill: token("--accent-soft"), width: 2, points: { size: 5 } }],
      hooks: { draw: [drawBounds], setCursor: [point] },
    },
    [[], []],
    place,
  );
  const observer = new ResizeObserver(() => plot.setSize({ width: place.clientWidth, height: HEIGHT }));
  observer.observe(place);
  return {
    show(times, values, request, limit) {
      bounds = [
        { value: request, colour: "--busy", dash: [6, 4] },
        { value: limit, colour: "--bad", dash: [2, 3] },
      ];
      plot.setData([times, values]);
    },
    close() {
      observer.disconnect();
      plot.destroy();
    },
  };
};

const range = (first: number, last: number): [number, number] => [first, Math.max(last, first + SHORTEST_SECONDS)];
