/** Options of Node.js for tests: most of their code runs too briefly to repay V8's optimizations. Later versions of Node.js lack the option. */
export const optimizeLate: readonly string[] = process.version.startsWith('v20.') ? ['--interrupt-budget=1000000'] : [];

/** Options with which Node.js runs the TypeScript sources. They start faster than with tsx. */
export const loadSources: readonly string[] = ['--import', new URL('load-sources/register.mjs', import.meta.url).href];
