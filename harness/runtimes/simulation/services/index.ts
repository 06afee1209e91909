import {
	type ComposeProgram,
	type ComposeProject,
	type ComposeService,
	type NodeId,
	nodesOfService,
	UsageError,
} from '../../../model/index.ts';
import type { Deployment } from '../../deployment.ts';
import { readProject } from '../../shared/compose/read-project.ts';
import { type UnpackedImage, unpackImage } from '../../shared/compose/unpacked-image.ts';
import { assertAnswers, connectEngine } from '../../shared/docker-engine/engine.ts';
import { notSimulated } from './not-simulated.ts';
import { type SimulatedService, simulate } from './simulate.ts';

/** Reads the Compose file of a program, and unpacks the images of its services. */
export async function prepareServices({
	program,
	nodes,
}: Deployment<ComposeProgram>): Promise<readonly SimulatedService[]> {
	if (program.compose === undefined) throw new UsageError('Expected a Compose file: `--compose compose.yaml`');
	const project = await readProject(program.compose);
	const chosen = nodes.map((node) => [node, serviceOf(node, project)] as const);
	for (const [, service] of chosen)
		assertSimulated(
			service,
			chosen.map(([, one]) => one),
		);
	const engine = connectEngine();
	await assertAnswers(engine);
	const images = new Map<ComposeService, UnpackedImage>();
	const services: SimulatedService[] = [];
	for (const [node, service] of chosen) {
		const image = images.get(service) ?? (await unpackImage(engine, project, service));
		images.set(service, image);
		services.push(simulate(node, service, project, program, image));
	}
	return services;
}

function serviceOf(node: NodeId, { file, services }: ComposeProject): ComposeService {
	const service = services.find((one) => nodesOfService(one).includes(node));
	if (service !== undefined) return service;
	throw new UsageError(`Expected a service \`${node}\` in ${file}, got ${services.flatMap(nodesOfService).join(', ')}`);
}

/** @param all the service of each node */
function assertSimulated({ name, keys, volumes }: ComposeService, all: readonly ComposeService[]): void {
	if (keys.notSimulated.length > 0) throw notSimulated(`The service ${name} has \`${keys.notSimulated.join('`, `')}\``);
	for (const volume of Object.values(volumes)) {
		const users = volume === null ? [] : all.filter((one) => Object.values(one.volumes).includes(volume));
		if (users.length > 1)
			throw notSimulated(`The services ${users.map((one) => one.name).join(' and ')} share the volume ${volume}`);
	}
}
