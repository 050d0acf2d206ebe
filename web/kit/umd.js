// Collects the exports of UMD builds that are imported as modules. In a module, their `this` is undefined, so they cannot
// find each other as globals. They can through AMD's `define`.

/** @type {Record<string, unknown>[]} the exports of each build, in import order */
const builds = [];

/**
 * @param {string[]} _dependencies `exports`, and then the builds that were imported earlier
 * @param {(...modules: Record<string, unknown>[]) => void} factory
 */
function define(_dependencies, factory) {
  const exports = {};
  factory(exports, ...builds);
  builds.push(exports);
}
Reflect.set(globalThis, 'define', Object.assign(define, { amd: {} }));

/** @returns {any[]} the exports of the builds that were imported after this module */
export function takeBuilds() {
  Reflect.deleteProperty(globalThis, 'define');
  return builds;
}
