// The machine code in answer-code.ts: answers frequent system calls inside the process, without a stop. See README.md.
// It runs on a stack of its own, because the program's may be full. Only one thread of the machine runs at a time.
typedef unsigned long u64; typedef long i64; typedef unsigned u32; typedef int i32; typedef unsigned char u8;
enum { unseen, file, writtenFile, other, socket, unsharedSocket, epoll, output, served };
// A socket of a pair (pairs.ts) has a `reader`: its descriptor plus 1, or -1 if the supervisor has to answer. The reader has `epoll` and `data`.
struct descriptor { u32 kind, generation; i32 at; u32 size, room; short reader, epoll; u64 data; };
struct shared { u32 budget, used, generation, logged; struct descriptor *table; u64 stack, after, number; u32 locksAreAwaited; i32 waiterCount; u64 waiters[32], limit; u32 unpolled, watchesFiles; };
#define CLOCK (*(volatile u64 *)0x6fff00000000UL)
#define S ((struct shared *)0x6fff00001000UL)
#define LOG ((u8 *)0x6fff00010000UL)
#define CONTENT ((u8 *)0x6fff00020000UL)
enum { logSize = 65536, descriptorsMax = 1024, writeMax = 16384, notAnswered = -100000 };
enum { wasRead = 1, wasEmpty, wasWritten, wasClosed, wasWoken, wasPassed, wasPolled, wasStored, wasPrinted, wasSet };
enum { pollIn = 1, pollOut = 4 };
enum { again = 11, tooLarge = 27 };

__asm__(".section .text.answer,\"ax\"\n"
	"cmp $281, %rax\n ja 2f\n"
	"movabs $0x6fff00001000, %r11\n"
	"mov %rsp, 24(%r11)\n mov %rcx, 32(%r11)\n mov %rax, 40(%r11)\n"
	"lea 0x8000(%r11), %rsp\n"
	"push %rdi\n push %rsi\n push %rdx\n push %r10\n push %r8\n push %r9\n"
	"mov %r10, %rcx\n mov %rax, %r9\n"
	"call answer\n"
	"pop %r9\n pop %r8\n pop %r10\n pop %rdx\n pop %rsi\n pop %rdi\n"
	"movabs $0x6fff00001000, %r11\n"
	"mov 24(%r11), %rsp\n mov 32(%r11), %rcx\n"
	"cmp $-100000, %rax\n je 1f\n"
	"jmp *%rcx\n"
	"1: mov 40(%r11), %rax\n"
	"2: sub $2, %rcx\n jmp *%rcx\n");

#define IN __attribute__((section(".text.answer")))
static inline __attribute__((always_inline)) void copy(u8 *to, const u8 *from, u64 size) {
	__asm__ volatile("rep movsb" : "+D"(to), "+S"(from), "+c"(size) : : "memory");
}
static inline __attribute__((always_inline)) i64 kernel(i64 number, i64 a, i64 b, i64 c, i64 d) {
	register i64 fourth __asm__("r10") = d;
	__asm__ volatile("syscall" : "+a"(number) : "D"(a), "S"(b), "d"(c), "r"(fourth) : "rcx", "r11", "memory");
	return number;
}
static inline __attribute__((always_inline)) u32 *record(u32 what, u32 fd, u32 size) {
	u32 *at = (u32 *)(LOG + S->logged);
	at[0] = what; at[1] = fd; at[2] = size;
	S->logged += 12 + ((size + 3) & ~3u) * (what == wasWritten || what == wasPassed || what >= wasStored);
	return at + 3;
}

// A pipe, for example, or what nobody has looked at yet. Only if it would not wait, and no signal would come of it.
static inline __attribute__((always_inline)) i64 transfer(i64 number, i64 fd, i64 at, i64 size, short event) {
	struct { int fd; short events, happened; } poll = { fd, event, 0 };
	if ((number == 1 && size > 4096) || kernel(7, (i64)&poll, 1, 0, 0) != 1 || poll.happened != event) return notAnswered;
	S->generation++;
	return kernel(number, fd, at, size, 0);
}
// FUTEX_WAKE of threads of this process.
static inline __attribute__((always_inline)) i64 wake(u64 address, i32 count) {
	i64 woken = 0;
	if (S->waiterCount < 0) return notAnswered;
	for (i32 i = 0; i < S->waiterCount && woken < count; i++) {
		if (S->waiters[i] != address) continue;
		S->waiters[i] = 0;
		record(wasWoken, address, address >> 32);
		woken++;
	}
	return woken;
}
// A write to the other end of a pair. The reader finds the bytes in the log.
static inline __attribute__((always_inline)) i64 pass(i64 fd, i32 readerFd, const u8 *bytes, u64 size) {
	struct descriptor *reader = S->table + readerFd;
	if (readerFd < 0 || S->unpolled || reader->kind != socket || reader->generation != S->generation || reader->size) return notAnswered;
	u8 *content = (u8 *)record(wasPassed, fd, size);
	copy(content, bytes, size);
	reader->at = content - CONTENT;
	reader->size = size;
	S->unpolled = readerFd + 1;
	return size;
}
// An epoll without other events, after `pass`.
static inline __attribute__((always_inline)) i64 report(i64 fd, u8 *events) {
	i32 readerFd = S->unpolled - 1;
	struct descriptor *reader = S->table + readerFd;
	if (reader->epoll != fd || reader->size == 0) return notAnswered;
	*(u32 *)events = pollIn;
	*(u64 *)(events + 4) = reader->data;
	record(wasPolled, readerFd, fd);
	S->unpolled = 0;
	return 1;
}
// A write to a file. The log gets its position, its time and its bytes.
static inline __attribute__((always_inline)) i64 store(i64 number, i64 fd, i64 at, u64 size, i64 position) {
	if (size > writeMax || S->watchesFiles) return notAnswered;
	if (number == 18 && (kernel(72, fd, 3, 0, 0) & 0x400) != 0) return notAnswered; // O_APPEND overrides the position
	i64 count = kernel(number, fd, at, size, position);
	if (count <= 0) return count == -tooLarge ? count : notAnswered; // A second try would raise SIGXFSZ again.
	u64 *content = (u64 *)record(wasStored, fd, 16 + count);
	content[0] = number == 1 ? kernel(8, fd, 0, 1, 0) - count : position; // lseek
	content[1] = CLOCK + 1000;
	copy((u8 *)(content + 2), (u8 *)at, count);
	return count;
}
static inline __attribute__((always_inline)) i64 setOption(i64 fd, i32 level, i32 name, const u8 *value, u32 size) {
	if (value == 0 || size > 16) return notAnswered;
	u32 *content = record(wasSet, fd, 8 + size);
	content[0] = level; content[1] = name;
	copy((u8 *)(content + 2), value, size);
	return 0;
}

