package dev.faultline.maelstrom.linux;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * An ELF library with one function. It is the smallest in which the loaders of glibc, musl and Go
 * find that function, and fills one page.
 *
 * @param listing the function's machine code: in each line the bytes, and then the instruction
 */
record SharedLibrary(String name, String function, String version, String listing) {
  static final int CODE = 0x400;

  private static final int SEGMENTS = 0x40;
  private static final int DYNAMIC = 0x100;
  private static final int HASH_TABLE = 0x200;
  private static final int SYMBOLS = 0x280;
  private static final int SYMBOL_VERSIONS = 0x2c0;
  private static final int VERSION_DEFINITION = 0x2d0;
  private static final int STRINGS = 0x300;

  private static final int SYMBOL_BYTES = 24;
  private static final short VERSION_INDEX = 2;
  private static final int EXECUTE = 1;
  private static final int WRITE = 2;
  private static final int READ = 4;

  /**
   * @param isWritable whether the loader may relocate it in place, as glibc before 2.35 does with a
   *     file
   */
  ByteBuffer image(boolean isWritable) {
    ByteBuffer elf = TraceeMemory.allocate(SupportMemory.PAGE_BYTES);
    int access = READ | (isWritable ? WRITE : 0);
    putHeader(elf);
    elf.position(SEGMENTS);
    putSegment(elf, /* PT_LOAD */ 1, access | EXECUTE, 0, elf.limit());
    putSegment(elf, /* PT_DYNAMIC */ 2, access, DYNAMIC, HASH_TABLE - DYNAMIC);
    putSegment(elf, /* PT_GNU_STACK */ 0x6474_e551, READ | WRITE, 0, 0);
    putDynamicSection(elf);
    putSymbol(elf);
    elf.put(STRINGS + 1, TraceeMemory.terminated(String.join("\0", name, function, version)));
    elf.position(CODE);
    listing.lines().forEach(line -> elf.put(HexFormat.of().parseHex(line, 0, line.indexOf(' '))));
    return elf.rewind();
  }

  private static void putHeader(ByteBuffer elf) {
    elf.put("\177ELF".getBytes(StandardCharsets.US_ASCII));
    elf.put(
        new byte[] {
          /* 64 bits */
          2, /* little-endian */ 1, /* version */ 1
        });
    elf.position(16).putShort(/* ET_DYN */ (short) 3).putShort(/* EM_X86_64 */ (short) 62);
    elf.putInt(/* version */ 1).putLong(/* entry */ 0).putLong(SEGMENTS);
    // The sizes of this header and of a segment's, and the number of segments.
    elf.position(52).putShort((short) 64).putShort((short) 56).putShort((short) 3);
  }

  private static void putSegment(ByteBuffer elf, int type, int access, int offset, int length) {
    elf.putInt(type).putInt(access).putLong(offset).putLong(offset).putLong(offset);
    elf.putLong(length).putLong(length).putLong(/* alignment */ SupportMemory.PAGE_BYTES);
  }

  private static void putDynamicSection(ByteBuffer elf) {
    elf.position(DYNAMIC).putLong(/* DT_HASH */ 4).putLong(HASH_TABLE);
    elf.putLong(/* DT_STRTAB */ 5).putLong(STRINGS);
    elf.putLong(/* DT_STRSZ */ 10).putLong(CODE - STRINGS);
    elf.putLong(/* DT_SYMTAB */ 6).putLong(SYMBOLS);
    elf.putLong(/* DT_SONAME */ 14).putLong(1);
    elf.putLong(/* DT_VERSYM */ 0x6fff_fff0).putLong(SYMBOL_VERSIONS);
    elf.putLong(/* DT_VERDEF */ 0x6fff_fffc).putLong(VERSION_DEFINITION);
  }

  private void putSymbol(ByteBuffer elf) {
    int functionOffset = name.length() + 2;
    // One bucket, which leads to the second of two symbols.
    elf.position(HASH_TABLE).putInt(1).putInt(2).putInt(1);
    elf.position(SYMBOLS + SYMBOL_BYTES).putInt(functionOffset);
    elf.putShort(/* a global function */ (short) 0x12).putShort(/* defined */ (short) 1);
    elf.putLong(CODE);
    elf.putShort(SYMBOL_VERSIONS + Short.BYTES, VERSION_INDEX);
    // An Elf64_Verdef, followed by its one name.
    elf.position(VERSION_DEFINITION).putInt(1).putShort(VERSION_INDEX).putShort((short) 1);
    elf.putInt(hash(version)).putInt(20).putInt(0).putInt(functionOffset + function.length() + 1);
  }

  /** The hash function of the System V ABI. */
  private static int hash(String text) {
    int hash = 0;
    for (int i = 0; i < text.length(); i++) {
      hash = (hash << 4) + text.charAt(i);
      hash = (hash ^ ((hash >>> 24) & 0xf0)) & 0x0fff_ffff;
    }
    return hash;
  }
}
