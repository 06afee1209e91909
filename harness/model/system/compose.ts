import { UsageError } from '../support/errors.ts';
import type { System } from './system.ts';

/** A Docker Compose project, as `docker compose config` resolves it. */
export interface ComposeProject {
	/** The absolute path of its file. */
	readonly file: string;
	readonly services: readonly ComposeService[];
}

/** What a service of a Compose project is, and how it is tested. */
export interface ComposePart {
	readonly service: string;
	/** For people: `Redis (redis:7)`. */
	readonly what: string;
	/** What is not tested, why, and what to change. */
	readonly notes: readonly string[];
	/** Absent if nothing is known about the service. Its name is that of the service. */
	readonly system?: System;
	/** A module that exports the system, for `--write`. */
	readonly source?: string;
	/** The part as each known server, by the server's name. The first bytes of its protocol may show that it is one. */
	readonly alternatives?: Readonly<Record<string, ComposePart>>;
}

/** A service does not speak HTTP, but the protocol of a known server. */
export class OtherProtocolError extends UsageError {
	/** A key of `ComposePart.alternatives`. */
	readonly server: string;
	constructor(server: string) {
		super(`Expected HTTP, got the protocol of ${server}. Add the label \`faultline.server: ${server}\` to the service`);
		this.server = server;
	}
}

/** The nodes of a service: `api`, or `api-1`, `api-2`, … for replicas. */
export function nodesOfService({ name, replicas }: Pick<ComposeService, 'name' | 'replicas'>): readonly string[] {
	return replicas === 1 ? [name] : Array.from({ length: replicas }, (_, index) => `${name}-${index + 1}`);
}

/** One service of a Compose project. */
export interface ComposeService {
	readonly name: string;
	/** The image that it names, or the one that Compose gives to what it builds. */
	readonly image: string;
	/** The folder that the image is built from, if it is. */
	readonly buildFolder?: string;
	/** The words that replace those of the image. */
	readonly entrypoint?: readonly string[];
	readonly command?: readonly string[];
	readonly environment: Readonly<Record<string, string>>;
	/** A user or `user:group`, by name or number. */
	readonly user?: string;
	readonly workingFolder?: string;
	/** Where it listens, as `ports` and `expose` say. */
	readonly ports: readonly number[];
	/** The services that start before it, and what it waits for. */
	readonly dependsOn: Readonly<Record<string, 'started' | 'healthy' | 'completed'>>;
	/** As in Docker: `['CMD', …]`, `['CMD-SHELL', line]` or `['NONE']`. Default: that of the image. */
	readonly healthcheck?: readonly string[];
	readonly replicas: number;
	/** It finds the services in these networks by name. */
	readonly networks: readonly string[];
	/** Further names that it knows, each with an address or a service: `extra_hosts` and `links`. */
	readonly hosts: Readonly<Record<string, string>>;
	/** Its keys that a test cannot honour. */
	readonly keys: {
		/** No copy of the project can have them, because they reach beyond it. */
		readonly refused: readonly string[];
		/** They need containers. */
		readonly notSimulated: readonly string[];
		/** Limits and restrictions, which the simulation does not apply. */
		readonly ignored: readonly string[];
	};
	/** Further names for it in the network. */
	readonly aliases: readonly string[];
	/** Folders and files of this computer, by their path in the service. */
	readonly binds: Readonly<Record<string, string>>;
	/** The folders of its volumes, each with the name of the volume, if it has one. */
	readonly volumes: Readonly<Record<string, string | null>>;
	/** Texts by their path in the service: secrets and configs. */
	readonly texts: Readonly<Record<string, string>>;
	/** What the file says to Faultline: `labels: { faultline.openapi: api.yaml, faultline.hints: durable }`. `openapi` is also a description that was found. */
	readonly faultline: { readonly openapi?: string; readonly hints?: string; readonly server?: string };
}
