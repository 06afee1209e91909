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
	/** The services that start before it. */
	readonly dependsOn: readonly string[];
	/** Further names for it in the network. */
	readonly aliases: readonly string[];
	/** Folders and files of this computer, by their path in the service. */
	readonly binds: Readonly<Record<string, string>>;
	/** The folders of its volumes, each with the name of the volume, if it has one. */
	readonly volumes: Readonly<Record<string, string | null>>;
	/** Texts by their path in the service: secrets and configs. */
	readonly texts: Readonly<Record<string, string>>;
	/** What the file says to Faultline: `labels: { faultline.openapi: api.yaml, faultline.hints: durable }`. `openapi` is also a description that was found. */
	readonly faultline: { readonly openapi?: string; readonly hints?: string };
}
