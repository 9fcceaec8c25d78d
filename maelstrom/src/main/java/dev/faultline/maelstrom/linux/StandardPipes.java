package dev.faultline.maelstrom.linux;

import java.util.List;

/** The pipes of a program's standard input, output and error. */
public record StandardPipes(Pipe input, Pipe output, Pipe error) {
  public static StandardPipes open(Libc libc) {
    return new StandardPipes(Pipe.open(libc), Pipe.open(libc), Pipe.open(libc));
  }

  /** Returns the ends that become the program's descriptors 0, 1 and 2. */
  int[] childEnds() {
    return new int[] {input.readEnd(), output.writeEnd(), error.writeEnd()};
  }

  public void close(Libc libc) {
    List.of(input, output, error).forEach(pipe -> pipe.close(libc));
  }
}
