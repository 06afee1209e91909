import type { NodeId } from '../node/message.ts';
import type { Program } from './program.ts';
import { serverOf } from './roles.ts';

export type ProgramKind = Program['kind'];

/** The type of a program by its kind. */
export type ProgramsByKind = { [Kind in ProgramKind]: Extract<Program, { readonly kind: Kind }> };

/** Properties of a kind of program that hold in every runtime. What depends on the runtime is in its launcher. */
export interface ProgramTraits<Kind extends ProgramKind = ProgramKind> {
	/** A node serves requests as soon as it is restarted. Other programs need time to start and recover. */
	readonly startsAtOnce: boolean;
	/** The program manages files itself. Otherwise it stores checksummed records through `NodeContext.storage`. */
	readonly hasOwnFiles: boolean;
	/** Nodes listen on ports and speak a protocol of their own. Otherwise they exchange JSON messages. */
	readonly hasAddresses: boolean;
	/** The simulation runs it as Linux processes, which is slower. */
	readonly isLinuxProgram: boolean;
	/** Its files always come from container images, never from the host. */
	readonly needsImages: boolean;
	/** The names of the nodes. Absent if the test chooses their number. */
	ownNodes?(program: ProgramsByKind[Kind]): readonly NodeId[];
	/** The port on which a node accepts clients, if it has one. */
	portOf?(program: ProgramsByKind[Kind], node: NodeId): number | undefined;
}

const traits: { readonly [Kind in ProgramKind]: ProgramTraits<Kind> } = {
	node: { startsAtOnce: true, hasOwnFiles: false, hasAddresses: false, isLinuxProgram: false, needsImages: false },
	wasi: { startsAtOnce: false, hasOwnFiles: true, hasAddresses: false, isLinuxProgram: false, needsImages: false },
	executable: { startsAtOnce: false, hasOwnFiles: true, hasAddresses: false, isLinuxProgram: true, needsImages: false },
	server: {
		startsAtOnce: false,
		hasOwnFiles: true,
		hasAddresses: true,
		isLinuxProgram: true,
		needsImages: false,
		portOf: ({ port }) => port,
	},
	roles: {
		startsAtOnce: false,
		hasOwnFiles: true,
		hasAddresses: true,
		isLinuxProgram: true,
		needsImages: false,
		ownNodes: ({ roles }) => roles.flatMap(({ nodes }) => nodes),
		portOf: (program, node) =>
			program.roles.some(({ nodes }) => nodes.includes(node)) ? serverOf(program, node).port || undefined : undefined,
	},
	compose: {
		startsAtOnce: false,
		hasOwnFiles: true,
		hasAddresses: true,
		isLinuxProgram: true,
		needsImages: true,
		ownNodes: ({ services }) => Object.keys(services),
		portOf: ({ services }, node) => services[node] ?? undefined,
	},
};

/** The properties of a program's kind. */
export function programTraitsOf<Kind extends ProgramKind>({ kind }: { readonly kind: Kind }): ProgramTraits<Kind> {
	return traits[kind];
}

/** The names of the nodes, if the program decides them. Then the cluster has no other size. */
export function ownNodesOf(program: Program): readonly NodeId[] | undefined {
	return programTraitsOf(program).ownNodes?.(program);
}

/** The port on which a node accepts clients. Undefined if it receives messages, or only serves other nodes. */
export function clientPortOf(program: Program, node: NodeId): number | undefined {
	return programTraitsOf(program).portOf?.(program, node);
}

/** The nodes that clients contact. */
export function contactsOf(program: Program, nodes: readonly NodeId[]): readonly NodeId[] {
	if (!programTraitsOf(program).hasAddresses) return nodes;
	if (program.kind === 'roles') {
		const contacts = program.roles.filter(({ isContact }) => isContact).flatMap((role) => role.nodes);
		return contacts.length > 0 ? contacts : nodes;
	}
	return nodes.filter((node) => clientPortOf(program, node) !== undefined);
}
