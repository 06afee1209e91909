import { expect, it } from 'vitest';
import { nameOfServer, parseServerCommand, portIn } from './server-command.ts';

it('reads the command, its variables, the port and the client of a server', () => {
	const name = nameOfServer('LEVEL="de bug" java -jar "my orders.jar" --port 1', '8080', {
		client: 'python3 client.py',
	});
	expect(parseServerCommand(name)).toEqual({
		name,
		command: ['java', '-jar', 'my orders.jar', '--port', '1'],
		env: { LEVEL: 'de bug' },
		port: 8080,
		requests: { client: 'python3 client.py' },
	});
});

it.each([
	['uvicorn app:app --port 8000', '8000', 'uvicorn app:app --port 8000 --openapi served --hints durable'],
	['PORT=3000 node server.js', '3000', 'PORT=3000 node server.js --openapi served --hints durable'],
	['./shop', '80', './shop --openapi served --hints durable --port 80'],
	['./shop --port 80', '81', './shop --port 80 --openapi served --hints durable --port 81'],
])('reads the description of `%s` at port %s, and hints', (command, port, name) => {
	expect(nameOfServer(command, port, { openapi: 'served', hints: 'durable' })).toBe(name);
	const words = command.split(' ').filter((word) => !word.startsWith('PORT='));
	const requests = { openapi: 'served', hints: 'durable' };
	expect(parseServerCommand(name)).toMatchObject({ command: words, port: Number(port), requests });
});

it.each([
	['uvicorn app:app --port 8000', '8000'],
	['PORT=3000 node server.js', '3000'],
	['java -jar shop.jar --server.port=8081', '8081'],
	['gunicorn -b 0.0.0.0:5000 app:app', '5000'],
	['flask run -p 5001', '5001'],
	['node server.js', undefined],
])('finds the port in `%s`', (command, port) => expect(portIn(command)).toBe(port));

it('leaves other command lines alone', () => {
	expect(parseServerCommand('./node --port 8080')).toBeUndefined();
	expect(parseServerCommand('raft')).toBeUndefined();
});

it('refuses what is no port, or no command', () => {
	expect(() => parseServerCommand('./server --port http --client c.ts')).toThrow('1 to 65535, got `http`');
	expect(() => parseServerCommand('A=1 --port 80 --client c.ts')).toThrow('Expected a command before `--port`');
	expect(() => parseServerCommand('./server --openapi a.json')).toThrow('1 to 65535, got `undefined`');
});
