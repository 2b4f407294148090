// What `npm install` says of the repository's address.
import process from "node:process";

console.error(`
npm cannot install monscope from its repository, because the package is compiled from Rust. Build it in a checkout:

  make dist
  npm install <the checkout>/target/dist/monscope-*.tgz
`);
process.exitCode = 1;
