import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { type Nemesis, type Program, programTraitsOf, serversOf, UsageError } from '../../model/index.ts';
import type { Runtime } from '../../runtimes/runtime.ts';

/** Why a fault of deployments is impossible for this program; undefined if it is possible, and for other nemeses. */
export function whyNoRestart(
	{ deployment, nodes }: Nemesis,
	program: Program,
	{ traits }: Runtime,
): string | undefined {
	const isSimulatedServer = traits.deterministic && programTraitsOf(program).hasAddresses;
	if (deployment === 'freeze' && !isSimulatedServer) return 'only the simulation of a server can stop its kernel';
	if (deployment === 'reject' && !isSimulatedServer) return 'only the simulation of a server can reject its packets';
	if (deployment !== 'same-pids' && deployment !== 'upgrade' && deployment !== 'downgrade') return undefined;
	if (!isSimulatedServer) return 'only the simulation of a server decides the build and the process ids of a start';
	if (deployment === 'same-pids') return undefined;
	const servers =
		program.kind === 'roles' && nodes !== undefined && nodes.length > 0
			? program.roles.filter((role) => role.nodes.some((node) => nodes.includes(node))).map(({ server }) => server)
			: serversOf(program);
	if (servers.some(({ upgrade }) => upgrade !== undefined)) return undefined;
	return 'it needs a second build: `upgrade` in the program or the role, or `--upgrade EXECUTABLE`';
}

/** Throws a `UsageError` if nodes are to be downgraded, but never upgraded. */
export function assertUpgradeFirst(nemeses: readonly Nemesis[]): void {
	const downgrade = nemeses.find(({ deployment }) => deployment === 'downgrade');
	if (downgrade === undefined || nemeses.some(({ deployment }) => deployment === 'upgrade')) return;
	throw new UsageError(`\`${downgrade.name}\` needs a node that was upgraded before: \`--nemesis upgrade,downgrade\``);
}

/** Applies `--upgrade`. Throws a `UsageError` if the file does not exist, or the nodes do not all run one server. */
export function withUpgrade<Given extends Program>(program: Given, executable: string | undefined): Given {
	if (executable === undefined) return program;
	const given: Program = program;
	if (given.kind === 'roles')
		throw new UsageError('Expected `--upgrade` only for nodes that all run one server. A role has the field `upgrade`');
	if (given.kind !== 'server') throw new UsageError('Expected `--upgrade` only for a server that listens on a port');
	if (!existsSync(executable)) throw new UsageError(`Expected \`--upgrade\` to be a file, got \`${executable}\``);
	return { ...program, upgrade: { ...given.upgrade, executable: resolve(executable) } };
}
