package dev.faultline.maelstrom.linux;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/** The memory of a traced thread. An invalid address makes its system call fail with EFAULT. */
public final class TraceeMemory {
  private static final int PAGE_BYTES = SupportMemory.PAGE_BYTES;
  private static final int MAX_PATH_BYTES = 4096;

  private final Libc libc;
  private final int threadId;

  TraceeMemory(Libc libc, int threadId) {
    this.libc = libc;
    this.threadId = threadId;
  }

  /** Returns a buffer for a structure, in the byte order of the machine. */
  public static ByteBuffer allocate(int length) {
    return ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
  }

  public ByteBuffer read(long address, int length) {
    return ByteBuffer.wrap(readBytes(address, length)).order(ByteOrder.LITTLE_ENDIAN);
  }

  public byte[] readBytes(long address, int length) {
    byte[] bytes = new byte[length];
    for (int done = 0; done < length; done += Libc.BUFFER_BYTES) {
      int part = Math.min(length - done, Libc.BUFFER_BYTES);
      transfer(Syscall.PROCESS_VM_READV, address + done, part);
      libc.buffer().get(0, bytes, done, part);
    }
    return bytes;
  }

  public void write(long address, byte[] bytes) {
    write(address, ByteBuffer.wrap(bytes));
  }

  /** Writes all of a buffer, whatever its position. */
  public void write(long address, ByteBuffer bytes) {
    for (int done = 0; done < bytes.limit(); done += Libc.BUFFER_BYTES) {
      int part = Math.min(bytes.limit() - done, Libc.BUFFER_BYTES);
      libc.buffer().put(0, bytes, done, part);
      transfer(Syscall.PROCESS_VM_WRITEV, address + done, part);
    }
  }

  public int readInt(long address) {
    return read(address, Integer.BYTES).getInt(0);
  }

  public long readLong(long address) {
    return read(address, Long.BYTES).getLong(0);
  }

  public void writeInt(long address, int value) {
    write(address, allocate(Integer.BYTES).putInt(value));
  }

  public void writeLongs(long address, long... values) {
    ByteBuffer bytes = allocate(values.length * Long.BYTES);
    bytes.asLongBuffer().put(values);
    write(address, bytes);
  }

  /** Reads a path that ends with a zero byte. */
  public String readPath(long address) {
    ByteArrayOutputStream path = new ByteArrayOutputStream();
    while (path.size() < MAX_PATH_BYTES) {
      long next = address + path.size();
      // The following page may not be mapped.
      byte[] part = readBytes(next, PAGE_BYTES - (int) (next & (PAGE_BYTES - 1)));
      for (int i = 0; i < part.length; i++) {
        if (part[i] == 0) {
          path.write(part, 0, i);
          return path.toString(StandardCharsets.UTF_8);
        }
      }
      path.writeBytes(part);
    }
    throw new ErrnoException(Errno.ENAMETOOLONG);
  }

  /** Returns the bytes of a text with the zero that ends it. */
  public static byte[] terminated(String text) {
    return (text + '\0').getBytes(StandardCharsets.UTF_8);
  }

  private void transfer(Syscall direction, long address, int length) {
    long result = libc.transfer(direction, threadId, address, length);
    if (result != length) {
      if (result != -Errno.EFAULT) {
        Errno.check(result, direction.toString());
      }
      throw new ErrnoException(Errno.EFAULT);
    }
  }
}
