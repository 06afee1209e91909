import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { dependencySteps } from './dependencies.ts';

function stepsFor(files: Record<string, string>): readonly string[] {
	const folder = mkdtempSync(join(tmpdir(), 'faultline-dependencies-'));
	onTestFinished(() => rmSync(folder, { recursive: true }));
	for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
	return dependencySteps(folder, '.');
}

it.each([
	[{ 'pyproject.toml': '[project]' }, 'uv pip install -r pyproject.toml'],
	[{ 'pyproject.toml': '[tool.poetry.dependencies]' }, 'poetry install'],
	[{ 'pyproject.toml': '', 'uv.lock': '' }, 'uv sync --frozen'],
	[{ 'pyproject.toml': '[tool.ruff]', 'requirements.txt': '' }, 'pip install -r requirements.txt'],
	[{ Pipfile: '' }, 'pipenv install'],
])('installs the Python packages of %o once, and puts them on the path', (files, command) => {
	expect(stepsFor(files)).toEqual([expect.stringContaining(command), expect.stringContaining('GITHUB_PATH')]);
});

it('uses the virtual environment that the project has', () => {
	expect(stepsFor({ 'requirements.txt': '', venv: '' })[0]).toContain('python3 -m venv venv ');
});

it('installs and builds a service that has its own lockfile', () => {
	const steps = stepsFor({ 'package.json': '{ "scripts": { "build": "tsc" } }', 'pnpm-lock.yaml': '' });
	expect(steps).toEqual([expect.stringContaining('pnpm install --frozen-lockfile'), 'npm run build']);
});

it("prefers a project's wrapper of its build tool", () => {
	expect(stepsFor({ 'build.gradle': '' })).toEqual(['gradle bootJar']);
	expect(stepsFor({ 'build.gradle': '', gradlew: '' })).toEqual(['./gradlew bootJar']);
});
