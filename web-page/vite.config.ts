import { defineConfig, type Plugin } from "vite";

const BLOCKED = /(\w+)\.setAttribute\("style",`\$\{\1\.getAttribute\("style"\)\|\|""\}\$\{(\w+)\};`\)/;

/** The terminal sets colours in a way that the page's security policy blocks. The same result is allowed in another. */
const terminalColours: Plugin = {
  name: "terminal-colours",
  transform(code, id) {
    if (!id.endsWith("/xterm.mjs")) return null;
    if (!BLOCKED.test(code)) this.error("xterm has changed: does it still set style attributes as text?");
    return code.replace(BLOCKED, "$1.style.cssText+=$2");
  },
};

/** The licences of all libraries in the build, which their copies must contain. */
const LICENCES = "licences.txt";

/** A jar cannot list a directory, so the server reads the names of the page's files from this one. */
const fileList: Plugin = {
  name: "file-list",
  generateBundle: {
    order: "post",
    handler(_options, bundle) {
      const names = [...new Set([...Object.keys(bundle), LICENCES])].sort();
      this.emitFile({ type: "asset", fileName: "files.txt", source: `${names.join("\n")}\n` });
    },
  },
};

// The result is committed, so that a build of Troupe needs no npm. Names have no hashes, so that a change of the page
// changes files and does not replace them.
export default defineConfig({
  base: "./",
  plugins: [terminalColours, fileList],
  build: {
    outDir: "../api-server/src/main/resources/dev/troupe/apiserver/page",
    emptyOutDir: true,
    license: { fileName: LICENCES },
    cssCodeSplit: false,
    // Older targets would get light-dark() rewritten.
    cssTarget: ["chrome123", "firefox120", "safari17.5"],
    // The security policy allows no data: addresses.
    assetsInlineLimit: 0,
    modulePreload: false,
    rolldownOptions: { output: { entryFileNames: "page.js", chunkFileNames: "[name].js", assetFileNames: "page[extname]" } },
  },
});
