package dev.faultline.maelstrom.supervisor;

import dev.faultline.maelstrom.linux.Errno;
import dev.faultline.maelstrom.linux.SystemCallException;
import dev.faultline.maelstrom.process.LaunchSpec;

/** Says in one line why a program could not be started, and what is needed. */
final class StartDiagnosis {
  private StartDiagnosis() {}

  static String of(SystemCallException failure, LaunchSpec spec) {
    String program = spec.command().getFirst();
    if (failure.call().equals("execve")) {
      return switch (failure.errno()) {
        case Errno.ENOENT ->
            program + " needs a dynamic loader or interpreter that is not installed";
        case Errno.EACCES -> program + " cannot be executed; is its file system mounted noexec?";
        default -> "cannot execute " + program + ": " + failure.getMessage();
      };
    } else if (failure.call().equals("chdir")) {
      return "cannot enter the working directory " + spec.directory();
    }
    return switch (failure.errno()) {
      case Errno.EPERM, Errno.EACCES ->
          ("this machine does not permit %s, which Maelstrom nodes need; in Docker, add"
                  + " --cap-add SYS_PTRACE --security-opt seccomp=unconfined; elsewhere, set"
                  + " kernel.yama.ptrace_scope to 0 or 1")
              .formatted(failure.call());
      case Errno.ENOSYS, Errno.EINVAL ->
          ("this machine has no %s, which Maelstrom nodes need; use Linux 5.9 or newer, without"
                  + " an emulator or gVisor")
              .formatted(failure.call());
      default -> "cannot start " + program + ": " + failure.getMessage();
    };
  }
}
