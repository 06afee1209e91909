// Handles frequent syscalls inside the tracee, without a ptrace stop, and logs them for the tracer. The tracer's side is in
// simulation/linux/fast-path. Only one thread of a machine runs at a time, so the shared state needs no locks.
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <linux/futex.h>
#include <linux/sockios.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/times.h>
#include <sys/uio.h>
#include "stub.h"

#define CLOCK ((struct clockPage *)(SHARED_ADDRESS + OFFSET_CLOCK))
#define NOW (CLOCK->now)
#define STATE ((struct state *)(SHARED_ADDRESS + OFFSET_STATE))
#define KNOWN ((struct knownFiles *)(SHARED_ADDRESS + OFFSET_KNOWN_FILES))
#define LOG ((u8 *)(SHARED_ADDRESS + OFFSET_LOG))
#define RECEIVED ((u8 *)(SHARED_ADDRESS + OFFSET_RECEIVED))
// Like `pointer->field`, but the compiler must assume that it aliases any other value of the field's type.
#define FIELD(pointer, field) (*(typeof((pointer)->field) *)((u8 *)(pointer) + offsetof(typeof(*(pointer)), field)))

enum {
	UNHANDLED = -100000, // No syscall has this result. The tracee then makes the real syscall, which stops it.
	LOG_LIMIT = OFFSET_RECEIVED - OFFSET_LOG - WRITE_MAX - 1024, // Leaves room for the largest record.
	LOGGED_PATH_MAX = 512,
	IOVECS_MAX = 64,
};

// The entry points. They switch to a stack of their own, because the program's stack may be full.
ASSEMBLY(fastPath,
	// Replaces `syscall`. rcx has the return address. The two bytes before that address are a real `syscall`.
	"syscallEntry:\n"
	"	cmp %[lastNumber], %%rax\n"
	"	ja 2f\n"
	"	movabs %[state], %%r11\n"
	"	mov %%rsp, %c[stack](%%r11)\n"
	"	mov %%rcx, %c[back](%%r11)\n"
	"	mov %%rax, %c[number](%%r11)\n"
	"	lea %c[stackTop](%%r11), %%rsp\n"
	"	push %%rdi; push %%rsi; push %%rdx; push %%r10; push %%r8; push %%r9\n"
	"	push %%rbx; push %%rbp; push %%r12; push %%r13; push %%r14; push %%r15\n"
	"	mov %c[logged](%%r11), %%ecx\n"
	"	mov %%ecx, %c[loggedBefore](%%r11)\n"
	"	mov %%r10, %%rcx\n"
	"	mov %%rax, %%r9\n"
	"	call handle\n"
	"5:	pop %%r15; pop %%r14; pop %%r13; pop %%r12; pop %%rbp; pop %%rbx\n"
	"	pop %%r9; pop %%r8; pop %%r10; pop %%rdx; pop %%rsi; pop %%rdi\n"
	"	movabs %[state], %%r11\n"
	"	mov %c[stack](%%r11), %%rsp\n"
	"	mov %c[back](%%r11), %%rcx\n"
	"	cmp %[unhandled], %%rax\n"
	"	je 1f\n"
	"	jmp *%%rcx\n"
	"1:	mov %c[number](%%r11), %%rax\n"
	"2:	sub $2, %%rcx\n"
	"	jmp *%%rcx\n"
	// The tracer jumps here if `handle` has used a bad pointer of the program. The real syscall then fails with EFAULT.
	".org %c[faultEntry]\n"
	"	movabs %[state], %%r11\n"
	"	lea %c[stackTop] - 12 * 8(%%r11), %%rsp\n"
	"	mov %c[loggedBefore](%%r11), %%eax\n"
	"	mov %%eax, %c[logged](%%r11)\n"
	"	mov %[unhandled], %%rax\n"
	"	jmp 5b\n"
	// Replaces `rdtsc` and preserves the flags. rax has the return address. The two bytes before it are a real `rdtsc`, which traps.
	".org %c[rdtscEntry]\n"
	"rdtscEntry:\n"
	"	movabs %[state], %%rdx\n"
	"	mov %%rsp, %c[stack](%%rdx)\n"
	"	mov %%rax, %c[back](%%rdx)\n"
	"	lea %c[stackTop](%%rdx), %%rsp\n"
	"	pushf\n"
	"	mov %c[used](%%rdx), %%eax\n"
	"	cmp %c[budget](%%rdx), %%eax\n"
	"	jb 3f\n"
	"	subq $2, %c[back](%%rdx)\n"
	"	jmp 4f\n"
	"3:	incl %c[used](%%rdx)\n"
	"	incl %c[clockReads](%%rdx)\n"
	"	addq %[readNanos], %c[now](%%rdx)\n"
	"4:	popf\n"
	"	mov %c[stack](%%rdx), %%rsp\n"
	"	mov %c[now](%%rdx), %%eax\n"
	"	mov %c[now] + 4(%%rdx), %%edx\n"
	"	jmp *(syscallEntry + %c[codeToState] + %c[back])(%%rip)\n",
	[state] "i"(SHARED_ADDRESS + OFFSET_STATE),
	[stack] "i"(offsetof(struct state, savedStack)),
	[back] "i"(offsetof(struct state, returnAddress)),
	[number] "i"(offsetof(struct state, savedNumber)),
	[logged] "i"(offsetof(struct state, logged)),
	[loggedBefore] "i"(offsetof(struct state, loggedBefore)),
	[faultEntry] "i"(OFFSET_FAULT_ENTRY - OFFSET_FAST_PATH),
	[used] "i"(offsetof(struct state, used)),
	[clockReads] "i"(offsetof(struct state, clockReads)),
	[budget] "i"(offsetof(struct state, budget)),
	[now] "i"(OFFSET_CLOCK + (int)offsetof(struct clockPage, now) - OFFSET_STATE),
	[stackTop] "i"(OFFSET_STACK_TOP - OFFSET_STATE),
	[codeToState] "i"(OFFSET_STATE - OFFSET_FAST_PATH),
	[rdtscEntry] "i"(OFFSET_RDTSC_ENTRY - OFFSET_FAST_PATH),
	[lastNumber] "i"(SYS_epoll_pwait),
	[unhandled] "i"(UNHANDLED),
	[readNanos] "i"(CLOCK_READ_NANOS))

