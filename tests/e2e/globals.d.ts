// What only exists once the page is built or a test has begun.

/** Tests leave here what they want to read later. */
interface Window {
  [name: string]: any;
}

/** src/site/stamp.rs declares these in the scripts. */
declare const MONSCOPE_BUILD: string;
declare const MONSCOPE_FILES: string[];

/** monscope-offline.js defines this in a page that has no server. */
declare var monscopeOffline:
  | {
      packs: object;
      isSingleFile: boolean;
      startParams?: string;
      hasFile(name: string): boolean;
      fetch(url: string | URL): Promise<Response>;
      load(name: string): unknown;
      start(): Promise<void>;
    }
  | undefined;

declare const axe: typeof import("axe-core");

declare module "monscope";
declare module "*/monscope-page.js";
declare module "*/monscope-figure-app.js";
declare module "*/monscope-files.js";
declare module "/docs/monscope/*";
declare module "/site/monscope/*";
