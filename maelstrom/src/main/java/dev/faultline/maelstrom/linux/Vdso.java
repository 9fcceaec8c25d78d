package dev.faultline.maelstrom.linux;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * Replaces the vDSO of Linux, the library through which programs read clocks without a system call.
 * Its {@code clock_gettime} counts up from the times that the supervisor has last written, and
 * makes the system call after {@link #READINGS} readings. More than half of the calls of a Go
 * program read a clock, and each would otherwise stop it.
 */
public final class Vdso {
  public static final int READINGS = 25;
  public static final int NANOS_PER_READING = 10;

  /** The number of clock ids, from zero, that it can read. */
  public static final int CLOCKS = 8;

  /** At {@link #CODE}. The state has the elapsed time, its limit, and a time for each clock. */
  private static final String CLOCK_GETTIME =
      """
      4c8d05f90b0000  lea  r8, [state]
      89ff            mov  edi, edi
      83ff07          cmp  edi, 7
      772e            ja   slow
      498b4cf810      mov  rcx, [r8 + 16 + 8*rdi]
      4885c9          test rcx, rcx
      7424            jz   slow
      498b00          mov  rax, [r8]
      493b4008        cmp  rax, [r8 + 8]
      731b            jae  slow
      4983000a        add  qword [r8], 10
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
      """;

  // The layout of the ELF image.
  private static final int SEGMENTS = 0x40;
  private static final int DYNAMIC = 0x100;
  private static final int HASH_TABLE = 0x200;
  private static final int SYMBOLS = 0x280;
  private static final int SYMBOL_VERSIONS = 0x2c0;
  private static final int VERSION_DEFINITION = 0x2d0;
  private static final int STRINGS = 0x300;
  private static final int CODE = 0x400;

  private static final String NAMES = "\0linux-vdso.so.1\0__vdso_clock_gettime\0LINUX_2.6\0";
  private static final int VERSION_HASH = 0x3ae75f6;
  private static final short VERSION_INDEX = 2;
  private static final int SYMBOL_BYTES = 24;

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

  /** Returns the smallest shared library in which the loaders of glibc, musl and Go find it. */
  static ByteBuffer image() {
    ByteBuffer elf = TraceeMemory.allocate(SupportMemory.PAGE_BYTES);
    putHeader(elf);
    elf.position(SEGMENTS);
    putSegment(elf, /* PT_LOAD */ 1, 0, elf.limit());
    putSegment(elf, /* PT_DYNAMIC */ 2, DYNAMIC, HASH_TABLE - DYNAMIC);
    elf.position(DYNAMIC).putLong(/* DT_HASH */ 4).putLong(HASH_TABLE);
    elf.putLong(/* DT_STRTAB */ 5).putLong(STRINGS).putLong(/* DT_SYMTAB */ 6).putLong(SYMBOLS);
    elf.putLong(/* DT_SONAME */ 14).putLong(NAMES.indexOf("linux"));
    elf.putLong(/* DT_VERSYM */ 0x6fff_fff0).putLong(SYMBOL_VERSIONS);
    elf.putLong(/* DT_VERDEF */ 0x6fff_fffc).putLong(VERSION_DEFINITION);
    putSymbol(elf);
    elf.put(STRINGS, NAMES.getBytes(StandardCharsets.US_ASCII));
    elf.position(CODE);
    CLOCK_GETTIME
        .lines()
        .forEach(line -> elf.put(HexFormat.of().parseHex(line, 0, line.indexOf(' '))));
    return elf;
  }

  private static void putSymbol(ByteBuffer elf) {
    // One bucket, which leads to the second of two symbols.
    elf.position(HASH_TABLE).putInt(1).putInt(2).putInt(1);
    elf.position(SYMBOLS + SYMBOL_BYTES).putInt(NAMES.indexOf("__vdso"));
    elf.putShort(/* a global function */ (short) 0x12)
        .putShort(/* defined */ (short) 1)
        .putLong(CODE);
    elf.putShort(SYMBOL_VERSIONS + Short.BYTES, VERSION_INDEX);
    // An Elf64_Verdef, followed by its one name.
    elf.position(VERSION_DEFINITION).putInt(1).putShort(VERSION_INDEX).putShort((short) 1);
    elf.putInt(VERSION_HASH).putInt(20).putInt(0).putInt(NAMES.indexOf("LINUX"));
  }

  private static void putHeader(ByteBuffer elf) {
    elf.put("\177ELF".getBytes(StandardCharsets.US_ASCII));
    elf.put(
        new byte[] {
          /* 64 bits */
          2, /* little-endian */ 1, /* version */ 1
        });
    elf.position(16)
        .putShort(/* ET_DYN */ (short) 3)
        .putShort(/* EM_X86_64 */ (short) 62)
        .putInt(1);
    elf.putLong(/* entry */ 0).putLong(SEGMENTS);
    // The sizes of this header and of a segment's, and the number of segments.
    elf.position(52).putShort((short) 64).putShort((short) 56).putShort((short) 2);
  }

  private static void putSegment(ByteBuffer elf, int type, int offset, int length) {
    elf.putInt(type).putInt(/* readable and executable */ 5);
    elf.putLong(offset).putLong(offset).putLong(offset);
    elf.putLong(length).putLong(length).putLong(/* alignment */ Long.BYTES);
  }
}
