// What the element's script brings, for a page without files in which nobody paints.

/** Takes whatever it is told. */
const nobody = () => new Proxy({}, { get: () => () => undefined });

export const services = () => ({ address: () => "", fetchScenario: () => Promise.reject(), painter: nobody });
