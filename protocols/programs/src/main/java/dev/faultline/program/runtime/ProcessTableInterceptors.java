package dev.faultline.program.runtime;

import dev.faultline.program.bridge.JdkInternals;
import dev.faultline.program.kernel.InterceptsJdkMethod;
import dev.faultline.program.kernel.PerProcessStatic;
import dev.faultline.program.kernel.RealMachineAccess;
import dev.faultline.program.kernel.SimulatedKernel;
import dev.faultline.program.wire.NoticeKind;
import java.io.IOException;

/** A machine with one process, and no program that it could start. */
@SuppressWarnings("DoNotCallSuggester") // Some handlers only refuse.
public final class ProcessTableInterceptors {

  private static final String HANDLE = "java.lang.ProcessHandleImpl";
  private static final int PROCESS_ID = 1;

  private final SimulatedKernel kernel;

  public ProcessTableInterceptors(SimulatedKernel kernel) {
    this.kernel = kernel;
  }

  /** The JDK's own handle would show the worker's real id in its text and its hash code. */
  @PerProcessStatic(HANDLE + ".current")
  Object currentProcess() throws ClassNotFoundException {
    Class<?> type = Class.forName(HANDLE);
    Object unsafe = JdkInternals.unsafe();
    Object handle = RealMachineAccess.call(() -> JdkInternals.allocateInstance(unsafe, type));
    JdkInternals.putLong(unsafe, handle, JdkInternals.fieldOffset(unsafe, type, "pid"), PROCESS_ID);
    return handle;
  }

  @InterceptsJdkMethod("sun.management.VMManagementImpl.getProcessId")
  int processId() {
    return PROCESS_ID;
  }

  @InterceptsJdkMethod("java.lang.ProcessImpl.start")
  void start(String[] command) throws IOException {
    if (kernel.calls().isUnavailable()) {
      throw new IOException(kernel.unsupported("a child process"));
    }
    kernel.calls().notice(NoticeKind.CHILD_PROCESS, command[0]);
    throw new IOException("Exec failed, error: 2 (No such file or directory)");
  }

  /** Returns 0 for an unknown start time, and -1 if there is no such process. */
  @InterceptsJdkMethod(HANDLE + ".isAlive0")
  long startTime(long processId) {
    kernel.calls().requireAvailable();
    return processId == PROCESS_ID ? 0 : -1;
  }

  @InterceptsJdkMethod({HANDLE + ".parent0", HANDLE + ".getProcessPids0", HANDLE + "$Info.info0"})
  int nothing() {
    kernel.calls().requireAvailable();
    return 0;
  }

  /** The user of Hadoop's login, for one. Its user and group ids stay 0. */
  @InterceptsJdkMethod("com.sun.security.auth.module.UnixSystem.<init>")
  void describeUser(Object user) {
    if (kernel.calls().isUnavailable()) {
      throw new UnsatisfiedLinkError("the native library jaas is not simulated");
    }
    Object unsafe = JdkInternals.unsafe();
    JdkInternals.putReference(
        unsafe,
        user,
        JdkInternals.fieldOffset(unsafe, user.getClass(), "username"),
        EnvironmentInterceptors.USER);
  }
}
