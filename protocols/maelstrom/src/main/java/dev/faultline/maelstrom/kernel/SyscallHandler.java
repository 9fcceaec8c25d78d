package dev.faultline.maelstrom.kernel;

/** Decides what happens to the system calls that the seccomp filter stops. */
public interface SyscallHandler {
  SyscallResult handle(Call call);
}
