/** Below the root of the volume, which contains `lost+found`. */
const dataFolder = '/var/lib/mysql/server';
/** The owner of the data in the official image. As root, rsync could not read what it transfers to another node. */
const userId = 999;
export const port = 3_306;
/** This file exists once the server's initial data has been synced to disk. */
export const syncedFile = '/tmp/synced';

/** A node of a Galera cluster. */
export interface Member {
	/** The host of the node before it. Undefined for the node that bootstraps the cluster. */
	readonly joinsAfter: string | undefined;
}

/**
 * Starts a server with these options.
 *
 * @param member undefined for a single server
 */
export function startScript(options: Readonly<Record<string, string | number>>, member: Member | undefined): string {
	const settings = { datadir: dataFolder, ...common, ...options };
	const lines = Object.entries(settings).map(([name, value]) => `'${name} = ${value}'`);
	return `
${prepare}
printf '%s\\n' '[mysqld]' ${lines.join(' ')} >/tmp/my.cnf
cd ${dataFolder}
${member === undefined ? startSingle : startMember(member)}`;
}

const common = {
	socket: '/tmp/mysqld.sock',
	pid_file: '/tmp/mysqld.pid',
	// Clients need no account.
	skip_grant_tables: 'ON',
	skip_name_resolve: 'ON',
	performance_schema: 'OFF',
	// Do not log every aborted client connection.
	log_warnings: 1,
	innodb_buffer_pool_size: '64M',
	innodb_log_file_size: '8M',
} as const;

/**
 * Switches to the user that owns the data. Galera's scripts call awk, whose symlink is missing because package install scripts
 * did not run.
 */
const prepare = `
if [ "$(id -u)" = 0 ]; then
	command -v awk >/dev/null || ln -s gawk /usr/bin/awk
	mkdir -p ${dataFolder}
	chown ${userId}:${userId} /var/lib/mysql ${dataFolder}
	exec setpriv --reuid=${userId} --regid=${userId} --clear-groups bash -c "$BASH_EXECUTION_STRING"
fi
start() {
	sync_when_up &
	exec mariadbd --defaults-file=/tmp/my.cnf \${BUFFER_POOL_SIZE:+--innodb-buffer-pool-size=$BUFFER_POOL_SIZE} "$@"
}
# A power failure must not lose what another node has sent: rsync leaves it to the kernel, which writes it up to 30 s later.
sync_when_up() {
	until (exec 3<>/dev/tcp/127.0.0.1/${port}) 2>/dev/null; do sleep 0.1; done
	sync -f .
	echo yes >${syncedFile}
}
install() {
	mariadb-install-db --no-defaults --datadir=. --innodb-log-file-size=8M --innodb-flush-log-at-trx-commit=0 || exit
	# A power failure must not lose it: the installation syncs only a part.
	sync -f .
}`;

/** Initializes a server's data directory. */
export const setupScript: string = `
${prepare}
cd ${dataFolder}
install`;

const startSingle = `
[ -d mysql ] || install
start`;

/**
 * The first start bootstraps or joins the cluster. Later starts resume from the node's last transaction.
 * The nodes join one at a time, because a cluster can lose its primary component when two join at once.
 */
function startMember({ joinsAfter }: Member): string {
	const first =
		joinsAfter === undefined
			? '[ -d mysql ] || install; start --wsrep-new-cluster'
			: `until (exec 3<>/dev/tcp/${joinsAfter}/${port}) 2>/dev/null; do sleep 0.2; done; start`;
	return `
if ! [ -e grastate.dat ]; then ${first}; fi
recovery=$(mariadbd --defaults-file=/tmp/my.cnf --wsrep-recover 2>&1)
position=$(sed -n 's/.*Recovered position: *//p' <<<"$recovery" | tail -n 1)
# Without a position, the node takes everything from another one. The log says why.
[ -n "$position" ] || echo "$recovery"
start \${position:+--wsrep-start-position="$position"}`;
}
