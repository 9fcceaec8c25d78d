package dev.faultline.program.main;

import dev.faultline.program.wire.WireDecoder;
import dev.faultline.program.wire.WireEncoder;
import dev.faultline.program.wire.WorkerCommand;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** A worker's standard input and output, which lead to the JVM that started it. */
final class CommandPipe {
  private final DataInputStream in;
  private final OutputStream out;
  private final WireDecoder decoder = new WireDecoder(CommandPipe.class.getClassLoader());
  private final WireEncoder encoder = new WireEncoder();

  CommandPipe(InputStream in, OutputStream out) {
    this.in = new DataInputStream(in);
    this.out = out;
  }

  WorkerCommand read() throws IOException {
    return (WorkerCommand) decoder.readFrame(in, System.err);
  }

  boolean hasCommand() throws IOException {
    return in.available() > 0;
  }

  void write(Record response) throws IOException {
    encoder.writeFrame(response, out);
  }
}
