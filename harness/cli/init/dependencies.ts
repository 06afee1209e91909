import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { managerIn, manifestIn } from './repository.ts';

/**
 * The commands with which CI installs the dependencies of the service in a folder, and builds it.
 *
 * @param project the folder in which `init` runs
 */
export function dependencySteps(folder: string, project: string): readonly string[] {
	return [
		...nodeSteps(folder, project),
		...pythonSteps(folder),
		...firstOf(folder, [['Cargo.toml', 'cargo build --release']]),
		...firstOf(folder, [['go.mod', 'go mod download']]),
		...jvmSteps(folder),
		...firstOf(folder, [['Gemfile', 'bundle install']]),
		...firstOf(folder, [['composer.json', 'composer install']]),
	];
}

/** Every tool installs into the virtual environment that the service's command names. It is also put on the `PATH`. */
function pythonSteps(folder: string): readonly string[] {
	const environment = ['.venv', 'venv'].find((name) => existsSync(join(folder, name))) ?? '.venv';
	const poetry = 'pipx run poetry install --no-root';
	// `pip install .` would fail for an application that is not a package.
	const pyproject = 'pipx run uv pip install -r pyproject.toml';
	const install = firstOf(folder, [
		['uv.lock', 'pipx run uv sync --frozen --active'],
		['poetry.lock', poetry],
		['pdm.lock', 'pipx run pdm install'],
		['Pipfile', 'pipx run pipenv install'],
		['requirements.txt', 'pip install -r requirements.txt'],
		['pyproject.toml', textOf(join(folder, 'pyproject.toml')).includes('[tool.poetry') ? poetry : pyproject],
		['setup.py', 'pip install .'],
	]);
	return install.flatMap((command) => [
		`python3 -m venv ${environment} && . ${environment}/bin/activate && ${command}`,
		`echo "$PWD/${environment}/bin" >> "$GITHUB_PATH"`,
	]);
}

/** The workflow installs the packages of the project anyway. A service in a subfolder may have a lockfile of its own. */
function nodeSteps(folder: string, project: string): readonly string[] {
	const own = resolve(folder) === resolve(project) ? undefined : managerIn(folder);
	const hasBuild = manifestIn(folder).scripts?.build !== undefined;
	return [...(own === undefined ? [] : [own.install]), ...(hasBuild ? ['npm run build'] : [])];
}

function jvmSteps(folder: string): readonly string[] {
	const maven = existsSync(join(folder, 'mvnw')) ? './mvnw' : 'mvn';
	const gradle = existsSync(join(folder, 'gradlew')) ? './gradlew' : 'gradle';
	return firstOf(folder, [
		['pom.xml', `${maven} --batch-mode --quiet -DskipTests package`],
		['build.gradle', `${gradle} bootJar`],
		['build.gradle.kts', `${gradle} bootJar`],
	]);
}

/** The command of the first file that exists. */
function firstOf(folder: string, commands: readonly (readonly [file: string, command: string])[]): readonly string[] {
	const found = commands.find(([file]) => existsSync(join(folder, file)));
	return found === undefined ? [] : [found[1]];
}

function textOf(file: string): string {
	return existsSync(file) ? readFileSync(file, 'utf8') : '';
}
