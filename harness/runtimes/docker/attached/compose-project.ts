import { createHash } from 'node:crypto';
import { resolve } from 'node:path';
import type { ContainerInfo } from 'dockerode';
import type { NodeId } from '../../../model/index.ts';
import { RuntimeError } from '../../runtime-error.ts';
import { callCompose } from '../../shared/compose/compose-command.ts';
import { removeCopy, startCopy } from '../../shared/compose/own-copy.ts';
import type { Engine } from '../../shared/docker-engine/engine.ts';
import { removeLabelled } from '../removal.ts';
import type { FaultRecord, StartedProject } from './damage.ts';

/** Labels that Docker Compose gives its containers, networks and volumes. */
const labels = {
	project: 'com.docker.compose.project',
	files: 'com.docker.compose.project.config_files',
	folder: 'com.docker.compose.project.working_dir',
	service: 'com.docker.compose.service',
	number: 'com.docker.compose.container-number',
	dependencies: 'com.docker.compose.depends_on',
	oneOff: 'com.docker.compose.oneoff',
} as const;

const lastLines = 20;
const copyPrefix = 'faultline-copy-';

/** The name of a run's copy of a project. */
export function nameOfCopy(runId: string): string {
	return copyPrefix + createHash('sha256').update(runId).digest('hex').slice(0, 12);
}

/** Which project a run uses. */
export interface ProjectChoice {
	/** The Compose file. */
	readonly file: string;
	/** The name of a copy that belongs to the run; absent to use the project itself. */
	readonly copy?: string;
}

/**
 * The containers of a Compose file, by node, without jobs that have completed. If there are none, it records that and
 * then starts the project; `removeProject` undoes this.
 */
export async function openProject(
	engine: Engine,
	{ file, copy }: ProjectChoice,
	nodes: readonly NodeId[],
	record: FaultRecord,
): Promise<ReadonlyMap<NodeId, string>> {
	const path = resolve(file);
	let containers = await containersOf(engine, path, copy);
	if (containers.length === 0) {
		const { Volumes: volumes } = await engine.listVolumes();
		const keptVolumes = (volumes ?? []).map(({ Name }) => Name);
		record.setProject({ file: path, ...(copy !== undefined && { copy }), keptVolumes });
		if (copy === undefined) await callCompose(path, ['up', '--detach'], `start ${path}`);
		else await startCopy(path, copy, nodes);
		containers = await containersOf(engine, path, copy);
	}
	const advice = record.project === undefined ? `. Start it: \`docker compose -f ${file} up --detach\`` : '';
	const found = nodes.map((node) => [node, containerOf(node, containers, file)] as const);
	const others = found.filter(([, container]) => !isCompletedJob(container, containers));
	for (const [node, container] of others)
		if (container.State === 'exited') await reportExit(engine, node, container, advice);
	return new Map(others.map(([node, { Id }]) => [node, Id]));
}

/** Whether other services waited for this container to complete, as for a migration. */
function isCompletedJob({ State, Labels }: ContainerInfo, containers: readonly ContainerInfo[]): boolean {
	const dependency = `${Labels[labels.service]}:service_completed_successfully`;
	const waits = (other: ContainerInfo): boolean =>
		(other.Labels[labels.dependencies] ?? '').split(',').some((one) => one.startsWith(dependency));
	return State === 'exited' && containers.some(waits);
}

/** The images of a Compose file's services: those of its containers, or those that it would start. */
export async function imagesOfProject(engine: Engine, file: string): Promise<ReadonlyMap<string, string>> {
	const containers = await containersOf(engine, resolve(file));
	if (containers.length > 0) return new Map(containers.map(({ Image, ImageID }) => [Image, ImageID]));
	const names = (await callCompose(resolve(file), ['config', '--images'], `read ${file}`)).split('\n').filter(Boolean);
	const images = await engine.listImages();
	return new Map(
		names.flatMap((name) => {
			const tag = name.includes(':') ? name : `${name}:latest`;
			const image = images.find(({ RepoTags }) => RepoTags?.includes(tag));
			return image === undefined ? [] : [[name, image.Id] as const];
		}),
	);
}

/** Removes what `openProject` has started. Volumes that were there before stay. */
export async function removeProject(engine: Engine, { file, copy, keptVolumes }: StartedProject): Promise<void> {
	const containers = copy === undefined ? await containersOf(engine, file) : [];
	const names = new Set(copy === undefined ? containers.map(({ Labels }) => Labels[labels.project]) : [copy]);
	for (const name of names) {
		await removeLabelled(engine, { filters: { label: [`${labels.project}=${name}`] } }, keptVolumes);
	}
	if (copy !== undefined) await removeCopy(engine, copy);
}

/** @param name the name of a copy; absent for the project itself */
async function containersOf(engine: Engine, path: string, name?: string): Promise<readonly ContainerInfo[]> {
	const filter = name === undefined ? labels.project : `${labels.project}=${name}`;
	const all = await engine.listContainers({ all: true, filters: { label: [filter] } });
	return all.filter(({ Labels }) => {
		const files = (Labels[labels.files] ?? '').split(',');
		if (name !== undefined) return true;
		if (Labels[labels.project]?.startsWith(copyPrefix)) return false;
		return Labels[labels.oneOff] !== 'True' && files.some((one) => resolve(Labels[labels.folder] ?? '', one) === path);
	});
}

/** `api`, or `api-2` for its second container. */
function containerOf(node: NodeId, containers: readonly ContainerInfo[], file: string): ContainerInfo {
	const [, replicated, number] = /^(.*)-(\d+)$/.exec(node) ?? [];
	const ofService = (name: string | undefined): readonly ContainerInfo[] =>
		containers.filter(({ Labels }) => Labels[labels.service] === name);
	const found = ofService(node);
	const [container] =
		found.length > 0 ? found : ofService(replicated).filter(({ Labels }) => Labels[labels.number] === number);
	if (found.length > 1) {
		const names = found.map(({ Labels }) => `${node}-${Labels[labels.number]}`).sort();
		throw notThere(
			`one container of the service \`${node}\` in ${file}, got ${found.length}. Name ${names.join(', ')}`,
		);
	}
	if (container === undefined) {
		const services = [...new Set(containers.map(({ Labels }) => Labels[labels.service]))].sort();
		throw notThere(`a service \`${node}\` in ${file}, which has ${services.join(', ')}`);
	}
	// A container in a restart loop is handled later, while the run waits for it.
	if (['running', 'restarting', 'exited'].includes(container.State)) return container;
	throw notThere(
		`the service \`${node}\` to run, which is ${container.State}. Start it: \`docker compose -f ${file} up --detach\``,
	);
}

async function reportExit(
	engine: Engine,
	node: NodeId,
	{ Id: id, Status: status }: ContainerInfo,
	advice: string,
): Promise<never> {
	const container = engine.getContainer(id);
	const { Config: config } = await container.inspect();
	const output = await container.logs({ stdout: true, stderr: true, tail: lastLines });
	const lines = config.Tty ? output.toString() : withoutHeaders(output);
	throw notThere(`the service \`${node}\` to run, got \`${status}\`${advice}. Its log ends with:\n${lines.trimEnd()}`);
}

/** Each log frame begins with an 8-byte header, whose last four bytes are its length. */
function withoutHeaders(output: Buffer): string {
	let text = '';
	for (let at = 0; at + 8 <= output.length;) {
		const end = at + 8 + output.readUInt32BE(at + 4);
		text += output.toString('utf8', at + 8, end);
		at = end;
	}
	return text;
}

function notThere(what: string): RuntimeError {
	return new RuntimeError('node-not-ready', `Expected ${what}`);
}
