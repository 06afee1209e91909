import { type CreateNode, type HasProgram, type Mutant, programOf, type System } from '../../../model/index.ts';

/** The parts of a system that a node runner uses. */
export type RunnerSystem = Pick<System, 'name' | 'program' | 'createNode' | 'mutants'>;

export interface NodeProgramChoice {
	readonly system: string;
	readonly mutant?: string | undefined;
	/** A `file:` URL of a module that exports the system, as `default` or under any name. */
	readonly module?: string | undefined;
}

/** Loads the program of a built-in system, or of one from a user's module. */
export async function loadNode(choice: NodeProgramChoice, builtIn: readonly RunnerSystem[]): Promise<CreateNode> {
	const systems = choice.module === undefined ? builtIn : await importSystems(choice.module);
	const system = systems.find(({ name }) => name === choice.system);
	if (system === undefined) {
		const names = systems.map(({ name }) => name).join(', ') || 'none';
		throw new Error(`Expected a system of ${choice.module ?? 'the registry'} (${names}), got \`${choice.system}\``);
	}
	return createNodeOf(choice.mutant === undefined ? system : mutantOf(system, choice.mutant));
}

async function importSystems(url: string): Promise<readonly RunnerSystem[]> {
	const exported: { readonly [name: string]: unknown } = await import(url);
	return Object.values(exported).filter(isSystem);
}

function isSystem(value: unknown): value is RunnerSystem {
	const system = value as Partial<RunnerSystem> | null;
	return typeof system === 'object' && typeof system?.name === 'string' && Array.isArray(system.mutants);
}

function mutantOf(system: RunnerSystem, name: string): Mutant {
	const mutant = system.mutants.find((candidate) => candidate.name === name);
	if (mutant === undefined) {
		const names = system.mutants.map((candidate) => candidate.name).join(', ') || 'none';
		throw new Error(`Expected a mutant of ${system.name} (${names}), got \`${name}\``);
	}
	return mutant;
}

function createNodeOf(part: HasProgram & { readonly name: string }): CreateNode {
	const program = programOf(part);
	if (program.kind === 'node') return program.createNode;
	throw new Error(`Expected \`${part.name}\` to be written against NodeContext, got the program ${program.kind}`);
}
