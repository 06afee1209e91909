import { type Family, partial, passed, refused, simulated } from './row.ts';

const cpuTime = 'CPU time counts syscalls and clock reads, but not computation.';

export const time: Family = {
	title: 'Clocks and timers',
	rows: [
		partial(
			'clock_gettime',
			`${cpuTime} A thread that reads a clock thousands of times without a syscall sleeps in between.`,
		),
		simulated('gettimeofday time'),
		passed('clock_getres'),
		simulated('nanosleep clock_nanosleep', 'A `nanosleep` of less than 1 ms may take up to 20 ms, as on a busy host.'),
		simulated('alarm getitimer'),
		partial('setitimer timer_create', cpuTime),
		simulated('timer_settime timer_gettime timer_delete'),
		partial('timer_getoverrun', '`si_overrun` lacks the expirations after the signal was queued.'),
		simulated('timerfd_create timerfd_settime timerfd_gettime'),
		partial('times getrusage', `${cpuTime} All of it is user time, and the other counters are 0.`),
		refused('clock_settime settimeofday adjtimex clock_adjtime', 'EPERM', 'Only faults change the clock of a machine.'),
	],
};