INLINE void copy(u8 *to, const u8 *from, u64 size) {
	__asm__ volatile("rep movsb" : "+D"(to), "+S"(from), "+c"(size) : : "memory");
}

// Makes a real syscall. The seccomp filter lets it pass only if its number is in `fastPathSyscalls`.
INLINE i64 kernel(i64 number, i64 a, i64 b, i64 c, i64 d) {
	register i64 fourth __asm__("r10") = d;
	__asm__ volatile("syscall" : "+a"(number) : "D"(a), "S"(b), "d"(c), "r"(fourth) : "rcx", "r11", "memory");
	return number;
}

// Appends a record to the log. The caller fills in the payload.
INLINE struct record *append(u32 kind, u32 fd, u32 size) {
	struct record *record = (struct record *)(LOG + STATE->logged);
	FIELD(record, kind) = kind;
	FIELD(record, fd) = fd;
	FIELD(record, size) = size;
	int hasPayload = kind == RECORD_SENT || kind == RECORD_PASSED || kind >= RECORD_FILE_WRITTEN;
	STATE->logged += (u32)sizeof(struct record) + ((size + 3) & ~3u) * hasPayload;
	return record;
}

// `read` or `write` on a pipe or an unseen descriptor, if it can neither block nor raise a signal.
INLINE i64 transferIfReady(i64 number, i64 fd, i64 buffer, i64 size, short event) {
	struct pollfd request = { fd, event, 0 };
	if ((number == SYS_write && size > PIPE_BUF) || kernel(SYS_poll, (i64)&request, 1, 0, 0) != 1 || request.revents != event) return UNHANDLED;
	STATE->generation++;
	return kernel(number, fd, buffer, size, 0);
}

