// The memory that the stubs share with Faultline. This header is its only definition: layout.c exports it to TypeScript.
#pragma once
#include <stddef.h>

typedef unsigned long u64;
typedef long i64;
typedef unsigned u32;
typedef int i32;
typedef unsigned char u8;

// ---- The simulation ----

// Each machine has one shared file. Every tracee maps it at this address, and the tracer maps it too.
#define SHARED_ADDRESS 0x6fff00000000UL

// Offsets in the shared file. Tracees can write up to OFFSET_VIRTUAL_CLOCK, and execute from there on.
enum {
	OFFSET_CLOCK = 0, // struct clockPage
	OFFSET_PATH = 0x200, // A path that the tracer substitutes for the argument of `open`.
	OFFSET_SCRATCH = 0x800, // An output buffer that the tracer substitutes for a null pointer.
	OFFSET_STATE = 0x1000, // struct state
	OFFSET_STACK_TOP = 0x9000, // The stack of fast-path.c, which grows down.
	OFFSET_LOG = 0x10000, // struct record, one after the other
	OFFSET_RECEIVED = 0x20000, // Bytes that sockets have received.
	OFFSET_TABLES = 0x40000, // For each process: struct descriptor[DESCRIPTORS_MAX]
	OFFSET_KNOWN_FILES = 0x220000, // struct knownFiles
	OFFSET_VIRTUAL_CLOCK = 0x2f0000, // The code of virtual-clock.c, one function in each slot.
	OFFSET_FAST_PATH = 0x2f1000, // The code of fast-path.c.
	OFFSET_FAULT_ENTRY = OFFSET_FAST_PATH + 0x88,
	OFFSET_RDTSC_ENTRY = OFFSET_FAST_PATH + 0xb0,
	OFFSET_CODE_END = 0x2f3000,
	OFFSET_DETOURS = 0x300000, // Mapped near the program's own code, not at SHARED_ADDRESS.
	OFFSET_END = 0x400000,
};

enum {
	CLOCK_SLOT_SIZE = 256,
	DESCRIPTORS_MAX = 1024,
	WAITERS_MAX = 32,
	KNOWN_FILES_MAX = 32768,
	WRITE_MAX = 16384, // Larger writes stop the tracee.
};

// Virtual time in nanoseconds. The stubs and the tracer must charge the same.
enum {
	CLOCK_READ_NANOS = 50,
	SYSCALL_NANOS = 1000,
	TIMES_NANOS = 20000, // The extra cost of `times`. Some programs call it until its result changes.
	TICK_NANOS = 10000000, // The unit of `times`.
};

struct clockPage {
	volatile u64 now; // Nanoseconds since the machine booted.
	volatile i64 real; // Add this for nanoseconds since 1970.
	volatile u64 left; // Clock reads until the thread calls `sched_yield`.
	volatile u32 cpu; // The CPU of the running thread.
	volatile u32 childTicks; // The CPU time of the children of the running process, as `times` reports it.
	volatile u64 cpuOrigin; // Subtract this from `now` for the CPU time of the running process.
	volatile u32 trappedReads; // While it is not 0, each read of the wall clock stops the thread. The tracer counts it down.
};

struct state {
	u32 budget; // How many syscalls the thread may make before it is preempted.
	u32 used;
	u32 generation; // Increases whenever a descriptor may have become ready.
	u32 logged; // Bytes in the log.
	struct descriptor *table; // The table of the running process, or null.
	u64 savedStack, returnAddress, savedNumber;
	u64 loggedBefore; // `logged` when the current syscall began.
	u32 locksAreAwaited; // `close` could release a file lock that another thread waits for.
	i32 waiterCount; // -1 if there are more than WAITERS_MAX.
	u64 waiters[WAITERS_MAX]; // The futexes that threads of the running process wait on.
	u64 limit; // The thread may exceed its budget until this time.
	u32 unpolled; // 1 + the descriptor of a loopback socket whose input epoll has not reported yet, or 0.
	u32 stopsAtFiles; // The tracer must see each access to a file: the program uses inotify, or the disk is full.
	u32 clockReads; // How often the running thread has read a clock since its last syscall.
	u32 hasWritten; // The log has a write to a file, so `struct knownFiles` may be out of date.
	u32 user, group; // The effective ids of the running process on a machine with one user.
};

