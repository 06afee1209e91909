// Prints layout.h as the TypeScript of layout.generated.ts. The compiler computes all offsets. This file is not a stub.
#include <stdio.h>
#include "layout.h"

#define GROUP(name, comment, entries) printf("\n/** %s */\nexport const %s = {\n", comment, #name); entries; puts("} as const;")
#define VALUE(name, value) printf("\t%s: %ld,\n", #name, (long)(value))
#define HEX(name, value) printf("\t%s: 0x%lx,\n", #name, (long)(value))
#define BYTE(type, field) VALUE(field, offsetof(struct type, field))
#define WORD(type, field) _Static_assert(offsetof(struct type, field) % 4 == 0); VALUE(field, offsetof(struct type, field) / 4)

int main(void) {
	printf("\n/** Where each tracee maps the shared file. */\nexport const sharedAddress = 0x%lx;\n", SHARED_ADDRESS);
	GROUP(offsets, "Byte offsets in the shared file.",
		HEX(clock, OFFSET_CLOCK); HEX(path, OFFSET_PATH); HEX(scratch, OFFSET_SCRATCH); HEX(state, OFFSET_STATE);
		HEX(log, OFFSET_LOG); HEX(received, OFFSET_RECEIVED); HEX(tables, OFFSET_TABLES); HEX(knownFiles, OFFSET_KNOWN_FILES);
		HEX(virtualClock, OFFSET_VIRTUAL_CLOCK); HEX(fastPath, OFFSET_FAST_PATH); HEX(faultEntry, OFFSET_FAULT_ENTRY); HEX(codeEnd, OFFSET_CODE_END);
		HEX(detours, OFFSET_DETOURS); HEX(end, OFFSET_END));
	GROUP(capacities, "Sizes of the areas in the shared file.",
		VALUE(clockSlotBytes, CLOCK_SLOT_SIZE); VALUE(descriptors, DESCRIPTORS_MAX); VALUE(waiters, WAITERS_MAX);
		VALUE(knownFiles, KNOWN_FILES_MAX));
	GROUP(nanos, "Virtual time in nanoseconds.",
		VALUE(clockRead, CLOCK_READ_NANOS); VALUE(syscall, SYSCALL_NANOS); VALUE(times, TIMES_NANOS); VALUE(tick, TICK_NANOS));
	GROUP(clockWords, "Indexes of 32-bit words in `struct clockPage`.",
		WORD(clockPage, now); WORD(clockPage, real); WORD(clockPage, left); WORD(clockPage, cpu);
		WORD(clockPage, childTicks); WORD(clockPage, cpuOrigin); WORD(clockPage, trappedReads);
		VALUE(count, sizeof(struct clockPage) / 4));
	GROUP(stateWords, "Indexes of 32-bit words in `struct state`.",
		WORD(state, budget); WORD(state, used); WORD(state, generation); WORD(state, logged); WORD(state, table);
		WORD(state, locksAreAwaited); WORD(state, waiterCount); WORD(state, waiters); WORD(state, limit);
		WORD(state, unpolled); WORD(state, stopsAtFiles); WORD(state, clockReads); WORD(state, hasWritten);
		WORD(state, user); WORD(state, group));
	GROUP(knownFileBytes, "Byte offsets in `struct knownFile`.",
		BYTE(knownFile, inode); BYTE(knownFile, device); BYTE(knownFile, boot); BYTE(knownFile, stableDevice);
		BYTE(knownFile, stableInode); VALUE(size, sizeof(struct knownFile)));
	GROUP(knownFilesBytes, "Byte offsets in `struct knownFiles`.",
		BYTE(knownFiles, processStart); BYTE(knownFiles, machineStart); BYTE(knownFiles, boot); BYTE(knownFiles, systemDisk);
		BYTE(knownFiles, lastDisk); BYTE(knownFiles, hasOneUser); BYTE(knownFiles, files));
	GROUP(descriptorWords, "Indexes of 32-bit words in `struct descriptor`.",
		WORD(descriptor, kind); WORD(descriptor, generation); WORD(descriptor, at); WORD(descriptor, size);
		WORD(descriptor, roomAndBlocking); VALUE(count, sizeof(struct descriptor) / 4));
	GROUP(descriptorBytes, "Byte offsets in `struct descriptor`.",
		BYTE(descriptor, reader); BYTE(descriptor, epoll); BYTE(descriptor, data));
	GROUP(descriptorKinds, "`enum descriptorKind`",
		VALUE(unseen, KIND_UNSEEN); VALUE(file, KIND_FILE); VALUE(writtenFile, KIND_WRITTEN_FILE); VALUE(other, KIND_OTHER);
		VALUE(socket, KIND_SOCKET); VALUE(unsharedSocket, KIND_UNSHARED_SOCKET); VALUE(epoll, KIND_EPOLL);
		VALUE(output, KIND_OUTPUT); VALUE(emulated, KIND_EMULATED));
	GROUP(recordKinds, "`enum recordKind`",
		VALUE(read, RECORD_READ); VALUE(wouldBlock, RECORD_WOULD_BLOCK); VALUE(sent, RECORD_SENT); VALUE(closed, RECORD_CLOSED);
		VALUE(futexWoken, RECORD_FUTEX_WOKEN); VALUE(passed, RECORD_PASSED); VALUE(polled, RECORD_POLLED);
		VALUE(fileWritten, RECORD_FILE_WRITTEN); VALUE(printed, RECORD_PRINTED); VALUE(optionSet, RECORD_OPTION_SET);
		VALUE(opened, RECORD_OPENED));
	GROUP(recordBytes, "Byte offsets in `struct record`.",
		BYTE(record, kind); BYTE(record, fd); BYTE(record, size); BYTE(record, payload));
	GROUP(fileWriteBytes, "Byte offsets in `struct fileWrite`.",
		BYTE(fileWrite, position); BYTE(fileWrite, time); BYTE(fileWrite, bytes));
	GROUP(socketOptionBytes, "Byte offsets in `struct socketOption`.",
		BYTE(socketOption, level); BYTE(socketOption, name); BYTE(socketOption, value));
	GROUP(bits, "Flags in `descriptor.roomAndBlocking` and in `record.fd`.",
		HEX(isBlocking, (struct descriptor){ .isBlocking = 1 }.roomAndBlocking); HEX(shortRead, SHORT_READ);
		HEX(reportsOutput, REPORTS_OUTPUT));
	GROUP(skewHeaderBytes, "Byte offsets in `struct skewHeader`.",
		BYTE(skewHeader, magic); BYTE(skewHeader, selector); BYTE(skewHeader, skews); VALUE(size, sizeof(struct skewHeader)));
	GROUP(skewBytes, "Byte offsets in `struct skew`.",
		BYTE(skew, anchor); BYTE(skew, slope); BYTE(skew, offset); VALUE(size, sizeof(struct skew)));
}