// FUTEX_WAKE_PRIVATE
INLINE i64 wakeFutex(u64 address, i32 count) {
	i64 woken = 0;
	if (STATE->waiterCount < 0 || count < 1 || address % 4 != 0) return UNHANDLED;
	for (i32 i = 0; i < STATE->waiterCount && woken < count; i++) {
		if (STATE->waiters[i] != address) continue;
		STATE->waiters[i] = 0;
		append(RECORD_FUTEX_WOKEN, address, address >> 32);
		woken++;
	}
	return woken;
}

// A write to the other end of a loopback pair. The reader finds the bytes in the log.
INLINE i64 passToReader(i64 fd, i32 readerFd, const u8 *bytes, u64 size) {
	struct descriptor *reader = STATE->table + readerFd;
	if (readerFd < 0 || STATE->unpolled || reader->kind != KIND_SOCKET || reader->generation != STATE->generation || reader->size) return UNHANDLED;
	u8 *payload = append(RECORD_PASSED, fd, size)->payload;
	copy(payload, bytes, size);
	reader->at = payload - RECEIVED;
	reader->size = size;
	STATE->unpolled = readerFd + 1;
	return size;
}

// `epoll_wait` after `passToReader`, if the epoll has no other events.
INLINE i64 reportReader(i64 fd, struct epoll_event *event) {
	i32 readerFd = STATE->unpolled - 1;
	struct descriptor *reader = STATE->table + readerFd;
	if ((reader->epoll & ~REPORTS_OUTPUT) != fd || reader->size == 0) return UNHANDLED;
	FIELD(event, events) = reader->epoll & REPORTS_OUTPUT ? EPOLLIN | EPOLLOUT : EPOLLIN;
	FIELD(event, data.u64) = reader->data;
	append(RECORD_POLLED, readerFd, fd);
	STATE->unpolled = 0;
	return 1;
}

// `write` or `pwrite64` to a file. The tracer repeats it on the simulated disk.
INLINE i64 writeFile(i64 number, i64 fd, i64 buffer, u64 size, i64 position) {
	if (size > WRITE_MAX || STATE->stopsAtFiles) return UNHANDLED;
	// O_APPEND overrides the position.
	if (number == SYS_pwrite64 && (kernel(SYS_fcntl, fd, F_GETFL, 0, 0) & O_APPEND) != 0) return UNHANDLED;
	i64 count = kernel(number, fd, buffer, size, position);
	// A retry after EFBIG would raise SIGXFSZ again.
	if (count <= 0) return count == -EFBIG ? count : UNHANDLED;
	struct fileWrite *logged = (struct fileWrite *)append(RECORD_FILE_WRITTEN, fd, sizeof *logged + count)->payload;
	logged->position = number == SYS_write ? kernel(SYS_lseek, fd, 0, SEEK_CUR, 0) - count : position;
	logged->time = NOW + SYSCALL_NANOS;
	STATE->hasWritten = 1;
	copy(logged->bytes, (u8 *)buffer, count);
	return count;
}

// The options that servers set on each TCP connection, with values that descriptors/socket-option-table.ts accepts.
INLINE i64 setSocketOption(i64 fd, i32 level, i32 name, const u8 *value, u32 size) {
	if (value == NULL || size != sizeof(i32)) return UNHANDLED;
	int isSwitch = level == SOL_SOCKET ? name == SO_KEEPALIVE || name == SO_REUSEADDR : level == IPPROTO_TCP && name == TCP_NODELAY;
	int isKeepAlive = level == IPPROTO_TCP && name >= TCP_KEEPIDLE && name <= TCP_KEEPCNT;
	i32 number = *(const i32 *)value;
	if (!isSwitch && !(isKeepAlive && number >= 1 && number <= (name == TCP_KEEPCNT ? 127 : 32767))) return UNHANDLED;
	struct socketOption *logged = (struct socketOption *)append(RECORD_OPTION_SET, fd, (u32)sizeof *logged + size)->payload;
	logged->level = level;
	logged->name = name;
	copy(logged->value, value, size);
	return 0;
}

