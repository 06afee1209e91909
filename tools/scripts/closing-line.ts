import type { Reporter, TestModule } from 'vitest/node';

/** Ends the test run with the failed and the skipped tests, and a line that any tool can parse: `N passed, N failed, N skipped`. */
export default class ClosingLine implements Reporter {
	onTestRunEnd(modules: readonly TestModule[], errors: readonly unknown[]): void {
		const counts = { passed: 0, failed: errors.length, skipped: 0 };
		const lines: string[] = [];
		for (const module of modules) {
			// A file that fails to load, and a suite whose hook fails, may have no failed test.
			for (const suite of [module, ...module.children.allSuites()]) {
				counts.failed += suite.errors().length;
				if (suite.errors().length > 0) lines.push(`Failed: ${module.relativeModuleId}: ${reasonOf(suite.errors())}`);
			}
			for (const test of module.children.allTests()) {
				const { state, errors: ofTest } = test.result();
				counts[state === 'pending' ? 'failed' : state]++;
				if (state === 'skipped' && !module.project.globalConfig.testNamePattern)
					lines.push(`Skipped: ${module.relativeModuleId} > ${test.fullName}`);
				if (state === 'failed')
					lines.push(`Failed: ${module.relativeModuleId} > ${test.fullName}: ${reasonOf(ofTest)}`);
			}
		}
		const { passed, failed, skipped } = counts;
		lines.push(`${passed} passed, ${failed} failed, ${skipped} skipped`);
		// The other reporters print first.
		process.once('exit', () => console.log(lines.join('\n')));
	}
}

/** One line. It has more than the first line of the message, which often only announces a log. */
function reasonOf(errors: readonly { readonly message: string }[] = []): string {
	return (
		errors
			.at(-1)
			?.message.replace(/\s*\n\s*/g, ' | ')
			.slice(0, 2_000) ?? ''
	);
}
