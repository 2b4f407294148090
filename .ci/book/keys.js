// mdBook changes chapters on the arrow keys. Inside a cluster, those keys belong to the cluster.
for (const cluster of document.querySelectorAll("mon-figure")) {
  cluster.addEventListener("keydown", (event) => {
    const hasModifier = event instanceof KeyboardEvent && (event.altKey || event.ctrlKey || event.metaKey);
    if (!hasModifier) event.stopPropagation();
  });
}
