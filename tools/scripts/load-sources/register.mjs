import module from 'node:module';
import * as hooks from './hooks.mjs';

// Node.js 20 has only `register`, which Node.js 26 deprecates.
if (module.registerHooks === undefined) module.register('./hooks.mjs', import.meta.url);
else module.registerHooks(hooks);
process.setSourceMapsEnabled(true);
// Vitest ends its workers with SIGTERM, and V8 writes coverage only on a regular exit.
if (process.env.NODE_V8_COVERAGE && process.argv[1]?.includes('/vitest/'))
	process.once('SIGTERM', () => process.exit());
