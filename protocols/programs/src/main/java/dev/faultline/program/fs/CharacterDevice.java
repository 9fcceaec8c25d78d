package dev.faultline.program.fs;

import dev.faultline.program.kernel.FileDescriptorTarget;
import dev.faultline.program.kernel.SimulatedKernel;
import dev.faultline.program.storage.PathNames;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** The character devices that programs open by name. */
final class CharacterDevice extends FileDescriptorTarget {
  private final Optional<RandomGenerator> source;
  private final Optional<FileDescriptorTarget> sink;

  private CharacterDevice(
      SimulatedKernel kernel,
      Optional<RandomGenerator> source,
      Optional<FileDescriptorTarget> sink) {
    super(kernel);
    this.source = source;
    this.sink = sink;
  }

  static Optional<FileDescriptorTarget> open(SimulatedKernel kernel, String path) {
    return switch (PathNames.canonical(path)) {
      case "/dev/null" ->
          Optional.of(new CharacterDevice(kernel, Optional.empty(), Optional.empty()));
      case "/dev/random", "/dev/urandom" ->
          Optional.of(
              new CharacterDevice(kernel, Optional.of(kernel.random(path)), Optional.empty()));
      case "/dev/stdout" ->
          Optional.of(
              new CharacterDevice(
                  kernel, Optional.empty(), Optional.of(kernel.descriptors().get(1))));
      case "/dev/stderr" ->
          Optional.of(
              new CharacterDevice(
                  kernel, Optional.empty(), Optional.of(kernel.descriptors().get(2))));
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
