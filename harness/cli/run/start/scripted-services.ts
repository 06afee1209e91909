import { existsSync } from 'node:fs';
import { read, type ServiceStart } from './found-start.ts';

const pythonPort = '8000';
const nodePort = '3000';
const phpPort = '8000';
const pythonFiles = ['main.py', 'app.py', 'app/main.py', 'src/main.py'] as const;

/** Services in Python, Node.js, Ruby and PHP, and those with a `Procfile`. */
export function findScripted(): ServiceStart | undefined {
	return findPython() ?? findProcfile() ?? findNode() ?? findDjango() ?? findRuby() ?? findPhp();
}

function findPython(): ServiceStart | undefined {
	for (const file of pythonFiles) {
		const module = file.replace(/\.py$/, '').replaceAll('/', '.');
		const [, name, framework] =
			/^(\w+)\s*(?::[^=\n]+)?=\s*(?:\w+\.)?(FastAPI|Flask|APIFlask)\(/m.exec(read(file)) ?? [];
		const command = {
			FastAPI: `${inEnvironment('uvicorn')} ${module}:${name} --port ${pythonPort}`,
			Flask: `${inEnvironment('flask')} --app ${module}:${name} run --port ${pythonPort}`,
		}[framework?.replace('APIFlask', 'Flask') ?? ''];
		if (command !== undefined) return { file, command, port: pythonPort };
	}
	return undefined;
}

/** Resolves a program in the project's virtual environment, even if that is not activated. */
function inEnvironment(program: string): string {
	return ['.venv', 'venv'].map((folder) => `${folder}/bin/${program}`).find((path) => existsSync(path)) ?? program;
}

function findProcfile(): ServiceStart | undefined {
	const [, command] = /^web:\s*(.+)$/m.exec(read('Procfile')) ?? [];
	if (command === undefined) return undefined;
	const filled = command.replaceAll(/\$\{?PORT\}?/g, pythonPort);
	return { file: 'Procfile', command: `PORT=${pythonPort} ${filled}`, port: pythonPort };
}

interface PackageFile {
	readonly scripts?: { readonly start?: string };
	readonly main?: string;
	readonly dependencies?: object;
}

const nodeFrameworks = ['express', 'fastify', 'koa', 'hono', '@hapi/hapi'] as const;

function findNode(): ServiceStart | undefined {
	const text = read('package.json');
	const { scripts, main = '', dependencies = {} } = JSON.parse(text || '{}') as PackageFile;
	const isServer = existsSync(main) && nodeFrameworks.some((name) => name in dependencies);
	const script = scripts?.start ?? (isServer ? `node ${main}` : undefined);
	// npm puts the packages' binaries on the PATH. A file watcher is not needed.
	const start = script
		?.replace(/^nodemon /, 'node ')
		.replace(/^[\w-]+/, (name) => (existsSync(`node_modules/.bin/${name}`) ? `node_modules/.bin/${name}` : name));
	return start === undefined
		? undefined
		: { file: 'package.json', command: `PORT=${nodePort} ${start}`, port: nodePort };
}

/** Django's autoreloader is not needed. */
function findDjango(): ServiceStart | undefined {
	return read('manage.py') === ''
		? undefined
		: {
				file: 'manage.py',
				command: `${inEnvironment('python3')} manage.py runserver --noreload ${pythonPort}`,
				port: pythonPort,
			};
}

function findRuby(): ServiceStart | undefined {
	const port = '9292';
	return read('config.ru') === ''
		? undefined
		: { file: 'config.ru', command: `bundle exec rackup --port ${port}`, port };
}

function findPhp(): ServiceStart | undefined {
	const file = ['public/index.php', 'index.php'].find((name) => read(name) !== '');
	if (file === undefined) return undefined;
	const folder = file.startsWith('public') ? ' -t public' : '';
	return { file, command: `php -S 127.0.0.1:${phpPort}${folder}`, port: phpPort };
}
