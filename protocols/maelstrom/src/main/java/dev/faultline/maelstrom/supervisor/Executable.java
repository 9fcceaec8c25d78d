package dev.faultline.maelstrom.supervisor;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the file that a command runs, and says why it cannot be run. */
final class Executable {
  private static final int HEADER_BYTES = 256;
  private static final String ELF_MAGIC = "\177ELF";
  private static final int ELF_MACHINE_OFFSET = 18;
  private static final char ELF_X86_64 = 62;
  private static final Pattern SOURCE_FILE = Pattern.compile(".*\\.(go|rs|c|cc|cpp|zig)");

  private Executable() {}

  /**
   * Returns the command with the absolute path of its program.
   *
   * @throws IllegalArgumentException if that is no program for this machine
   */
  static List<String> resolve(List<String> command, Path directory, String searchPath) {
    String name = command.getFirst();
    Path file = find(name, directory, searchPath);
    if (Files.isDirectory(file)) {
      throw new IllegalArgumentException(name + " is a folder; expected an executable file");
    } else if (SOURCE_FILE.matcher(name).matches()
        && Files.isRegularFile(file)
        && !Files.isExecutable(file)) {
      throw new IllegalArgumentException(
          name
              + " is source code; build it, and name the binary"
              + (name.endsWith(".go") ? ": go build -o node ." : ""));
    } else if (!Files.isRegularFile(file) || !Files.isExecutable(file)) {
      throw new IllegalArgumentException(
          name + " is not executable; run chmod +x on it, or put its interpreter before it");
    }
    String header = header(name, file);
    List<String> resolved = new ArrayList<>();
    if (header.startsWith("#!")) {
      checkInterpreter(name, header.split("\n", 2)[0].substring(2), searchPath);
    } else if (name.endsWith(".sh")) {
      resolved.add("/bin/sh"); // As the JDK does for Maelstrom.
    } else if (!header.startsWith(ELF_MAGIC)
        || header.length() <= ELF_MACHINE_OFFSET
        || header.charAt(ELF_MACHINE_OFFSET) != ELF_X86_64) {
      throw new IllegalArgumentException(
          name + " is neither a binary for Linux on x86-64 nor a script that begins with #!");
    }
    resolved.add(file.toString());
    resolved.addAll(command.subList(1, command.size()));
    return resolved;
  }

  private static Path find(String name, Path directory, String searchPath) {
    Path local = directory.resolve(name).normalize();
    if (name.contains("/") || Files.isRegularFile(local)) {
      if (!Files.exists(local)) {
        throw new IllegalArgumentException("there is no file " + local);
      }
      return local;
    }
    return search(name, searchPath)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "there is no program " + name + " in " + directory + " or on the PATH"));
  }

  private static Optional<Path> search(String name, String searchPath) {
    return Stream.of(searchPath.split(":"))
        .filter(folder -> folder.startsWith("/"))
        .map(folder -> Path.of(folder, name))
        .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
        .findFirst();
  }

  private static void checkInterpreter(String name, String line, String searchPath) {
    if (line.endsWith("\r")) {
      throw new IllegalArgumentException(
          name + " has Windows line endings, which break its #! line; convert it with dos2unix");
    }
    String[] words = line.strip().split("\\s+");
    boolean isSearched =
        words[0].endsWith("/env") && words.length == 2 && words[1].matches("\\w[\\w.-]*");
    if (isSearched ? search(words[1], searchPath).isEmpty() : !new File(words[0]).canExecute()) {
      throw new IllegalArgumentException(
          "%s needs the interpreter %s, which is not %s"
              .formatted(
                  name, words[isSearched ? 1 : 0], isSearched ? "on the PATH" : "installed"));
    }
  }

  private static String header(String name, Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(HEADER_BYTES);
      boolean isScript = bytes.length > 0 && bytes[0] == '#';
      return new String(bytes, isScript ? StandardCharsets.UTF_8 : StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      throw new IllegalArgumentException("cannot read " + name, e);
    }
  }
}