// The kernel serves the kinds up to KIND_OTHER. The tracer emulates the others.
enum descriptorKind {
	KIND_UNSEEN,
	KIND_FILE,
	KIND_WRITTEN_FILE, // The tracer has seen a write to the file, which was not opened with O_SYNC.
	KIND_OTHER, // A pipe, for example.
	KIND_SOCKET, // The table says what it can read and write.
	KIND_UNSHARED_SOCKET,
	KIND_EPOLL, // It has no events.
	KIND_OUTPUT,
	KIND_EMULATED,
};

struct descriptor {
	u32 kind;
	u32 generation; // The other fields are valid only while this equals state.generation.
	i32 at; // Where its received bytes are, relative to OFFSET_RECEIVED.
	u32 size;
	union {
		struct { u32 room : 31, isBlocking : 1; }; // `room` is the free space in the send buffer.
		u32 roomAndBlocking;
	};
	short reader; // In a loopback pair: 1 + the other end's descriptor. -1 if the tracer must handle writes. Otherwise 0.
	unsigned short epoll; // In the reader of a pair: the epoll that watches it, perhaps with REPORTS_OUTPUT, and the `data` of its events.
	u64 data;
};

// The numbers that programs see of a file whose times none of them has changed. An entry of another boot is empty.
struct knownFile { u64 inode; u32 device, boot, stableDevice, stableInode; };

// See `StatRules` in simulation/linux/descriptors/file-identities.ts.
struct knownFiles {
	i64 processStart, machineStart;
	u32 boot, systemDisk, lastDisk, hasOneUser;
	struct knownFile files[KNOWN_FILES_MAX]; // By the low bits of the inode.
};
_Static_assert(sizeof(struct knownFiles) <= OFFSET_VIRTUAL_CLOCK - OFFSET_KNOWN_FILES);

// What fast-path.c has done. The tracer replays the log at the next stop.
enum recordKind {
	RECORD_READ = 1,
	RECORD_WOULD_BLOCK,
	RECORD_SENT, // Payload: the bytes.
	RECORD_CLOSED,
	RECORD_FUTEX_WOKEN, // `fd` and `size` are the low and the high half of the address.
	RECORD_PASSED, // A write to a loopback pair. Payload: the bytes.
	RECORD_POLLED, // `size` is the descriptor of the epoll.
	RECORD_FILE_WRITTEN, // Payload: struct fileWrite. All later kinds have a payload too.
	RECORD_PRINTED, // Payload: the bytes.
	RECORD_OPTION_SET, // Payload: struct socketOption.
	RECORD_OPENED, // Payload: the path.
};

// Set in `fd` if a read returned fewer bytes than it asked for.
#define SHORT_READ 0x80000000
// In `descriptor.epoll`: the events include EPOLLOUT.
#define REPORTS_OUTPUT 0x8000

struct record { u32 kind, fd, size; u8 payload[]; }; // The payload is padded to a multiple of 4 bytes.
struct fileWrite { u64 position, time; u8 bytes[]; };
struct socketOption { i32 level, name; u8 value[]; };

// ---- Clock faults in containers ----

#define SKEW_MAGIC 0x4b4c435f544c5546UL // "FULT_CLK"

struct skew {
	i64 anchor; // When the drift began, in nanoseconds since 1970.
	i64 slope; // The drift, as a fraction of 2^32.
	i64 offset; // In nanoseconds.
};

// The data in front of the code of skewed-clock.c. An update fills the unused entry of `skews`, and then switches `selector` with a
// single write, so no thread reads half of an update.
struct skewHeader {
	u64 magic; // Identifies a vDSO that is already patched.
	u64 selector; // The offset of the valid entry in this struct.
	struct skew skews[2];
};
