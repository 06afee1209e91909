#!/usr/bin/env node
import { extname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { createExecutor } from '../harness/campaign/workers/executor.ts';
import { runProcess } from '../harness/cli/lifecycle/run-process.ts';
import { runCli } from '../harness/cli/run-cli.ts';
import { registry } from '../registry.ts';

// Next to this file: TypeScript in the checkout, JavaScript after the build.
const workerFile = fileURLToPath(new URL(`./campaign-worker${extname(import.meta.url)}`, import.meta.url));
/** The timeout for the process to exit. A client library under test may have left connections or timers behind. */
const exitTimeoutMs = 1_000;

await runProcess(() => runCli(process.argv.slice(2), { registry, workerFile, createExecutor }));
setTimeout(() => process.exit(), exitTimeoutMs).unref();
