import { createHmac, pbkdf2Sync, randomUUID } from 'node:crypto';
import { HttpError, reply } from '../core/api.mjs';
import { durableTables } from '../core/journal.mjs';
import { object, text } from '../core/openapi.mjs';
import { resource } from '../core/resource.mjs';

const hash = (password, salt) => pbkdf2Sync(password, salt, 100, 32, 'sha256').toString('hex');

/**
 * Adds durable users, each with private durable notes. `issue(user)` returns a token, and `verify(token, users)`
 * returns its user, or undefined.
 */
function privateNotes(api, { issue, verify }) {
	const { users, notes } = durableTables(api, ['users', 'notes']);
	const credentials = object({ username: text, password: { ...text, format: 'password' } }, ['username', 'password']);
	api.route('POST', '/auth/register', {
		body: credentials,
		returns: object({ username: text }),
		statuses: [201],
		errors: [409],
		handle({ body: { username, password } }) {
			if (users.get(username)) throw new HttpError(409, 'the username is taken');
			const salt = randomUUID();
			users.put({ id: username, salt, hash: hash(password, salt) });
			return reply(201, { username });
		},
	});
	api.route('POST', '/auth/login', {
		body: credentials,
		returns: object({ access_token: text, token_type: text }),
		errors: [401],
		handle({ body: { username, password } }) {
			const user = users.get(username);
			if (!user || user.hash !== hash(password, user.salt)) throw new HttpError(401, 'wrong credentials');
			return reply(200, { access_token: issue(user), token_type: 'bearer' });
		},
	});
	resource(api, '/notes', {
		readOnly: { owner: text },
		table: notes,
		common: { bearer: true, errors: [401] },
		scope({ headers }) {
			const user = verify(headers.authorization?.replace(/^Bearer /i, '') ?? '', users);
			if (!user) throw new HttpError(401, 'sign in again');
			return { owner: user.id };
		},
	});
}

export default [
	{
		name: 'sessions-in-memory',
		hasFiles: true,
		sentence: 'Users and their private notes are durable, but a restart ends all sessions: their tokens get 401.',
		setup(api) {
			const sessions = new Map();
			privateNotes(api, {
				issue(user) {
					const token = randomUUID();
					sessions.set(token, user);
					return token;
				},
				verify: (token) => sessions.get(token),
			});
		},
	},
	{
		name: 'expiring-tokens',
		hasFiles: true,
		sentence:
			'A signed token survives restarts, but gets 401 before the time of its login and from 30 seconds after it.',
		setup(api) {
			const sign = (user, time) => createHmac('sha256', user.hash).update(String(time)).digest('base64url');
			const tokenOf = (user, time) => `${Buffer.from(user.id).toString('base64url')}.${time}.${sign(user, time)}`;
			privateNotes(api, {
				issue: (user) => tokenOf(user, Date.now()),
				verify(token, users) {
					const [name, time] = token.split('.');
					const user = users.get(Buffer.from(name, 'base64url').toString());
					const age = Date.now() - Number(time);
					return user && token === tokenOf(user, time) && age >= 0 && age < 30_000 ? user : undefined;
				},
			});
		},
	},
];
