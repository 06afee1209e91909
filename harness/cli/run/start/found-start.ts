import { existsSync, readFileSync } from 'node:fs';
import { commandWithoutSecrets, served } from '../../../model/index.ts';

/** How a service in the current folder starts, and where its API is described. */
export interface FoundStart {
	/** The file that the command was derived from. */
	readonly file: string;
	/** As on the command line, with the port. */
	readonly command: string;
	readonly port: string;
	/** A file or a URL path on the service; `served` means one of the common paths. */
	readonly openapi: string;
	/** The folder of a `main` package that was compiled to `command`. */
	readonly folder?: string;
	/** Nothing in its source suggests that it serves an OpenAPI description. */
	readonly seemsUndescribed?: boolean;
}

export function describeStart({ file, command, openapi }: FoundStart): string {
	return `${file}: ${commandWithoutSecrets(command)}, ${openapi === served ? 'which must serve an OpenAPI description' : `described by ${openapi}`}`;
}

/** A service without its OpenAPI description. */
export type ServiceStart = Omit<FoundStart, 'openapi'> & { readonly openapi?: string };

/** The text of a file in the current folder; empty if there is none. */
export function read(file: string): string {
	return existsSync(file) ? readFileSync(file, 'utf8') : '';
}