IN __attribute__((used)) static i64 answer(i64 fd, i64 at, i64 size, i64 fourth, i64 fifth, i64 number) {
	if ((S->used >= S->budget && CLOCK + 1000 > S->limit) || S->logged > logSize - writeMax - 1024) return notAnswered;
	if (number == 202) {
		i64 woken = (int)at == 129 && fd != 0 ? wake(fd, size) : notAnswered;
		if (woken != notAnswered) { S->used++; CLOCK += 1000; }
		return woken;
	}
	if ((u64)fd >= descriptorsMax || S->table == 0) return notAnswered;
	struct descriptor *d = S->table + fd;
	int isKnown = d->generation == S->generation;
	i64 result = notAnswered;
	switch (number) {
	case 45: // recvfrom
		if (fourth != 0 || fifth != 0) return notAnswered;
		// fall through
	case 0: // read
		if ((d->kind == file || d->kind == writtenFile) && number == 0) result = kernel(0, fd, at, size, 0);
		else if ((d->kind == other || d->kind == unseen) && number == 0) result = transfer(0, fd, at, size, pollIn);
		else if (d->kind == socket && isKnown && size > 0) {
			if (d->size == 0) { record(wasEmpty, fd, 0); result = -again; }
			else {
				u32 count = (u64)size < d->size ? size : d->size;
				copy((u8 *)at, CONTENT + d->at, count);
				d->at += count; d->size -= count;
				record(wasRead, fd, count)[-2] |= count < (u64)size ? 0x80000000 : 0;
				result = count;
			}
		}
		break;
	case 44: // sendto
		if ((fourth & ~0x4000) != 0 || fifth != 0) return notAnswered; // MSG_NOSIGNAL
		// fall through
	case 1: // write
		if (d->kind == socket && isKnown && size > 0 && (u64)size <= writeMax && (u64)size <= d->room) {
			if (d->reader != 0) { result = pass(fd, d->reader - 1, (u8 *)at, size); break; }
			copy((u8 *)record(wasWritten, fd, size), (u8 *)at, size);
			d->room -= size;
			result = size;
		} else if (number != 1) break;
		else if (d->kind == other) result = transfer(1, fd, at, size, pollOut);
		else if (d->kind == writtenFile) result = store(1, fd, at, size, 0);
		else if (d->kind == output && at != 0 && (u64)size <= writeMax) {
			copy((u8 *)record(wasPrinted, fd, size), (u8 *)at, size);
			result = size;
		}
		break;
	case 3: // close
		if (d->kind <= other && !S->locksAreAwaited) {
			result = kernel(3, fd, 0, 0, 0);
			if (d->kind != file && d->kind != writtenFile) S->generation++;
			d->kind = unseen;
			record(wasClosed, fd, 0);
		}
		break;
	case 16: // ioctl, but not about network interfaces
		if (d->kind <= other && (u32)at >> 8 != 0x89) result = kernel(16, fd, at, size, 0);
		break;
	case 18: // pwrite64
		if (d->kind == writtenFile) result = store(18, fd, at, size, fourth);
		break;
	case 54: // setsockopt
		if (d->kind == socket || d->kind == unsharedSocket) result = setOption(fd, at, size, (u8 *)fourth, fifth);
		break;
	case 72: // fcntl: F_GETFD, F_GETFL
		if ((int)at == 1 || (int)at == 3) result = kernel(72, fd, at, 0, 0);
		break;
	case 232: case 281: // epoll_wait, epoll_pwait
		if (d->kind != epoll || !isKnown) break;
		if (S->unpolled && (int)size > 0) result = report(fd, (u8 *)at);
		else if (!S->unpolled && (int)fourth == 0) result = 0;
		break;
	}
	if (result != notAnswered) { S->used++; CLOCK += 1000; }
	return result;
}
