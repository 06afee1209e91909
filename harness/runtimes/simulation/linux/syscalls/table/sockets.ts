import { settableOptions } from '../../descriptors/socket-option-table.ts';
import { type Family, partial, passed, simulated } from './row.ts';

const ignoredOptions = Object.entries(settableOptions)
	.filter(([, { ignoredBy }]) => ignoredBy === 'all')
	.map(([name]) => `\`${name}\``)
	.join(', ');

export const sockets: Family = {
	title: 'Sockets',
	rows: [
		partial(
			'socket',
			'It opens TCP, UDP, Unix and `NETLINK_ROUTE` sockets. Raw sockets fail with `EPERM`, and MPTCP and SCTP with `EPROTONOSUPPORT`. The only IPv6 address is `::1`.',
		),
		simulated(
			'bind listen accept accept4 connect shutdown getsockname getpeername',
			'A killed server finds all ports free after its restart, as in a new container. Within one run of a program, TIME-WAIT lasts 60 s.',
		),
		passed('socketpair'),
		partial(
			'sendto sendmsg',
			'TCP refuses `MSG_OOB` and `MSG_FASTOPEN` with `EOPNOTSUPP`. It sends at once, as with `TCP_NODELAY`, and has no congestion control. UDP ignores `MSG_MORE`, and drops broadcast and multicast datagrams.',
		),
		simulated('recvfrom recvmsg'),
		partial('sendmmsg recvmmsg', 'They wait only for the first message. On a Unix socket they end the run.'),
		partial(
			'setsockopt getsockopt',
			`TCP and UDP sockets ignore ${ignoredOptions}. Options that they do not know fail with \`ENOPROTOOPT\`. Buffers have 256 KiB unless the program sets their size, and do not grow. The counters of \`TCP_INFO\` are 0.`,
		),
	],
};
