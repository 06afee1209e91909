import { shareAcrossCopies } from '../support/copies.ts';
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
	/** A human-readable description: `Redis (redis:7)`. */
	readonly what: string;
	/** What is not tested, why, and what to change. */
	readonly notes: readonly string[];
	/** Absent if nothing is known about the service. Its name is that of the service. */
	readonly system?: System;
	/** A module that exports the system, for `--write`. */
	readonly source?: string;
	/**
	 * How to test the service as each known server, by server name. Used if the first bytes that it sends identify its
	 * protocol.
	 */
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
shareAcrossCopies(OtherProtocolError, 'OtherProtocolError');

/** The nodes of a service: `api`, or `api-1`, `api-2`, … for replicas. */
export function nodesOfService({ name, replicas }: Pick<ComposeService, 'name' | 'replicas'>): readonly string[] {
	return replicas === 1 ? [name] : Array.from({ length: replicas }, (_, index) => `${name}-${index + 1}`);
}

/** One service of a Compose project. */
export interface ComposeService {
	readonly name: string;
	/** The service's `image`, or the name that Compose gives to the image that it builds. */
	readonly image: string;
	/** The build context, if the image is built. */
	readonly buildFolder?: string;
	/** Overrides the image's entrypoint. */
	readonly entrypoint?: readonly string[];
	readonly command?: readonly string[];
	readonly environment: Readonly<Record<string, string>>;
	/** A user or `user:group`, by name or number. */
	readonly user?: string;
	readonly workingFolder?: string;
	/** The ports from `ports` and `expose`. */
	readonly ports: readonly number[];
	/** The services that start first, each with its `depends_on` condition. */
	readonly dependsOn: Readonly<Record<string, 'started' | 'healthy' | 'completed'>>;
	/** As in Docker: `['CMD', …]`, `['CMD-SHELL', line]` or `['NONE']`. Default: that of the image. */
	readonly healthcheck?: readonly string[];
	readonly replicas: number;
	/** The networks in which it resolves other services by name. */
	readonly networks: readonly string[];
	/** Additional hostnames from `extra_hosts` and `links`, each mapped to an address or a service. */
	readonly hosts: Readonly<Record<string, string>>;
	/** The Compose keys of the service that a test cannot honor. */
	readonly keys: {
		/** Keys that reach outside the project, so no isolated copy can have them. */
		readonly refused: readonly string[];
		/** Keys that need containers. */
		readonly notSimulated: readonly string[];
		/** Limits and restrictions, which the simulation does not apply. */
		readonly ignored: readonly string[];
	};
	/** Network aliases. */
	readonly aliases: readonly string[];
	/** Bind mounts: host paths, by their path in the container. */
	readonly binds: Readonly<Record<string, string>>;
	/** The mount points of its volumes, each with the volume's name, if any. */
	readonly volumes: Readonly<Record<string, string | null>>;
	/** The contents of secrets and configs, by their path in the container. */
	readonly texts: Readonly<Record<string, string>>;
	/**
	 * The service's Faultline labels: `labels: { faultline.openapi: api.yaml, faultline.hints: durable }`. `openapi` is
	 * also set if a description was discovered.
	 */
	readonly faultline: { readonly openapi?: string; readonly hints?: string; readonly server?: string };
}