// `writev` to a socket.
INLINE i64 sendVector(i64 fd, struct descriptor *d, const struct iovec *parts, i32 count) {
	u64 size = 0;
	if (count > IOVECS_MAX || d->reader != 0) return UNHANDLED;
	for (i32 i = 0; i < count && size <= WRITE_MAX; i++) size += parts[i].iov_len > WRITE_MAX ? WRITE_MAX + 1 : parts[i].iov_len;
	if (size == 0 || size > WRITE_MAX || size > d->room) return UNHANDLED;
	u8 *to = append(RECORD_SENT, fd, size)->payload;
	for (i32 i = 0; i < count; to += parts[i++].iov_len) copy(to, parts[i].iov_base, parts[i].iov_len);
	d->room -= size;
	return size;
}

// Stubs have no data section for strings, so they compare words of four characters.
#define CHARS(a, b, c, d) (a | b << 8 | c << 16 | d << 24)
#define PREFIX(a, b, c) CHARS('/', a, b, c)

// Whether a path has `/lib/python3.11/`, with any version. machine/python-bytecode.ts knows further places of installed modules.
INLINE int isInPythonLibrary(const u8 *path, u32 size) {
	for (u32 i = 0; i + 12 < size; i++) {
		const u32 *words = (const u32 *)(path + i);
		if (words[0] != PREFIX('l', 'i', 'b') || words[1] != PREFIX('p', 'y', 't') || words[2] != CHARS('h', 'o', 'n', '3')) continue;
		const u8 *rest = path + i + 12;
		while (*rest == '.' || (*rest >= '0' && *rest <= '9')) rest++;
		return *rest == '/';
	}
	return 0;
}

// `openat` of an absolute path, for reading. The tracer substitutes some files in /dev, /etc, /proc and /sys, so it also gets
// paths that may lead there, such as `//proc` and `/usr/../proc`. It also hides some of Python's bytecode.
INLINE i64 openForReading(const u8 *path, i32 flags) {
	u32 size = 0;
	if (path == NULL || path[0] != '/' || (flags & (O_ACCMODE | O_CREAT | O_TRUNC)) != 0 || STATE->stopsAtFiles) return UNHANDLED;
	for (; size < LOGGED_PATH_MAX && path[size] != 0; size++) {
		if (path[size] == '.' && path[size + 1] == '.') return UNHANDLED;
	}
	if (size < 4 || size == LOGGED_PATH_MAX || path[1] == '/' || path[1] == '.') return UNHANDLED;
	if (*(u32 *)(path + size - 4) == CHARS('.', 'p', 'y', 'c') && !isInPythonLibrary(path, size)) return UNHANDLED;
	u32 start = *(u32 *)path;
	if (start == PREFIX('d', 'e', 'v') || start == PREFIX('e', 't', 'c') || start == PREFIX('p', 'r', 'o') || start == PREFIX('s', 'y', 's')) return UNHANDLED;
	copy(append(RECORD_OPENED, 0, size)->payload, path, size);
	return kernel(SYS_openat, AT_FDCWD, (i64)path, flags, 0);
}

// Corrects the result of `newfstatat` as syscalls/files/stat.ts does. Returns 0 if only the tracer can do that.
INLINE int stabilize(struct stat *facts, const u8 *path) {
	struct knownFile *file = KNOWN->files + facts->st_ino % KNOWN_FILES_MAX;
	int isFolder = S_ISDIR(facts->st_mode);
	if ((!isFolder && !S_ISREG(facts->st_mode)) || path == NULL || STATE->hasWritten) return 0;
	if (file->boot != KNOWN->boot || file->inode != facts->st_ino || file->device != facts->st_dev) return 0;
	if ((u64)facts->st_mtim.tv_sec > UINT_MAX || KNOWN->machineStart < 0) return 0;

	u32 size = 0;
	while (path[size] != 0) size++;
	int isSource = size >= 3 && *(u32 *)(path + size - 3) == CHARS('.', 'p', 'y', 0);
	if (isSource && !isInPythonLibrary(path, size)) return 0;
	i64 modified = facts->st_mtim.tv_sec * NANOS_PER_SECOND + facts->st_mtim.tv_nsec;
	int keepsTime = !isFolder && modified < KNOWN->processStart && (file->stableDevice == KNOWN->systemDisk || isSource);
	i64 time = keepsTime ? modified : KNOWN->machineStart;

	facts->st_atim = facts->st_mtim = facts->st_ctim = (struct timespec){ time / NANOS_PER_SECOND, time % NANOS_PER_SECOND };
	facts->st_dev = file->stableDevice;
	facts->st_ino = file->stableInode;
	if (isFolder && file->stableDevice <= KNOWN->lastDisk) {
		facts->st_size = 4096;
		facts->st_blocks = 8;
		facts->st_nlink = facts->st_nlink > 0;
	}
	if (KNOWN->hasOneUser) {
		facts->st_uid = facts->st_uid == 0 ? STATE->user : 0;
		facts->st_gid = facts->st_gid == 0 ? STATE->group : 0;
	}
	return 1;
}

