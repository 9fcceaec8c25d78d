package dev.faultline.program.fs;

import dev.faultline.program.kernel.Descriptor;
import dev.faultline.program.kernel.Kernel;
import dev.faultline.program.storage.PathNames;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** The character devices that programs open by name. */
final class Device extends Descriptor {
  private final Optional<RandomGenerator> source;
  private final Optional<Descriptor> sink;

  private Device(Kernel kernel, Optional<RandomGenerator> source, Optional<Descriptor> sink) {
    super(kernel);
    this.source = source;
    this.sink = sink;
  }

  static Optional<Descriptor> open(Kernel kernel, String path) {
    return switch (PathNames.canonical(path)) {
      case "/dev/null" -> Optional.of(new Device(kernel, Optional.empty(), Optional.empty()));
      case "/dev/random", "/dev/urandom" ->
          Optional.of(new Device(kernel, Optional.of(kernel.random(path)), Optional.empty()));
      case "/dev/stdout" ->
          Optional.of(
              new Device(kernel, Optional.empty(), Optional.of(kernel.descriptors().get(1))));
      case "/dev/stderr" ->
          Optional.of(
              new Device(kernel, Optional.empty(), Optional.of(kernel.descriptors().get(2))));
      default -> Optional.empty();
    };
  }

  @Override
  public int read(ByteBuffer target) {
    if (source.isEmpty()) {
      return EOF;
    }
    byte[] bytes = new byte[target.remaining()];
    source.get().nextBytes(bytes);
    target.put(bytes);
    return bytes.length;
  }

  @Override
  public int write(ByteBuffer bytes) throws IOException {
    if (sink.isPresent()) {
      return sink.get().write(bytes);
    }
    int count = bytes.remaining();
    bytes.position(bytes.limit());
    return count;
  }
}
