import { type ComposeProject, type ComposeService, nodesOfService, served } from '../../../harness/model/index.ts';
import type { DescribedService } from '../openapi/index.ts';

/**
 * The test of an HTTP service, from its OpenAPI description. The other services that it needs run beside it.
 *
 * @param portOfServer the port of a known server, which others may need without saying so; undefined for other services
 */
export function descriptionOfWeb(
	service: ComposeService,
	{ file, services }: ComposeProject,
	portOfServer: (service: ComposeService) => number | undefined,
): DescribedService | undefined {
	const { name, ports, faultline } = service;
	const [port] = ports;
	if (port === undefined) return undefined;
	const servers = services.filter((one) => portOfServer(one) !== undefined && one.keys.refused.length === 0);
	const needed = new Set([service, ...servers].flatMap((one) => withDependencies(one, services)));
	const others = services.filter((one) => one !== service && needed.has(one));
	const nodes = [
		...nodesOfService(service).map((node) => [node, port]),
		...others.flatMap(nodesOfService).map((node) => [node, null]),
	];
	const awaited = servers.flatMap((server) => nodesOfService(server).map((node) => [node, portOfServer(server)]));
	return {
		name,
		program: {
			compose: file,
			isOwnCopy: true,
			services: Object.fromEntries(nodes),
			...(servers.length > 0 && { infrastructure: servers.flatMap(nodesOfService) }),
		},
		nodeCount: nodes.length,
		...(awaited.length > 0 && { waitsFor: Object.fromEntries(awaited) }),
		description: faultline.openapi ?? served,
		...(faultline.hints !== undefined && { hints: faultline.hints }),
	};
}

/** Returns a service and its transitive dependencies. */
export function withDependencies(
	service: ComposeService,
	services: readonly ComposeService[],
): readonly ComposeService[] {
	const found = new Set([service]);
	for (const { dependsOn } of found) {
		for (const other of services) if (other.name in dependsOn) found.add(other);
	}
	return [...found];
}
