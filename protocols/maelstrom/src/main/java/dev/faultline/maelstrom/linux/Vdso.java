package dev.faultline.maelstrom.linux;

/**
 * Replaces the vDSO of Linux, the library through which programs read clocks without a system call.
 * Its {@code clock_gettime} counts up from the times that the supervisor has last written, and
 * makes the system call after {@link #READINGS} readings. More than half of the calls of a Go
 * program read a clock, and each would otherwise stop it.
 */
public final class Vdso {
  public static final int READINGS = 128;
  public static final int NANOS_PER_READING = 2;

  /** The number of clock ids, from zero, that it can read. */
  public static final int CLOCKS = 8;

  /** The distance from the end of the first instruction to the state, in the next page. */
  private static final int STATE_DISTANCE = SupportMemory.PAGE_BYTES - SharedLibrary.CODE - 7;

  /** Its state has the elapsed time, its limit, and then a time for each clock. */
  static final SharedLibrary LIBRARY =
      new SharedLibrary(
          "linux-vdso.so.1",
          "__vdso_clock_gettime",
          "LINUX_2.6",
          """
          4c8d05%08x      lea  r8, [state]
          89ff            mov  edi, edi
          83ff%02x        cmp  edi, CLOCKS
          732e            jae  slow
          498b4cf810      mov  rcx, [r8 + 16 + 8*rdi]
          4885c9          test rcx, rcx
          7424            jz   slow
          498b00          mov  rax, [r8]
          493b4008        cmp  rax, [r8 + 8]
          731b            jae  slow
          498300%02x      add  qword [r8], NANOS_PER_READING
          4801c8          add  rax, rcx
          31d2            xor  edx, edx
          b900ca9a3b      mov  ecx, 1000000000
          48f7f1          div  rcx
          488906          mov  [rsi], rax
          48895608        mov  [rsi + 8], rdx
          31c0            xor  eax, eax
          c3              ret
          b8e4000000      slow: mov eax, SYS_clock_gettime
          0f05            syscall
          c3              ret
          """
              .formatted(Integer.reverseBytes(STATE_DISTANCE), CLOCKS, NANOS_PER_READING));

  private Vdso() {}

  /**
   * Sets the clocks of a process.
   *
   * @param times the nanoseconds of each clock id; zero if reading it takes the system call
   */
  public static void setClocks(TraceeMemory process, long[] times) {
    long[] state = new long[2 + CLOCKS];
    state[1] = READINGS * NANOS_PER_READING;
    System.arraycopy(times, 0, state, 2, CLOCKS);
    process.writeLongs(SupportMemory.CLOCK_STATE, state);
  }

  public static boolean contains(long address) {
    return address >= SupportMemory.VDSO && address < SupportMemory.CLOCK_STATE;
  }
}
