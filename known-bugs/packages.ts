import { copyFileSync, mkdirSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { execa } from 'execa';

/** Runs a step of an installation in a folder. Its output goes to stderr, because stdout has the results. */
export async function runIn(folder: string, command: string, ...args: readonly string[]): Promise<void> {
	await execa(command, args, { cwd: folder, stdout: 2, stderr: 2, env: { GOBIN: join(folder, 'bin') } });
}

/** @param specs such as `postgresql=15.3` */
export function installFromConda(folder: string, ...specs: readonly string[]): Promise<void> {
	const options = ['--yes', '--quiet', '--override-channels', '--channel', 'conda-forge'];
	return runIn(folder, 'micromamba', 'create', ...options, '--prefix', join(folder, 'conda'), ...specs).then(() =>
		symlinkSync('conda/bin', join(folder, 'bin')),
	);
}

/** Unpacks packages without their dependencies, which the host must have. @param specs such as `beanstalkd=1.12-*` */
export async function installFromDebian(folder: string, ...specs: readonly string[]): Promise<void> {
	await runIn(folder, 'apt-get', 'download', ...specs);
	for (const file of readdirSync(folder).filter((name) => name.endsWith('.deb')))
		await runIn(folder, 'dpkg', '--extract', file, 'debian');
	symlinkSync('debian/usr/bin', join(folder, 'bin'));
}

/** Makes the folder a virtual environment, so `python` is its interpreter. @param specs such as `duckdb==1.5.2` */
export async function installFromPypi(folder: string, ...specs: readonly string[]): Promise<void> {
	// The project's `.python-version` does not apply in a folder outside it.
	await runIn('.', 'python3', '-m', 'venv', folder);
	await runIn(folder, 'bin/pip', 'install', '--quiet', ...specs);
}

/** @param specs main packages, such as `github.com/nats-io/nats-server/v2@v2.10.22` */
export async function installFromGo(folder: string, ...specs: readonly string[]): Promise<void> {
	for (const spec of specs) await runIn(folder, 'go', 'install', spec);
}

/** Builds a `main.go` against these modules, as `bin/NAME`. @param specs such as `go.etcd.io/etcd/server/v3@v3.5.0` */
export async function buildWithGo(
	folder: string,
	name: string,
	main: string,
	...specs: readonly string[]
): Promise<void> {
	const source = join(folder, 'source');
	mkdirSync(source);
	copyFileSync(main, join(source, basename(main)));
	await runIn(source, 'go', 'mod', 'init', name);
	await runIn(source, 'go', 'get', ...specs);
	await runIn(source, 'go', 'build', '-mod=mod', '-o', join(folder, 'bin', name), '.');
}

/** Builds a `main.rs` against these crates, as `bin/NAME`. @param specs such as `redb@=4.1.0` */
export async function buildWithCargo(
	folder: string,
	name: string,
	main: string,
	...specs: readonly string[]
): Promise<void> {
	const source = join(folder, 'source');
	await runIn(folder, 'cargo', 'new', '--quiet', '--vcs', 'none', '--name', name, source);
	copyFileSync(main, join(source, 'src/main.rs'));
	await runIn(source, 'cargo', 'add', '--quiet', ...specs);
	await runIn(source, 'cargo', 'install', '--quiet', '--path', '.', '--root', folder);
}

/** Copies artifacts and their dependencies into `lib/`. @param specs such as `org.apache.zookeeper:zookeeper:3.9.2` */
export async function installFromMaven(folder: string, ...specs: readonly string[]): Promise<void> {
	const coordinatesOf = (spec: string): string => {
		const [group, artifact, version] = spec.split(':');
		return `<groupId>${group}</groupId><artifactId>${artifact}</artifactId><version>${version}</version>`;
	};
	const dependencies = specs.map((spec) => `<dependency>${coordinatesOf(spec)}</dependency>`).join('');
	const project = `<modelVersion>4.0.0</modelVersion>${coordinatesOf('local:release:0')}<dependencies>${dependencies}</dependencies>`;
	writeFileSync(join(folder, 'pom.xml'), `<project>${project}</project>`);
	await runIn(folder, 'mvn', '--quiet', '--batch-mode', 'dependency:copy-dependencies', '-DoutputDirectory=lib');
}

/** Writes `bin/NAME`, a shell script that replaces itself with this command. */
export function writeScript(folder: string, name: string, command: string): void {
	mkdirSync(join(folder, 'bin'), { recursive: true });
	writeFileSync(join(folder, 'bin', name), `#!/bin/sh\nexec ${command} "$@"\n`, { mode: 0o755 });
}
