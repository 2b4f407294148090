// index.html is a copy of the first chapter. Links to its former sections belong to the election reference.
if (/\/(index\.html)?$/.test(location.pathname) && location.hash && !document.getElementById(location.hash.slice(1))) {
  location.replace(`election.html${location.hash}`);
}
