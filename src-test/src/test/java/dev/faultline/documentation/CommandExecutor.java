package dev.faultline.documentation;

import dev.faultline.cli.CommandJvm;
import dev.faultline.cli.InProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A folder that looks like a checkout, in which the commands of the documentation are typed. The
 * program and its jars are the classes of this build.
 */
final class CommandExecutor implements AutoCloseable {
  /** How the documentation calls the jars of the program. */
  static final String JARS = "scenarios/target/dist/faultline/lib/*";

  /** A shell word, which may join quoted and plain parts. */
  private static final Pattern WORD = Pattern.compile("(?:'[^']*+'|\"[^\"]*+\"|\\\\.|\\S)++");

  private static final Pattern QUOTED = Pattern.compile("'([^']*)'|\"([^\"]*)\"|\\\\(.)");

  /** A reader's terminal shows a bar instead, and the order of these lines depends on timing. */
  private static final Pattern PROGRESS =
      Pattern.compile("(?m)^faultline: (progress|after [^:]+): .*\\R");

  private static final List<String> JVM_OPTIONS =
      List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED");
  private static final Path LIBRARY = Path.of("scenarios/library");

  /** The folders of the checkout that commands read, but never write. */
  private static final List<Path> LINKED =
      List.of(Path.of("docs/examples"), Path.of("src-test/guests"));

  private final Path folder;
  private final CommandJvm shared;
  private int lastExit;

  CommandExecutor(Path folder) throws IOException {
    this.folder = folder;
    try (Stream<Path> library = Files.walk(Page.ROOT.resolve(LIBRARY))) {
      for (Path file : library.filter(Files::isRegularFile).toList()) {
        write(Page.ROOT.relativize(file).toString(), Files.readString(file));
      }
    }
    this.shared = new CommandJvm(folder, LIBRARY, JVM_OPTIONS);
  }

  /** Removes everything but the library, so that no page depends on what another one left. */
  void clear() throws IOException {
    Path library = folder.resolve(LIBRARY);
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        if (!file.startsWith(library) && !library.startsWith(file)) {
          Files.delete(file);
        }
      }
    }
    for (Path linked : LINKED) {
      Files.createDirectories(folder.resolve(linked).getParent());
      Files.createSymbolicLink(folder.resolve(linked), Page.ROOT.resolve(linked));
    }
  }

  /** Copies the files that pages and commands have written so far. */
  Snapshot snapshot() throws IOException {
    Map<Path, byte[]> contents = new LinkedHashMap<>();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (!file.startsWith(folder.resolve(LIBRARY))) {
          contents.put(file, Files.readAllBytes(file));
        }
      }
    }
    return new Snapshot(contents, lastExit);
  }

  /** Undoes all that has happened since the snapshot. */
  void restore(Snapshot snapshot) throws IOException {
    clear();
    for (Map.Entry<Path, byte[]> file : snapshot.files().entrySet()) {
      Files.createDirectories(file.getKey().getParent());
      Files.write(file.getKey(), file.getValue());
    }
    lastExit = snapshot.lastExit();
  }

  record Snapshot(Map<Path, byte[]> files, int lastExit) {}

  @Override
  public void close() {
    shared.close();
    // JUnit warns of each link that it deletes.
    LINKED.forEach(linked -> folder.resolve(linked).toFile().delete());
  }

  /**
   * What a command did.
   *
   * @param output what it printed, errors included
   */
  record Done(int exit, String output) {}

  void write(String file, String text) throws IOException {
    Path path = folder.resolve(file);
    Files.createDirectories(path.getParent());
    Files.writeString(path, text);
  }

  /** Applies one hunk of a diff, whose old lines must be in the file. */
  void edit(String file, List<String> hunk) throws IOException {
    String text = Files.readString(folder.resolve(file));
    String before = without('+', hunk);
    if (!text.contains(before)) {
      throw new IllegalArgumentException(file + " does not contain:\n" + before);
    }
    write(file, text.replace(before, without('-', hunk)));
  }

  private static String without(char marker, List<String> hunk) {
    return hunk.stream()
        .filter(line -> line.charAt(0) != marker)
        .map(line -> line.substring(1) + "\n")
        .collect(Collectors.joining());
  }

  /** Types a command, as a shell would take it. */
  Done type(String command) throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(words(command));
    // The program prints the full path of the compiler.
    words.set(0, words.getFirst().replaceFirst(".*/javac$", "javac"));
    Done done =
        switch (words.get(0)) {
          case "echo" -> new Done(0, lastExit + "\n");
          case "./faultline" -> run(words.subList(1, words.size()));
          case "javac", "jar" -> start(tool(words));
          default -> throw new IllegalArgumentException("no test can run: " + command);
        };
    lastExit = done.exit();
    return new Done(done.exit(), PROGRESS.matcher(done.output()).replaceAll(""));
  }

  static List<String> words(String command) {
    return WORD.matcher(command)
        .results()
        .map(word -> QUOTED.matcher(word.group()).replaceAll("$1$2$3"))
        .toList();
  }

  /** The classes of a user stay loaded, and may change between commands: those get a fresh JVM. */
  private Done run(List<String> arguments) throws IOException, InterruptedException {
    if (arguments.stream().anyMatch(word -> word.matches("(--classpath|-cp)(=.*)?"))) {
      return start(faultline(arguments));
    }
    int from = arguments.indexOf("<");
    InProcess.Done done =
        from < 0
            ? shared.run("", arguments)
            : shared.run(
                Files.readString(folder.resolve(arguments.get(from + 1))),
                arguments.subList(0, from));
    return new Done(done.exit(), done.output());
  }

  private static List<String> faultline(List<String> arguments) {
    List<String> command = new ArrayList<>();
    command.add(ofJdk("java"));
    command.addAll(JVM_OPTIONS);
    command.addAll(
        List.of(
            "-Dstdout.encoding=UTF-8",
            "-Dstderr.encoding=UTF-8",
            "-Dfaultline.command=./faultline",
            "-Dfaultline.library=" + LIBRARY,
            "-cp",
            System.getProperty("java.class.path"),
            "dev.faultline.cli.Main"));
    command.addAll(arguments);
    return command;
  }

  private static List<String> tool(List<String> words) {
    List<String> command = new ArrayList<>(words);
    command.set(0, ofJdk(words.get(0)));
    JVM_OPTIONS.forEach(option -> command.add(1, "-J" + option));
    command.replaceAll(word -> word.equals(JARS) ? System.getProperty("java.class.path") : word);
    return command;
  }

  private static String ofJdk(String tool) {
    return Path.of(System.getProperty("java.home"), "bin", tool).toString();
  }

  /** Two last words may say which file the command reads: {@code < steps.txt}. */
  private Done start(List<String> words) throws IOException, InterruptedException {
    int from = words.indexOf("<");
    ProcessBuilder builder =
        new ProcessBuilder(from < 0 ? words : words.subList(0, from))
            .directory(folder.toFile())
            .redirectErrorStream(true);
    if (from >= 0) {
      builder.redirectInput(folder.resolve(words.get(from + 1)).toFile());
    }
    Process process = builder.start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Done(process.waitFor(), output);
  }
}
