package dev.faultline.maelstrom.linux;

import java.util.ArrayList;
import java.util.List;

/** The pipes of a program's standard input, output and error. */
public record StandardPipes(Pipe input, Pipe output, Pipe error) {
  /** The input has the usual capacity. The others stay empty, and have the least. */
  private static final int[] CAPACITIES = {1 << 16, Descriptor.PIPE_BUF, Descriptor.PIPE_BUF};

  public static StandardPipes open(Libc libc) {
    List<Pipe> pipes = new ArrayList<>();
    try {
      for (int capacity : CAPACITIES) {
        pipes.add(Pipe.open(libc, capacity));
      }
    } catch (SystemCallException e) {
      pipes.forEach(pipe -> pipe.close(libc));
      throw e;
    }
    return new StandardPipes(pipes.get(0), pipes.get(1), pipes.get(2));
  }

  /** Returns the ends that become the program's descriptors 0, 1 and 2. */
  int[] childEnds() {
    return new int[] {input.readEnd(), output.writeEnd(), error.writeEnd()};
  }

  public void close(Libc libc) {
    List.of(input, output, error).forEach(pipe -> pipe.close(libc));
  }
}
