package dev.faultline.program.kernel;

import dev.faultline.program.bridge.JdkInternals;
import java.io.FileDescriptor;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The open file descriptors of a process. The standard streams have their usual numbers, and the
 * others lie above all real ones, which a guest has only for reading the JDK and its class path.
 */
public final class DescriptorTable {

  private static final int FIRST = 1 << 30;
  public static final int MAX_OPEN = 65_536;

  private final Map<Integer, FileDescriptorTarget> open = new LinkedHashMap<>();
  private int next = FIRST;

  public int add(FileDescriptorTarget descriptor) throws IOException {
    if (open.size() >= MAX_OPEN) {
      throw new IOException("Too many open files");
    }
    open.put(next, descriptor);
    return next++;
  }

  public void addStandardStreams(
      FileDescriptorTarget in, FileDescriptorTarget out, FileDescriptorTarget err) {
    open.put(0, in);
    open.put(1, out);
    open.put(2, err);
  }

  /**
   * Returns a simulated descriptor, or throws {@link RunOriginalMethodException} for a real or
   * closed one.
   */
  public FileDescriptorTarget get(int number) {
    FileDescriptorTarget found = open.get(number);
    if (found == null) {
      throw new RunOriginalMethodException();
    }
    return found;
  }

  public FileDescriptorTarget get(FileDescriptor descriptor) {
    return get(JdkInternals.number(descriptor));
  }

  public void close(int number) {
    get(number).close();
    // The real standard streams connect the worker to the simulator, so their numbers stay taken.
    if (number >= FIRST) {
      open.remove(number);
    }
  }

  public void closeAll() {
    List.copyOf(open.values()).forEach(FileDescriptorTarget::close);
  }

  public int size() {
    return open.size();
  }
}
