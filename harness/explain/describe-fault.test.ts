import { describe, expect, it } from 'vitest';
import { type Fault, faultKinds } from '../model/index.ts';
import { describeFault } from './describe-fault.ts';

const cluster = ['n1', 'n2', 'n3'];
const nodes = ['n1'];
const links = [
	{ from: 'n1', to: 'n2' },
	{ from: 'n2', to: 'n1' },
	{ from: 'n1', to: 'n3' },
	{ from: 'n3', to: 'n1' },
];
const event = { time: 0, id: 1, nemesis: 'chosen' };
const delay = { kind: 'constant', ms: 50 } as const;

const told: readonly (readonly [Fault, string, string])[] = [
	[{ kind: 'cut', links }, 'n1 is cut off', 'n1 is connected again'],
	[
		{ kind: 'loss', links, probability: 0.255 },
		'25.5% of the messages are lost between n1 and the others',
		'the network between n1 and the others recovers',
	],
	[
		{ kind: 'duplicate', links: links.slice(0, 1), probability: 0.5 },
		'50% of the messages arrive twice from n1 to n2',
		'the network from n1 to n2 recovers',
	],
	[
		{ kind: 'delay', links, delay },
		'messages take 50 ms longer between n1 and the others',
		'the network between n1 and the others recovers',
	],
	[
		{ kind: 'reorder', links, probability: 0.1, holdMs: 20 },
		'10% of the messages are held back for 20 ms between n1 and the others',
		'the network between n1 and the others recovers',
	],
	[
		{ kind: 'bandwidth', links, bytesPerSecond: 1000 },
		'only 1000 bytes per second pass between n1 and the others',
		'the network between n1 and the others recovers',
	],
	[{ kind: 'crash', nodes: ['n1', 'n2'] }, 'n1 and n2 crash', 'n1 and n2 restart'],
	[{ kind: 'crash', nodes, unsynced: 'lost' }, 'n1 crashes and loses its unsynced writes', 'n1 restarts'],
	[
		{ kind: 'crash-loop', nodes, downMs: 100, up: delay },
		'n1 crashes repeatedly, down for 100 ms each time',
		'n1 restarts and stays up',
	],
	[{ kind: 'pause', nodes }, 'n1 is paused', 'n1 resumes'],
	[
		{ kind: 'clock-step', nodes, offsetMs: -70 },
		'the clock of n1 jumps by -70 ms',
		'the clock of n1 jumps by 70 ms, to the correct time',
	],
	[
		{ kind: 'clock-skew', nodes: ['n1', 'n3'], offsetsMs: [5, -9] },
		'clocks jump: that of n1 by 5 ms, that of n3 by -9 ms',
		'the clock of n1 and n3 is correct again',
	],
	[
		{ kind: 'clock-drift', nodes, rate: 2 },
		'the clock of n1 runs at 2 times the correct speed',
		'the clock of n1 is correct again',
	],
	[
		{ kind: 'clock-strobe', nodes, offsetMs: 70, periodMs: 10 },
		'the clock of n1 jumps by 70 ms and back every 10 ms',
		'the clock of n1 is correct again',
	],
	[{ kind: 'disk-slow', nodes, delay }, 'each sync of n1 takes 50 ms longer', 'the disk of n1 recovers'],
	[{ kind: 'disk-full', nodes }, 'the disk of n1 is full', 'the disk of n1 recovers'],
	[{ kind: 'disk-write-error', nodes, probability: 1 }, '100% of the syncs of n1 fail', 'the disk of n1 recovers'],
	[{ kind: 'disk-read-error', nodes }, 'n1 restarts and cannot read the disk', 'the disk of n1 recovers'],
	[
		{ kind: 'disk-bit-flip', nodes, bits: 1 },
		'n1 restarts with 1 flipped bit on its disk',
		'the disk of n1 flips no more bits',
	],
	[{ kind: 'disk-truncate', nodes, records: 2 }, 'n1 restarts with truncated files', 'the lost data of n1 stays lost'],
	[{ kind: 'disk-wipe', nodes }, 'n1 restarts with an empty disk', 'the lost data of n1 stays lost'],
	[
		{ kind: 'disk-lost-sync', nodes },
		'syncs of n1 have no effect from now on',
		'the power of n1 fails, and its syncs work again',
	],
	[
		{ kind: 'traitor', nodes, conduct: 'lie', peers: ['n2'], share: 0.5 },
		'n1 lies in 50% of the messages to n2 and clients',
		'n1 is loyal again',
	],
	[{ kind: 'twins', nodes, peers: ['n2'] }, 'n1 gets a twin, and n2 and some clients talk to it', 'n1 loses its twin'],
	[{ kind: 'member-remove', nodes }, 'n1 leaves the cluster', 'n1 is added to the cluster again'],
	[
		{ kind: 'member-replace', nodes },
		'n1 leaves the cluster, and will return with an empty disk',
		'n1 has been replaced',
	],
	[
		{ kind: 'burst', factor: 5 },
		'clients send operations 5 times as fast',
		'clients send operations at the normal rate again',
	],
	[
		{ kind: 'client-slow', share: 0.5, delay },
		'50% of the clients receive replies 50 ms late',
		'clients receive replies without delay again',
	],
	[{ kind: 'stop', nodes: ['n1'] }, 'n1 is shut down', 'n1 restarts'],
	[
		{ kind: 'stop', nodes: ['n1'], build: 'new' },
		'n1 is shut down, to get the new build',
		'n1 restarts with the new build',
	],
	[
		{ kind: 'new-address', nodes: ['n1'] },
		'n1 is shut down, to get a new IP address',
		'n1 restarts with a new IP address',
	],
	[
		{ kind: 'crash', nodes: ['n1'], at: { phase: 'serving', call: 'truncate', target: 'state.json', occurrence: 2 } },
		'n1 is killed right after it truncates state.json',
		'n1 restarts',
	],
	[
		{
			kind: 'crash',
			nodes: ['n1'],
			unsynced: 'torn',
			outcome: 'names',
			at: { phase: 'first-start', call: 'sync', target: 'wal', occurrence: 1 },
		},
		'n1 loses power while it syncs wal in its first start, and all names survive, but no unsynced data',
		'n1 restarts',
	],
	[
		{ kind: 'syscall-slow', nodes: ['n1'], at: { phase: 'serving', call: 'sync', target: 'wal', occurrence: 1 } },
		'a thread of n1 blocks while it syncs wal',
		'the blocked syscall of n1 returns',
	],
	[
		{
			kind: 'syscall-error',
			nodes: ['n1'],
			error: 'EIO',
			at: { phase: 'recovery', call: 'read', target: 'wal', occurrence: 1 },
		},
		'n1 gets EIO when it reads wal in its recovery',
		'later syscalls of n1 work again',
	],
	[{ kind: 'action', name: 'vacuum', nodes: ['n1'] }, 'an operator starts `vacuum` on n1', '`vacuum` on n1 ends'],
	[
		{ kind: 'connection-reset', nodes, probability: 0.1 },
		'for the next request from or to n1, and 10% of the later ones, the connection is reset before the request arrives',
		'later requests from and to n1 pass again',
	],
	[
		{ kind: 'connection-lost-answer', nodes, probability: 0.1 },
		'for the next request from or to n1, and 10% of the later ones, the request arrives, but the connection is reset before the answer does',
		'later requests from and to n1 pass again',
	],
	[
		{ kind: 'connection-half-open', nodes, probability: 0.1 },
		'for the next request from or to n1, and 10% of the later ones, the request arrives, but no answer does, and the connection is left half-open',
		'later requests from and to n1 pass again',
	],
	[
		{ kind: 'connection-late-answer', nodes, probability: 0.1 },
		'for the next request from or to n1, and 10% of the later ones, the answer is held back',
		'the held answers arrive',
	],
	[
		{ kind: 'connection-split', nodes, probability: 0.1 },
		'for the next request from or to n1, and 10% of the later ones, the data arrives in several reads',
		'later requests from and to n1 pass again',
	],
	[
		{ kind: 'connection-http-error', nodes, probability: 0.1, status: 429 },
		'for the next request to an external node, and 10% of the later ones, the request is refused with status 429',
		'later requests from and to n1 pass again',
	],
	[
		{ kind: 'connection-late-request', nodes, probability: 0.1 },
		'for the next request from or to n1, and 10% of the later ones, the request is held back',
		'the held requests arrive',
	],
	[
		{ kind: 'connection-truncated-request', nodes, probability: 0.1 },
		'for the next request from or to n1, and 10% of the later ones, the connection ends within the request',
		'later requests from and to n1 pass again',
	],
	[
		{ kind: 'connection-truncated-answer', nodes, probability: 0.1 },
		'for the next request from or to n1, and 10% of the later ones, the connection ends within the answer',
		'later requests from and to n1 pass again',
	],
	[
		{ kind: 'connection-outage', nodes, probability: 1 },
		'the third party is unavailable',
		'later requests from and to n1 pass again',
	],
	[
		{ kind: 'dns-error', nodes, probability: 1 },
		'for n1, names do not resolve',
		'later requests from and to n1 pass again',
	],
	[
		{ kind: 'dns-slow', nodes, probability: 1 },
		'for n1, the answers of the name server are held back',
		'later requests from and to n1 pass again',
	],
	[{ kind: 'client-crash', share: 0.25 }, '25% of the clients crash during an operation', 'clients stop crashing'],
];

describe('the description of a fault', () => {
	it.each(told)('%j', (fault, injected, healed) => {
		expect(describeFault({ ...event, type: 'inject', fault }, cluster)).toBe(injected);
		expect(describeFault({ ...event, type: 'heal', fault }, cluster)).toBe(healed);
	});

	it('exists for every kind', () => {
		expect([...new Set(told.map(([{ kind }]) => kind))].sort()).toEqual([...faultKinds].sort());
	});
});
