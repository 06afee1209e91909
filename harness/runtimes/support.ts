import type { FaultKind, Program } from '../model/index.ts';

/** Whether a runtime can run a program or inject a fault, with the reason if it cannot. */
export type Support =
	| { readonly supported: true }
	| {
			readonly supported: false;
			readonly reason: string;
			/** The fault could be injected, but the program cannot notice it. A nemesis that has other faults skips it. */
			readonly isUnnoticed?: true;
	  };

export const supported: Support = { supported: true };

/** @param reason a clause that continues "The runtime cannot …: ", without a period */
export function unsupported(reason: string): Support {
	return { supported: false, reason };
}

/** Whether only the simulation of a Linux program has faults of this kind. Every runtime can stop a server. */
export function needsSimulatedLinux(kind: FaultKind, program?: Pick<Program, 'kind'>): boolean {
	if (kind === 'stop') return program?.kind !== 'server' && program?.kind !== 'roles';
	return kind === 'new-address' || kind === 'syscall-error' || kind === 'syscall-slow';
}

/** The time that a program has between SIGTERM and SIGKILL, as in `docker stop`. */
export const stopGraceMs = 10_000;

/** The support for such faults everywhere else. */
export const onlyForSimulatedLinux: Support = unsupported('only Linux programs in the simulation have this fault');

export const onlyForSimulatedServers: Support = unsupported(
	'only servers and Compose services in the simulation have this fault',
);

/** The support for the faults of connections outside the simulation of servers. */
export const onlyForSimulatedTcp: Support = unsupported(
	'only the simulated TCP connections of servers and Compose services have this fault',
);

/** The reason why Compose services do not run as processes. */
export const serverNeedsContainer = 'its nodes run in containers';

/** The reason why no runtime makes a traitor of a server. */
export const serverIsNoTraitor = 'a server talks to its peers in a protocol of its own';
