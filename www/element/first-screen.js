// The preview of the standalone page's first screen: the cluster as the first step shows it. A film would delay the
// wasm, and its monitors would be in other places, because it is scaled to fit.

const MONITOR_COUNT = 5;
/** For each height of the ring: the monitors' radius, and the room above and below their centers for the labels. */
const SIZES = [
  { minHeight: 697, r: 48, top: 82, bottom: 70 },
  { minHeight: 617, r: 42, top: 76, bottom: 64 },
  { minHeight: 365, r: 36, top: 70, bottom: 65 },
  { minHeight: 315, r: 31, top: 62, bottom: 64 },
  { minHeight: 280, r: 25, top: 60, bottom: 59 },
  { minHeight: 250, r: 20, top: 63, bottom: 56 },
  { minHeight: 230, r: 16, top: 67, bottom: 56 },
  { minHeight: 0, r: 16, top: 39, bottom: 35 },
];
/** The room that a full label takes beside the ring, and the least width at which labels are not shortened. */
const FULL_LABEL_WIDTH = 214;
const FULL_LABELS_MIN_WIDTH = 660;
const CROWN = "M-13 0V-2L-15-13L-7.5-7.5L0-16L7.5-7.5L15-13L13-2V0Z";

/** @typedef {{ x: number, y: number, r: number }} Circle */

/**
 * Approximates src/view/stage/ring_layout.rs. tests/e2e/first-screen.test.mjs compares the two.
 * @param {number} width
 * @param {number} height
 * @returns {Circle[]}
 */
function placeMonitors(width, height) {
  const { r, top, bottom } = SIZES.find(({ minHeight }) => height >= minHeight);
  const heightPerRadius = 1 + Math.cos(Math.PI / MONITOR_COUNT);
  const radiusByHeight = (height - top - bottom) / heightPerRadius;
  const radiusByWidth = width >= FULL_LABELS_MIN_WIDTH ? width / 2 - FULL_LABEL_WIDTH : Infinity;
  const ringRadius = Math.min(radiusByHeight, radiusByWidth);
  const centerY = top + ringRadius + ((radiusByHeight - ringRadius) * heightPerRadius) / 2;

  return Array.from({ length: MONITOR_COUNT }, (_, rank) => {
    const angle = (2 * Math.PI * rank) / MONITOR_COUNT;
    return { x: width / 2 + ringRadius * Math.sin(angle), y: centerY - ringRadius * Math.cos(angle), r };
  });
}

/**
 * @param {Circle} from
 * @param {Circle} to
 */
function drawLink(from, to) {
  return `<path d="M${from.x} ${from.y}L${to.x} ${to.y}" stroke="var(--link)" stroke-width="1.25"/>`;
}

/**
 * Draws the arrow from a peon to its leader, and the lease that pulses in the other direction.
 * @param {Circle} peon
 * @param {Circle} leader
 */
function drawArrow(peon, leader) {
  const degrees = (Math.atan2(leader.y - peon.y, leader.x - peon.x) * 180) / Math.PI;
  const tip = Math.hypot(leader.x - peon.x, leader.y - peon.y) - leader.r - 3;
  return `<g transform="translate(${peon.x} ${peon.y}) rotate(${degrees})">
    <path d="M0 0H${tip - 7}" stroke="var(--peon)" stroke-width="4" opacity=".26"/>
    <path d="M${tip} 0l-7-4.5v9Z" fill="var(--peon)" opacity=".9"/>
    <path class="lease-pulse" d="M${tip - 8} 0H${peon.r + 11}" pathLength="1"/></g>`;
}

/**
 * Names are left out, because their places depend on the font.
 * @param {Circle} circle
 * @param {number} rank
 */
function drawMonitor({ x, y, r }, rank) {
  const role = rank === 0 ? "leader" : "peon";
  const ink = rank === 0 ? "on-leader" : "peon-ink";
  return `<circle data-disc cx="${x}" cy="${y}" r="${r}" fill="var(--${role}-soft)" stroke="var(--${role})"
    stroke-width="${r < 18 ? 2 : 3}"/>
    <text x="${x}" y="${y + r * 0.27}" font-size="${r * 0.72}" font-weight="700" text-anchor="middle"
    fill="var(--${ink})">${rank}</text>`;
}

/** @param {Circle} leader */
function drawCrown({ x, y, r }) {
  const scale = Math.min(Math.max(r / 34, 0.6), 1);
  return `<path d="${CROWN}" fill="var(--leader)" transform="translate(${x} ${y - r - 10 * scale}) scale(${scale})"/>`;
}

/**
 * Turns the page's outline into that of the first screen.
 * @param {HTMLElement} view The outline, which must be laid out.
 */
export function showFirstScreen(view) {
  const ring = view.querySelector(".ring");
  // The ring gets the room that the headline and the tools leave.
  ring.insertAdjacentHTML("beforebegin", '<div class="verdict"><h1>&nbsp;</h1></div>');
  view.querySelector(".tools").innerHTML = '<div class="row"><button></button></div>';
  view.querySelector(".time").remove();
  for (const part of view.querySelectorAll(".tools, aside")) {
    /** @type {HTMLElement} */ (part).style.visibility = "hidden";
  }

  const { clientWidth: width, clientHeight: height } = ring;
  const monitors = placeMonitors(width, height);
  const [leader, ...peons] = monitors;
  const shapes = [
    ...monitors.flatMap((from, rank) => monitors.slice(rank + 1).map((to) => drawLink(from, to))),
    ...peons.map((peon) => drawArrow(peon, leader)),
    ...monitors.map(drawMonitor),
    drawCrown(leader),
  ];
  ring.innerHTML = `<svg viewBox="0 0 ${width} ${height}">${shapes.join("")}</svg>`;
}
