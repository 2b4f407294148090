// Paints a display list on a canvas. It is given numbers and words only, so that it can do so on a thread of its own
// (see apart.js). `src/view/draw/canvas.rs` says what they mean.
const TAU = 2 * Math.PI;

/** How many numbers stand before the first shape, and before the places of a shape. */
const [HEAD, SHAPE] = [5, 10];

const [LINES, BOXES, CIRCLES, PATHS] = [0, 1, 2, 3];

const ANCHORS = ["start", "center", "end"];

/** Where painting is dear, there is a picture no more often. */
const FRUGAL_MS = 33;

export class Painter {
  #canvas;
  #context;
  #colours = [];
  #family = "";
  /** The font that the canvas has. It forgets it with another size; and to set one is slow. */
  #font;
  #paths = new Map();
  #waiting = [];
  #timer;

  #isFrugal;

  constructor(canvas, isFrugal = false) {
    this.#canvas = canvas;
    this.#isFrugal = isFrugal;
    this.#context = canvas.getContext("2d", { willReadFrequently: isFrugal });
  }

  dress(colours, family) {
    [this.#colours, this.#family] = [colours, family];
  }

  /** Paints it soon. Where painting takes longer than a frame, only the latest whole picture counts. */
  paint(numbers, words) {
    if (numbers[3] <= 0 && numbers[4] >= numbers[0]) this.#waiting = [];
    this.#waiting.push([numbers, words]);
    this.#timer ??= setTimeout(() => this.#catchUp(), this.#isFrugal ? FRUGAL_MS : 0);
  }

  end() {
    clearTimeout(this.#timer);
  }

  #catchUp() {
    this.#timer = undefined;
    for (const list of this.#waiting.splice(0)) this.draw(...list);
  }

  draw(numbers, words) {
    const [width, height, ratio, from, to] = numbers;
    const [canvas, c] = [this.#canvas, this.#context];
    const size = [Math.floor(width * ratio), Math.floor(height * ratio)];
    if (canvas.width !== size[0] || canvas.height !== size[1]) {
      [canvas.width, canvas.height] = size;
      this.#font = undefined;
    }
    const font = this.#font;
    const isPart = from > 0 || to < width;
    if (isPart) c.save();
    c.setTransform(ratio, 0, 0, ratio, 0, 0);
    if (isPart) {
      c.beginPath();
      c.rect(from, 0, to - from, height);
      c.clip();
    }
    c.clearRect(from, 0, to - from, height);
    const rest = words.split("\n").values();
    for (let at = HEAD; at < numbers.length; ) {
      const shape = numbers.subarray(at, at + SHAPE);
      const [form, more, fill, stroke, lineWidth, dash, gap, isRound, opacity, count] = shape;
      c.fillStyle = this.#colours[fill];
      c.strokeStyle = this.#colours[stroke];
      c.lineWidth = lineWidth;
      c.setLineDash(gap > 0 ? [dash, gap] : []);
      c.lineCap = isRound ? "round" : "butt";
      c.lineJoin = isRound ? "round" : "miter";
      c.globalAlpha = opacity;
      const places = numbers.subarray(at + SHAPE, at + SHAPE + 4 * count);
      at += SHAPE + places.length;
      const paints = [fill >= 0, stroke >= 0];
      if (form === LINES) {
        this.#lines(places);
      } else if (form === BOXES) {
        this.#boxes(places, more, paints);
      } else if (form === CIRCLES) {
        this.#circles(places, paints);
      } else if (form === PATHS) {
        this.#shapes(places, ratio, rest.next().value, paints);
      } else {
        const runs = numbers.subarray(at + 1, at + 1 + 2 * numbers[at]);
        at += 1 + runs.length;
        this.#text(places, ratio, ANCHORS[more], runs, rest, stroke >= 0);
      }
    }
    if (!isPart) return;
    c.restore();
    this.#font = font;
  }

  #paint([fills, strokes], path) {
    const c = this.#context;
    if (fills) c.fill(...path);
    if (strokes) c.stroke(...path);
  }

  #lines(places) {
    const c = this.#context;
    c.beginPath();
    for (let at = 0; at < places.length; at += 4) {
      c.moveTo(places[at], places[at + 1]);
      c.lineTo(places[at + 2], places[at + 3]);
    }
    c.stroke();
  }

  #boxes(places, corner, paints) {
    const c = this.#context;
    for (let at = 0; at < places.length; at += 4) {
      const [x, y, width, height] = places.subarray(at, at + 4);
      if (corner === 0) {
        if (paints[0]) c.fillRect(x, y, width, height);
        if (paints[1]) c.strokeRect(x, y, width, height);
        continue;
      }
      const [right, bottom] = [x + width, y + height];
      c.beginPath();
      c.moveTo(x + corner, y);
      c.arcTo(right, y, right, bottom, corner);
      c.arcTo(right, bottom, x, bottom, corner);
      c.arcTo(x, bottom, x, y, corner);
      c.arcTo(x, y, right, y, corner);
      c.closePath();
      this.#paint(paints, []);
    }
  }

  #circles(places, paints) {
    const c = this.#context;
    for (let at = 0; at < places.length; at += 4) {
      const [x, y, radius, part] = places.subarray(at, at + 4);
      const from = part < 1 ? -TAU / 4 : 0;
      c.beginPath();
      c.arc(x, y, radius, from, from + part * TAU);
      this.#paint(paints, []);
    }
  }

  /** Moves the origin, until `undo` puts it back. */
  #move(ratio, x, y, degrees, scale) {
    const [turn, size] = [(degrees * TAU) / 360, ratio * scale];
    const [along, across] = [size * Math.cos(turn), size * Math.sin(turn)];
    this.#context.setTransform(along, across, -across, along, x * ratio, y * ratio);
  }

  #shapes(places, ratio, d, paints) {
    if (!this.#paths.has(d)) {
      // Those that stay are few.
      if (this.#paths.size > 99) this.#paths.clear();
      this.#paths.set(d, new Path2D(d));
    }
    const path = [this.#paths.get(d)];
    for (let at = 0; at < places.length; at += 4) {
      this.#move(ratio, ...places.subarray(at, at + 4));
      this.#paint(paints, path);
    }
    this.#context.setTransform(ratio, 0, 0, ratio, 0, 0);
  }

  /** Runs of a text stand one after the other; for each there is a colour and a weight. */
  #text([x, y, size, degrees], ratio, anchor, runs, words, hasHalo) {
    const c = this.#context;
    const pieces = [];
    for (let at = 0; at < runs.length; at += 2) {
      const font = `${runs[at + 1]} ${size}px ${this.#family}`;
      pieces.push({ font, colour: this.#colours[runs[at]], text: words.next().value, width: 0 });
    }
    let left = 0;
    c.textAlign = anchor;
    if (pieces.length > 1) {
      for (const piece of pieces) {
        this.#setFont(piece.font);
        piece.width = c.measureText(piece.text).width;
      }
      const width = pieces.reduce((sum, piece) => sum + piece.width, 0);
      left = (-width * ANCHORS.indexOf(anchor)) / 2;
      c.textAlign = "start";
    }
    this.#move(ratio, x, y, degrees, 1);
    for (const { font, colour, text, width } of pieces) {
      this.#setFont(font);
      if (hasHalo) c.strokeText(text, left, 0);
      c.fillStyle = colour;
      c.fillText(text, left, 0);
      left += width;
    }
    c.setTransform(ratio, 0, 0, ratio, 0, 0);
  }

  #setFont(font) {
    if (this.#font !== font) this.#context.font = font;
    this.#font = font;
  }
}
