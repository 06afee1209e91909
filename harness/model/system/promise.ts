/** The faults that a system promises to survive. Campaigns draw only these, and the judge accuses a system only under these. */

import { type Fault, type FaultKind, type FaultName, needsOf } from '../fault/fault.ts';
import { familyOf, faultKinds, faultTraits, isPowerFailure, takesNodesDown } from '../fault/fault-traits.ts';
import type { Nemesis } from '../fault/nemesis.ts';
import { didYouMean, UsageError } from '../support/errors.ts';
import { programOf } from './program.ts';
import { programTraitsOf } from './program-traits.ts';
import type { System } from './system.ts';

const faultNames: readonly FaultName[] = [...faultKinds, 'power-failure'];

/**
 * Returns the faults that a system promises to survive:
 *
 * 1. those in `tolerates`, or by default all that do not damage synced data;
 * 2. those in `requested` that do not damage synced data, because who asks for a fault wants a verdict on it;
 * 3. plus `includeFaults`, minus `excludeFaults`.
 *
 * @param requested the kinds of faults that the nemeses or the schedule of a test name
 */
export function promiseOf(system: System, requested: readonly FaultKind[] = []): ReadonlySet<FaultName> {
	const { tolerates, includeFaults = [], excludeFaults = [] } = system;
	// `actions` and `traitorsMax` say whether a system has these.
	const declared = faultKinds.filter((kind) => ['operator', 'traitor'].includes(familyOf(kind)));
	// A shutdown is a kill for a program that does not handle SIGTERM.
	const byDefault = faultKinds.filter((kind) => !(takesNodesDown(kind) && excludeFaults.includes('crash')));
	const usual = [...(tolerates === undefined ? byDefault : declared), ...requested];
	const promised = [...usual.filter((kind) => !isDamage(kind, system)), ...(tolerates ?? []), ...includeFaults];
	if (promised.includes('crash')) promised.push('power-failure');
	if (promised.includes('pause')) promised.push('syscall-slow');
	return new Set(promised.filter((name) => ![name, ...partsOf(name)].some((one) => excludeFaults.includes(one))));
}

function partsOf(name: FaultName): readonly FaultName[] {
	if (name === 'syscall-slow') return ['pause'];
	return name === 'power-failure' ? ['crash'] : needsOf(name);
}

/**
 * Whether the fault loses or changes synced data without an error. A node that is replaced under its old name has forgotten its votes,
 * which other nodes still count. Only the storage of `NodeContext` detects and repairs a flipped bit.
 */
export function isDamage(name: FaultName, system: System): boolean {
	if (name === 'disk-bit-flip') return programTraitsOf(programOf(system)).hasOwnFiles;
	return name !== 'power-failure' && faultTraits[name].disk === 'damage';
}

/** The names that a promise needs to cover this fault. */
export function namesOfFault(fault: Fault): readonly FaultName[] {
	return isPowerFailure(fault) ? ['crash', 'power-failure'] : [fault.kind];
}

/** Whether a promise covers the faults of a nemesis. One that has `withoutPowerFailures` needs no `power-failure`. */
export function allowsNemesis(promise: ReadonlySet<FaultName>, { kinds, cutsPower }: Nemesis): boolean {
	return kinds.every((kind) => promise.has(kind)) && (cutsPower === undefined || promise.has('power-failure'));
}

/** Whether a system names a fault itself, and does not only have it by default. */
export function listsFault({ tolerates = [], includeFaults = [] }: System, name: FaultName): boolean {
	return [...tolerates, ...includeFaults].includes(name);
}

/** Throws a `UsageError` for an unknown name, which would otherwise turn faults off without a word. */
export function assertFaultNames(
	field: string,
	names: readonly string[],
	known: readonly string[] = faultNames,
): asserts names is readonly FaultName[] {
	if (!Array.isArray(names)) throw new UsageError(`Expected \`${field}\` to be a list, got ${JSON.stringify(names)}`);
	const unknown = names.find((name) => !known.includes(name));
	if (unknown === undefined) return;
	throw new UsageError(
		`Expected kinds of faults in \`${field}\`, got \`${unknown}\`.${didYouMean(unknown, known)} ` +
			`The names of nemeses belong in \`${field.startsWith('--') ? '--nemesis' : 'nemeses'}\`. The kinds are: ${known.join(', ')}`,
	);
}

/** Applies `--include-faults` and `--exclude-faults`, which override the definition. Throws a `UsageError` for a wrong name. */
export function withFaultOptions(
	system: System,
	options: { readonly [Field in 'includeFaults' | 'excludeFaults']?: readonly string[] | undefined },
): System {
	const { includeFaults: included = [], excludeFaults: excluded = [] } = options;
	if (included.length + excluded.length === 0) return system;
	assertFaultNames('--include-faults', included);
	assertFaultNames('--exclude-faults', excluded);
	const both = included.find((name) => excluded.includes(name));
	if (both !== undefined)
		throw new UsageError(`Expected \`${both}\` in \`--include-faults\` or in \`--exclude-faults\`, got it in both`);
	const { includeFaults = [], excludeFaults = [] } = system;
	return {
		...system,
		includeFaults: [...includeFaults, ...included],
		excludeFaults: [...excludeFaults.filter((name) => !included.includes(name)), ...excluded],
	};
}
