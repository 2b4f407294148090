/** Whether the full page is in this folder. `monscope embed --figures` writes `false` instead. */
export const hasPage = true;
