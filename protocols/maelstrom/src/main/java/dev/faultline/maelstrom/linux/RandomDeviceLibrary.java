package dev.faultline.maelstrom.linux;

import java.nio.file.Path;

/**
 * A library that programs preload, so that {@code std::random_device} of libstdc++ calls {@code
 * getrandom}. It would otherwise execute RDSEED or RDRAND, which Linux cannot trap.
 */
public final class RandomDeviceLibrary {
  /** The name under which programs find it. */
  public static final String PATH = "/dev/faultline-random.so";

  private static final SharedLibrary LIBRARY =
      new SharedLibrary(
          "faultline-random.so",
          "_ZNSt13random_device9_M_getvalEv",
          "GLIBCXX_3.4.18",
          """
          6a00            push 0
          4889e7          mov  rdi, rsp
          be04000000      mov  esi, 4
          31d2            xor  edx, edx
          b83e010000      mov  eax, SYS_getrandom
          0f05            syscall
          58              pop  rax
          c3              ret
          """);

  private static final int MFD_CLOEXEC = 1;
  private static final Path FILE = create();

  private RandomDeviceLibrary() {}

  /** Returns the real file, which is in the memory of this JVM. */
  public static Path file() {
    return FILE;
  }

  private static Path create() {
    Libc libc = new Libc();
    libc.buffer().put(0, TraceeMemory.terminated(LIBRARY.name()));
    long number =
        Errno.check(
            libc.syscall(Syscall.MEMFD_CREATE, libc.bufferAddress(), MFD_CLOEXEC), "memfd_create");
    new Descriptor(libc, (int) number).writeAvailable(LIBRARY.image(/* isWritable= */ true));
    return Path.of("/proc/" + ProcessHandle.current().pid() + "/fd/" + number);
  }
}
