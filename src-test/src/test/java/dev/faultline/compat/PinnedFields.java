package dev.faultline.compat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The JSON fields and CSV columns of the releases. Each line of their files has the name of an
 * output, a field, and the cases of {@link Outputs} that show it, separated by tabs.
 */
final class PinnedFields {
  private static final String FILE = "fields.txt";
  private static final String ALL_PROTOCOLS = "*";

  private final List<String[]> lines;

  PinnedFields(List<String> lines) {
    this.lines = lines.stream().map(line -> line.split("\t")).toList();
  }

  static PinnedFields released() {
    return new PinnedFields(
        Release.ALL.stream()
            .map(release -> release.file(FILE))
            .filter(Files::exists)
            .flatMap(file -> Release.lines(file).stream())
            .toList());
  }

  /** Prints the file of fields, for the folder of a new release. */
  public static void main(String[] arguments) throws IOException {
    Map<String, List<String>> casesByField = new TreeMap<>();
    for (String name : Outputs.cases()) {
      Outputs.of(name, Files.createTempDirectory("fields"))
          .forEach((output, text) -> {
            for (String path : fields(output, text).paths()) {
              casesByField
                  .computeIfAbsent(output + "\t" + path, absent -> new ArrayList<>())
                  .add(name);
            }
          });
    }
    casesByField.forEach((field, cases) ->
        System.out.println(
            field
                + "\t"
                + (cases.equals(Outputs.protocols()) ? ALL_PROTOCOLS : String.join(" ", cases))));
  }

  /** Returns the pinned fields that are missing from the outputs of a case. */
  List<String> missing(String name, Map<String, String> outputs) {
    Map<String, Fields> found = new TreeMap<>();
    outputs.forEach((output, text) -> found.put(output, fields(output, text)));
    return lines.stream()
        .filter(line -> isPinnedFor(name, line[2]))
        .filter(line -> !found.containsKey(line[0]) || found.get(line[0]).lacks(line[1]))
        .map(line -> line[0] + " " + line[1])
        .toList();
  }

  private static boolean isPinnedFor(String name, String cases) {
    return cases.equals(ALL_PROTOCOLS)
        ? !name.equals(Outputs.OTHERS)
        : List.of(cases.split(" ")).contains(name);
  }

  /** Text for people has no fields. */
  private static Fields fields(String output, String text) {
    if (output.endsWith(".txt")) {
      return Fields.ofJson("{}");
    }
    return output.endsWith(".csv") ? Fields.ofCsv(text) : Fields.ofJson(text);
  }
}
