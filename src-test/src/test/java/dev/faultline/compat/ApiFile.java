package dev.faultline.compat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The content of a signature file.
 *
 * @param types for the name of each type, the lines of {@link Signatures} that are promised
 */
record ApiFile(Map<String, Set<String>> types) {
  static final Path PINNED = Release.COMPAT.resolve("api.txt");

  static ApiFile read(Path file) {
    Map<String, Set<String>> types = new TreeMap<>();
    Set<String> members = new TreeSet<>();
    for (String line : Release.lines(file)) {
      if (line.startsWith(" ")) {
        members.add(line.strip());
      } else {
        members = new TreeSet<>();
        types.put(line, members);
      }
    }
    return new ApiFile(types);
  }

  static ApiFile of(List<Class<?>> classes) {
    Map<String, Set<String>> types = new TreeMap<>();
    classes.forEach(type -> types.put(type.getName(), Signatures.of(type)));
    return new ApiFile(types);
  }

  /** Returns the promises that the classes on the class path no longer keep. */
  List<String> incompatibilities() {
    List<String> broken = new ArrayList<>();
    types.forEach((name, lines) ->
        DeclaredApi.find(name)
            .map(type -> Signatures.incompatibilities(lines, type))
            .orElse(List.of("removed"))
            .forEach(problem -> broken.add(name + ": " + problem)));
    return broken;
  }

  String text() {
    StringBuilder text = new StringBuilder();
    types.forEach((name, lines) -> {
      text.append(name).append('\n');
      lines.forEach(line -> text.append("  ").append(line).append('\n'));
    });
    return text.toString();
  }
}
