/** `--with`: the database and the cache of a service that a command starts. */
import type { ProgramDefinition, ServerProgram } from '../../harness/model/index.ts';
import { readRoles } from '../../harness/model/system/read-roles.ts';
import { emptyPostgresql } from '../servers/postgresql/index.ts';
import { redis } from '../servers/redis/index.ts';

/** Each is a node with this name. The variables are those that most frameworks read. */
const dependencies = {
	postgresql: {
		role: emptyPostgresql,
		env: { DATABASE_URL: 'postgresql://postgres@postgresql:5432/postgres?sslmode=disable' },
	},
	redis: { role: redis, env: { REDIS_URL: 'redis://redis:6379' } },
} as const;

type Service = Omit<ServerProgram, 'kind'> & Required<Pick<ServerProgram, 'command'>>;

/**
 * The program of a service and the servers that it needs. Its own variables override their addresses.
 *
 * @param names as `chooseServer` has checked them
 */
export function withDependencies(
	service: Service,
	names: string | undefined,
): { readonly program: ProgramDefinition; readonly nodeCount: number } {
	if (names === undefined) return { program: service, nodeCount: 1 };
	const dependsOn = names.split(',') as (keyof typeof dependencies)[];
	const env = Object.assign({}, ...dependsOn.map((name) => dependencies[name].env), service.env);
	const roles = Object.fromEntries(dependsOn.map((name) => [name, dependencies[name].role]));
	return { program: readRoles({ ...roles, service: { ...service, env, dependsOn } }), nodeCount: dependsOn.length + 1 };
}

/** Loads the clients that ask these servers whether they are ready. Rejects with a `UsageError` if a package is missing. */
export async function loadClientsOf(names: string | undefined): Promise<void> {
	for (const name of names?.split(',') ?? []) await dependencies[name as keyof typeof dependencies].role.loadClient?.();
}
