// The thread that paints (see apart.js): one for all clusters of a page.
import { Painter } from "./painter.js";

const painters = new Map();

onmessage = ({ data: [id, method, ...data] }) => {
  if (method === "start") painters.set(id, new Painter(data[0]));
  else painters.get(id)[method](...data);
  if (method === "end") painters.delete(id);
};

postMessage(MONSCOPE_BUILD);
