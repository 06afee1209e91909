import { type Family, partial, passed, refused, simulated } from './row.ts';

export const files: Family = {
	title: 'Files and directories',
	rows: [
		partial(
			'open openat creat',
			'The first write to a file of the host separates it from its other hard links, as in overlayfs.',
		),
		partial(
			'close close_range',
			'A thread that is blocked on the descriptor fails with `EBADF`. On Linux its syscall continues.',
		),
		simulated(
			'stat fstat lstat newfstatat statx',
			'Device numbers, inode numbers and timestamps are the same in every run. A folder whose entries no program has changed has 4096 bytes, one link, and the time of the first start. Reading does not update the atime, as with `noatime`.',
		),
		partial('statfs fstatfs', 'Every file system reports 256 GB, half of them free. During `disk-full`, none are.'),
		simulated('utime utimes futimesat utimensat'),
		simulated(
			'mkdir mkdirat rmdir unlink unlinkat link linkat symlink symlinkat',
			'Power failures do not affect files whose absolute path is longer than 3,840 bytes or not UTF-8.',
		),
		partial(
			'rename renameat',
			'Without root, renaming a directory that the machine inherited from the host fails with `EXDEV`, as in Docker.',
		),
		partial('renameat2', '`RENAME_EXCHANGE` fails with `EINVAL`, as on a file system without it.'),
		partial('mknod mknodat', 'Device files fail with `EPERM`.'),
		simulated(
			'getdents getdents64',
			'Inode numbers are the same in every run. A listing omits folders that Faultline has created for its output, such as `runs/`. Each result for a folder of the host is sorted by name, so `seekdir` to an entry within it may skip or repeat entries.',
		),
		simulated('readlink readlinkat', 'Inode numbers are the same in every run.'),
		passed('access faccessat faccessat2 getcwd chdir fchdir umask'),
		simulated('chmod fchmod fchmodat fchmodat2'),
		simulated('chown fchown lchown fchownat'),
		passed('getxattr lgetxattr fgetxattr listxattr llistxattr flistxattr'),
		simulated('setxattr lsetxattr fsetxattr removexattr lremovexattr fremovexattr'),
		simulated('flock'),
		passed('inotify_init inotify_init1 inotify_rm_watch'),
		simulated('inotify_add_watch'),
		refused(
			'openat2 name_to_handle_at fanotify_init fanotify_mark cachestat',
			'ENOSYS',
			'Not every kernel has them, so programs have a fallback.',
		),
	],
};
