import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { execa } from 'execa';
import { quoted, UsageError } from '../../../model/index.ts';
import { cacheFolder } from '../../../runtimes/simulation/wasi/build/go/cache.ts';
import { read, type ServiceStart } from './found-start.ts';

/** The default port of Go's web frameworks and of Spring Boot. */
const defaultPort = '8080';
/** Go libraries that serve an OpenAPI description. */
const describesApi = /openapi|swag|oapi|huma|fuego|goa\.design|ogen/i;

/** Finds a Go service (and compiles it) or an already compiled Java service. */
export async function findCompiled(): Promise<ServiceStart | undefined> {
	return (await findGo()) ?? findJava();
}

/** The server is one `main` package: in this folder, or the only one in `cmd`. */
async function findGo(): Promise<ServiceStart | undefined> {
	if (!isInGoModule(resolve('.'))) return undefined;
	const commands = existsSync('cmd') ? readdirSync('cmd').map((name) => `cmd/${name}`) : [];
	const [folder, ...others] = ['.', ...commands].filter((one) => mainFileIn(one) !== undefined);
	if (folder === undefined || (folder !== '.' && others.length > 0)) return undefined;
	const file = mainFileIn(folder)!;
	const program = join(cacheFolder(), 'servers', `${basename(resolve('.'))}-${basename(resolve(folder))}`);
	const { failed, stderr } = await execa('go', ['build', '-o', program, `./${folder}`], { reject: false });
	if (failed) throw new UsageError(`Expected \`go build ./${folder}\` to compile ${file}:\n${stderr}`);
	const [, port] = /":(\d{2,5})"/.exec(read(file)) ?? [];
	const seemsUndescribed = !describesApi.test(read(file) + read('go.mod'));
	return { file, command: quoted(program), port: port ?? defaultPort, folder, seemsUndescribed };
}

function isInGoModule(folder: string): boolean {
	return existsSync(join(folder, 'go.mod')) || (dirname(folder) !== folder && isInGoModule(dirname(folder)));
}

function mainFileIn(folder: string): string | undefined {
	if (!statSync(folder).isDirectory()) return undefined;
	return readdirSync(folder)
		.filter((name) => name.endsWith('.go') && !name.endsWith('_test.go'))
		.map((name) => join(folder, name))
		.find((file) => /^package main\b/m.test(read(file)) && /^func main\(/m.test(read(file)));
}

/** The largest jar is the one that bundles the dependencies. */
function findJava(): ServiceStart | undefined {
	const folder = ['target', 'build/libs'].find((name) => existsSync(name));
	if (folder === undefined || !['pom.xml', 'build.gradle', 'build.gradle.kts'].some((name) => existsSync(name)))
		return undefined;
	const [file] = readdirSync(folder)
		.filter((name) => /\.jar$/.test(name) && !/-(plain|sources|javadoc)\.jar$/.test(name))
		.map((name) => join(folder, name))
		.sort((a, b) => statSync(b).size - statSync(a).size);
	const settings = read('src/main/resources/application.properties') + read('src/main/resources/application.yml');
	const [, port] = /server(?:\.|:\s+)port\s*[=:]\s*(\d+)/.exec(settings) ?? [];
	const [, context = ''] = /context-path\s*[=:]\s*(\/[\w/-]*\w)/.exec(settings) ?? [];
	const [, path] = /^(?:springdoc\.| +)api-docs(?:\.|:\s+)path\s*[=:]\s*(\/\S+)/m.exec(settings) ?? [];
	const openapi = context === '' && path === undefined ? undefined : context + (path ?? '/v3/api-docs');
	if (file === undefined) return undefined;
	return { file, command: `java -jar ${quoted(file)}`, port: port ?? defaultPort, ...(openapi && { openapi }) };
}
