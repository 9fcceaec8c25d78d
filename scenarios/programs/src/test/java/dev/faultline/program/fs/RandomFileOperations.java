package dev.faultline.program.fs;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.faultline.program.InGuest;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Performs seeded operations in a folder, and describes the result of each. */
final class RandomFileOperations {
  private static final List<String> NAMES =
      List.of("a", "b", "c", "d", "a", "b", "d/a", "d/b", "a/b", "d/a/c", "d/../a", "./b");
  private static final List<OpenOption> OPTIONS =
      List.of(READ, WRITE, CREATE, READ, WRITE, APPEND, CREATE_NEW, TRUNCATE_EXISTING);

  private final Path root;
  private final SplittableRandom random;
  private RandomAccessFile file;
  private FileChannel channel;

  private RandomFileOperations(Path root, int seed) throws IOException {
    this.root = root;
    this.random = new SplittableRandom(seed);
    this.file = new RandomAccessFile(root.resolve("a").toFile(), "rw");
    this.channel = FileChannel.open(root.resolve("a"), READ, WRITE);
    Files.createDirectory(root.resolve("d"));
  }

  public static void main(String[] arguments) throws IOException {
    run(Path.of("/tmp")).forEach(System.out::println);
    InGuest.hang();
  }

  static List<String> run(Path folder) throws IOException {
    List<String> results = new ArrayList<>();
    for (int seed = 0; seed < 30; seed++) {
      RandomFileOperations operations =
          new RandomFileOperations(Files.createDirectory(folder.resolve("seed" + seed)), seed);
      for (int step = 0; step < 150; step++) {
        results.add(operations.step().replace(folder.toString(), ""));
      }
      operations.file.close();
      operations.channel.close();
    }
    return results;
  }

  private String step() {
    int kind = random.nextInt(37);
    Path path = path();
    Path other = path();
    String call = kind + " " + path + " " + other + ": ";
    try {
      return call + (kind < 22 ? onPath(kind, path, other) : onOpenFile(kind));
    } catch (IOException | IllegalArgumentException | IllegalStateException e) {
      return call + e;
    }
  }

  private Path path() {
    return root.resolve(NAMES.get(random.nextInt(NAMES.size())));
  }

  private byte[] data() {
    int length = random.nextInt(700);
    return random.nextInt(5) == 0 ? new byte[length] : InGuest.pattern(length);
  }

  private Object onPath(int kind, Path path, Path other) throws IOException {
    File old = path.toFile();
    return switch (kind) {
      case 0 -> Files.write(path, data());
      case 1 -> Arrays.hashCode(Files.readAllBytes(path));
      case 2 -> Files.createDirectory(path);
      case 3 -> Files.deleteIfExists(path);
      case 4 -> Files.move(path, other);
      case 5 -> Files.move(path, other, StandardCopyOption.ATOMIC_MOVE);
      case 6 -> Files.move(path, other, StandardCopyOption.REPLACE_EXISTING);
      case 7 ->
          Files.copy(
              path, other, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
      case 8 -> Files.createLink(path, other);
      case 9 -> Files.isSameFile(path, other);
      case 10 -> path.toRealPath();
      case 11 ->
          Files.isDirectory(path)
              ? "directory"
              : Files.size(path) + " " + Files.getAttribute(path, "unix:nlink");
      case 12 -> old.createNewFile();
      case 13 -> old.mkdir();
      case 14 -> old.delete();
      case 15 -> old.renameTo(other.toFile());
      case 16 ->
          List.of(old.exists(), old.isFile(), old.canWrite(), old.canExecute(), old.list() == null);
      case 17 -> {
        try (Stream<Path> entries = Files.list(path)) {
          yield entries.sorted().toList();
        }
      }
      case 18 -> {
        try (FileOutputStream out = new FileOutputStream(old, random.nextBoolean())) {
          out.write(data());
          out.write(7);
          yield out.getChannel().position();
        }
      }
      case 19 -> {
        try (FileInputStream in = new FileInputStream(old)) {
          yield List.of(
              in.available(),
              in.read(),
              in.skip(random.nextInt(-20, 300)),
              Arrays.hashCode(in.readAllBytes()));
        }
      }
      case 20 -> {
        RandomAccessFile previous = file;
        file = new RandomAccessFile(old, random.nextInt(4) == 0 ? "r" : "rw");
        previous.close();
        yield file.length();
      }
      default -> Files.isDirectory(path) ? "directory" : openChannel(path);
    };
  }

  private long openChannel(Path path) throws IOException {
    FileChannel previous = channel;
    channel =
        FileChannel.open(
            path,
            random.ints(3, 0, OPTIONS.size()).mapToObj(OPTIONS::get).toArray(OpenOption[]::new));
    previous.close();
    return channel.size();
  }

  private Object onOpenFile(int kind) throws IOException {
    byte[] data = data();
    ByteBuffer buffer = ByteBuffer.wrap(data);
    int offset = random.nextInt(1000);
    Object result =
        switch (kind) {
          case 22 -> {
            file.seek(offset);
            yield file.read();
          }
          case 23 -> {
            file.write(data);
            yield "written";
          }
          case 24 -> {
            file.setLength(offset);
            yield "resized";
          }
          case 25 -> file.read(data);
          case 26 -> channel.read(buffer);
          case 27 -> channel.write(buffer);
          case 28 -> channel.read(buffer, offset);
          case 29 -> channel.write(buffer, offset);
          case 30 -> channel.read(new ByteBuffer[] {ByteBuffer.allocate(9), buffer});
          case 31 -> channel.write(new ByteBuffer[] {ByteBuffer.wrap(data()), buffer});
          case 32 -> channel.truncate(offset).size();
          case 33 -> channel.position(offset).size();
          case 34 ->
              channel.transferFrom(
                  Channels.newChannel(new ByteArrayInputStream(data)), offset, 300);
          case 35 ->
              channel.map(FileChannel.MapMode.READ_WRITE, offset, data.length).put(data).position();
          default ->
              channel.map(FileChannel.MapMode.READ_ONLY, offset, data.length).get(data).position();
        };
    return List.of(
        result,
        Arrays.hashCode(data),
        file.getFilePointer(),
        file.length(),
        channel.position(),
        channel.size());
  }
}