// `newfstatat`, which would take two stops. Programs that were linked against a glibc before 2.33, as those of conda-forge and
// PyPI are, call `stat`, `lstat` and `fstat` instead.
INLINE i64 statFile(i64 first, i64 second, i64 third, i64 fourth, i64 number) {
	if (STATE->used + 2 > STATE->budget && NOW + SYSCALL_NANOS > STATE->limit) return UNHANDLED;
	u8 emptyPath = 0;
	i64 directory = AT_FDCWD, path = first, buffer = second, flags = number == SYS_lstat ? AT_SYMLINK_NOFOLLOW : 0;
	if (number == SYS_newfstatat) {
		directory = first;
		path = second;
		buffer = third;
		flags = fourth;
	} else if (number == SYS_fstat) {
		if ((i32)first < 0) return UNHANDLED;
		directory = first;
		path = (i64)&emptyPath;
		flags = AT_EMPTY_PATH;
	}
	i64 result = kernel(SYS_newfstatat, directory, path, buffer, flags);
	if (result == 0 ? !stabilize((struct stat *)buffer, (u8 *)path) : (flags & AT_EMPTY_PATH) != 0) return UNHANDLED;
	STATE->used++;
	return result;
}

// `times`, with the same result as in syscalls/time/clocks.ts.
INLINE i64 readTicks(volatile u64 *usage) {
	if (STATE->used >= STATE->budget) return UNHANDLED;
	NOW += TIMES_NANOS;
	if (usage != NULL) {
		usage[0] = (NOW + SYSCALL_NANOS - CLOCK->cpuOrigin) / TICK_NANOS;
		usage[2] = CLOCK->childTicks;
		usage[1] = usage[3] = 0;
	}
	return (NOW + SYSCALL_NANOS) / TICK_NANOS;
}

