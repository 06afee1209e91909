/*
 * A server that answers each line with a unique id: a random prefix for each start, and a counter. Each connection has a thread.
 * With `--bug` it increments the counter without the lock.
 */
#include <netinet/in.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/random.h>
#include <unistd.h>

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static unsigned long prefix, counter;
static int has_bug;

static unsigned long next_ticket(void) {
	if (!has_bug) pthread_mutex_lock(&lock);
	unsigned long ticket = counter++;
	if (!has_bug) pthread_mutex_unlock(&lock);
	return ticket;
}

static void *serve(void *argument) {
	int connection = (int)(long)argument;
	char byte;
	while (read(connection, &byte, 1) == 1)
		if (byte == '\n') dprintf(connection, "%lx-%lu\n", prefix, next_ticket());
	close(connection);
	return NULL;
}

int main(int count, char **arguments) {
	has_bug = count > 1 && strcmp(arguments[1], "--bug") == 0;
	signal(SIGPIPE, SIG_IGN);
	if (getrandom(&prefix, sizeof prefix, 0) != sizeof prefix) return 1;
	int listener = socket(AF_INET, SOCK_STREAM, 0), on = 1;
	struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(8080)};
	setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
	if (bind(listener, (struct sockaddr *)&address, sizeof address) != 0 || listen(listener, 128) != 0) return 1;
	for (;;) {
		long connection = accept(listener, NULL, NULL);
		pthread_t thread;
		if (connection < 0) continue;
		if (pthread_create(&thread, NULL, serve, (void *)connection) == 0) pthread_detach(thread);
		else close(connection);
	}
}
