#pragma once

// The system calls that run a layout in a child process.

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <spawn.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

extern char **environ;

// Makes a pipe that programs started later do not inherit, at descriptors other than the standard ones.
static inline int rt_pipe(int ends[2]) {
  int made[2];
  if (pipe(made) != 0) return -1;
  for (int i = 0; i < 2; i++) {
    ends[i] = fcntl(made[i], F_DUPFD_CLOEXEC, 3);
    close(made[i]);
  }
  if (ends[0] >= 0 && ends[1] >= 0) return 0;
  close(ends[0]);
  close(ends[1]);
  return -1;
}

static inline void rt_never_block(int descriptor) {
  fcntl(descriptor, F_SETFL, fcntl(descriptor, F_GETFL) | O_NONBLOCK);
}

// Whether the latest read or write failed only for now.
static inline int rt_may_retry(void) { return errno == EINTR || errno == EAGAIN; }

// Starts a program whose standard error is discarded. Returns its process ID, or -1.
static inline pid_t rt_spawn(char *const *arguments, int input, int output) {
  posix_spawn_file_actions_t actions;
  if (posix_spawn_file_actions_init(&actions) != 0) return -1;
  posix_spawn_file_actions_adddup2(&actions, input, STDIN_FILENO);
  posix_spawn_file_actions_adddup2(&actions, output, STDOUT_FILENO);
  posix_spawn_file_actions_addopen(&actions, STDERR_FILENO, "/dev/null", O_WRONLY, 0);
  pid_t child;
  int status = posix_spawnp(&child, arguments[0], &actions, NULL, arguments, environ);
  posix_spawn_file_actions_destroy(&actions);
  return status == 0 ? child : -1;
}

// Kills a child if it still runs, and waits until it is gone.
static inline void rt_end_child(pid_t child) {
  kill(child, SIGKILL);
  while (waitpid(child, NULL, 0) < 0 && errno == EINTR) {}
}

static inline void *rt_await_end_of_input(void *unused) {
  char byte;
  ssize_t count;
  while ((count = read(STDIN_FILENO, &byte, 1)) > 0 || (count < 0 && errno == EINTR)) {}
  _exit(1);
  return unused;
}

// Ends this process as soon as its standard input is closed. Returns 0 on success.
static inline int rt_end_with_input(void) {
  pthread_t thread;
  return pthread_create(&thread, NULL, rt_await_end_of_input, NULL);
}

// Lets a crash end the process at once, without the seconds that Swift's runtime spends on a backtrace.
static inline void rt_crash_quietly(void) {
  const int numbers[] = {SIGABRT, SIGBUS, SIGFPE, SIGILL, SIGSEGV, SIGTRAP};
  for (unsigned i = 0; i < sizeof numbers / sizeof *numbers; i++) signal(numbers[i], SIG_DFL);
}