// A syscall whose first argument is a descriptor. The parameters are named after those of `read`.
INLINE i64 handleDescriptor(i64 fd, i64 buffer, i64 size, i64 fourth, i64 fifth, i64 number) {
	struct descriptor *d = STATE->table + fd;
	int isCurrent = d->generation == STATE->generation;
	i64 result = UNHANDLED;
	switch (number) {
	case SYS_recvfrom:
		if ((fourth & ~MSG_DONTWAIT) != 0 || fifth != 0) return UNHANDLED;
		// fall through
	case SYS_read:
		if ((d->kind == KIND_FILE || d->kind == KIND_WRITTEN_FILE) && number == SYS_read) result = kernel(SYS_read, fd, buffer, size, 0);
		else if ((d->kind == KIND_OTHER || d->kind == KIND_UNSEEN) && number == SYS_read) result = transferIfReady(SYS_read, fd, buffer, size, POLLIN);
		else if (d->kind == KIND_SOCKET && isCurrent && size > 0) {
			if (d->size == 0 && d->isBlocking && (number == SYS_read || fourth == 0)) break;
			if (d->size == 0) {
				append(RECORD_WOULD_BLOCK, fd, 0);
				result = -EAGAIN;
			} else {
				u32 count = (u64)size < d->size ? size : d->size;
				copy((u8 *)buffer, RECEIVED + d->at, count);
				d->at += count;
				d->size -= count;
				FIELD(append(RECORD_READ, fd, count), fd) |= count < (u64)size ? SHORT_READ : 0;
				result = count;
			}
		}
		break;
	case SYS_sendto:
		if ((fourth & ~(MSG_NOSIGNAL | MSG_DONTWAIT)) != 0 || fifth != 0) return UNHANDLED;
		// fall through
	case SYS_write:
		if (d->kind == KIND_SOCKET && isCurrent && size > 0 && (u64)size <= WRITE_MAX && (u64)size <= d->room) {
			if (d->reader != 0) {
				result = passToReader(fd, d->reader - 1, (u8 *)buffer, size);
				break;
			}
			copy(append(RECORD_SENT, fd, size)->payload, (u8 *)buffer, size);
			d->room -= size;
			result = size;
		} else if (number != SYS_write) break;
		else if (d->kind == KIND_OTHER) result = transferIfReady(SYS_write, fd, buffer, size, POLLOUT);
		else if (d->kind == KIND_WRITTEN_FILE) result = writeFile(SYS_write, fd, buffer, size, 0);
		else if (d->kind == KIND_OUTPUT && buffer != 0 && (u64)size <= WRITE_MAX) {
			copy(append(RECORD_PRINTED, fd, size)->payload, (u8 *)buffer, size);
			result = size;
		}
		break;
	case SYS_writev:
		if (d->kind == KIND_SOCKET && isCurrent) result = sendVector(fd, d, (void *)buffer, size);
		break;
	case SYS_close:
		if (d->kind <= KIND_OTHER && !STATE->locksAreAwaited) {
			result = kernel(SYS_close, fd, 0, 0, 0);
			if (d->kind != KIND_FILE && d->kind != KIND_WRITTEN_FILE) STATE->generation++;
			d->kind = KIND_UNSEEN;
			append(RECORD_CLOSED, fd, 0);
		}
		break;
	case SYS_ioctl:
		// The tracer handles the requests about network interfaces.
		if (d->kind <= KIND_OTHER && (u32)buffer >> 8 != SOCK_IOC_TYPE) result = kernel(SYS_ioctl, fd, buffer, size, 0);
		break;
	case SYS_pread64:
		if (d->kind <= KIND_OTHER) result = kernel(SYS_pread64, fd, buffer, size, fourth);
		break;
	case SYS_pwrite64:
		if (d->kind == KIND_WRITTEN_FILE) result = writeFile(SYS_pwrite64, fd, buffer, size, fourth);
		break;
	case SYS_setsockopt:
		if (d->kind == KIND_SOCKET || d->kind == KIND_UNSHARED_SOCKET) result = setSocketOption(fd, buffer, size, (u8 *)fourth, fifth);
		break;
	case SYS_fcntl:
		if ((int)buffer == F_GETFD || (int)buffer == F_GETFL) result = kernel(SYS_fcntl, fd, buffer, 0, 0);
		break;
	case SYS_epoll_wait:
	case SYS_epoll_pwait:
		if (d->kind != KIND_EPOLL || !isCurrent) break;
		if (STATE->unpolled && (int)size > 0) result = reportReader(fd, (void *)buffer);
		else if (!STATE->unpolled && (int)fourth == 0) result = 0;
		break;
	}
	return result;
}

// Returns the result of the syscall, or UNHANDLED.
STUB(fastPath) static i64 handle(i64 first, i64 second, i64 third, i64 fourth, i64 fifth, i64 number) {
	if ((STATE->used >= STATE->budget && NOW + SYSCALL_NANOS > STATE->limit) || STATE->logged > LOG_LIMIT) return UNHANDLED;
	i64 result = UNHANDLED;
	if (number == SYS_futex) result = (int)second == FUTEX_WAKE_PRIVATE && first != 0 ? wakeFutex(first, third) : UNHANDLED;
	else if (number == SYS_times) result = readTicks((u64 *)first);
	else if (number == SYS_openat) result = openForReading((u8 *)second, third);
	else if (number == SYS_newfstatat || number == SYS_stat || number == SYS_lstat || number == SYS_fstat) result = statFile(first, second, third, fourth, number);
	else if ((u64)first < DESCRIPTORS_MAX && STATE->table != NULL) result = handleDescriptor(first, second, third, fourth, fifth, number);
	if (result != UNHANDLED) {
		STATE->used++;
		STATE->clockReads = 0;
		NOW += SYSCALL_NANOS;
	}
	return result;
}
