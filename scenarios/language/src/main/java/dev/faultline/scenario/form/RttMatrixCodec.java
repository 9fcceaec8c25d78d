package dev.faultline.scenario.form;

import dev.faultline.network.Geography.RoundTrip;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.WordListFormatter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/**
 * Codec for round-trip times between regions: {@code { eu: { us: 80ms } }}, or a {@link
 * RttMatrixFile}. They are written as a mapping, so that the output is self-contained.
 *
 * @param folder the base directory of the file
 */
record RttMatrixCodec(Path folder, List<String> regions) implements Codec<List<RoundTrip>> {
  @Override
  public String what() {
    return "a CSV file, "
        + RttMatrixFile.BUILT_IN
        + ", or round trips such as { eu: { us: 80ms } }";
  }

  @Override
  public List<RoundTrip> read(Value value) {
    if (regions.isEmpty()) {
      throw value.error("round trips between regions need network.regions, which is not set");
    }
    List<RoundTrip> cells =
        namesFile(value)
            ? RttMatrixFile.read(new DataFileOptions(folder, value), regions)
            : inline(value);
    requireAllPairs(cells, value);
    return cells;
  }

  /**
   * Returns whether the value refers to a matrix file rather than listing round-trip times. A
   * region may also be called {@code file}, but its value is then a mapping.
   */
  private boolean namesFile(Value value) {
    if (value.get("file").filter(file -> file.tree() instanceof Tree.Scalar).isPresent()) {
      Keys.of(value, DataFileOptions.OF_MATRIX, this);
      return true;
    }
    return value.tree() instanceof Tree.Scalar name && name.kind() == Tree.Kind.TEXT;
  }

  private List<RoundTrip> inline(Value matrix) {
    List<RoundTrip> cells = new ArrayList<>();
    for (String from : regionsOf(matrix)) {
      Value row = matrix.get(from).orElseThrow();
      if (!(row.tree() instanceof Tree.Mapping)) {
        throw row.expected("round trips such as { " + regions.getLast() + ": 80ms }");
      }
      for (String to : regionsOf(row)) {
        Value cell = row.get(to).orElseThrow();
        Duration time = Codecs.DURATION.read(cell);
        cells.add(cell.checked(() -> new RoundTrip(from, to, time)));
      }
    }
    return cells;
  }

  private List<String> regionsOf(Value mapping) {
    return mapping.keys(this).stream().map(this::region).toList();
  }

  private String region(Value key) {
    String name = Codecs.TEXT.read(key);
    if (!regions.contains(name)) {
      throw key.unknownWord("a region (" + WordListFormatter.either(regions) + ")", regions);
    }
    return name;
  }

  private void requireAllPairs(List<RoundTrip> cells, Value matrix) {
    Set<List<String>> given =
        cells.stream().map(cell -> List.of(cell.from(), cell.to())).collect(Collectors.toSet());
    for (String from : regions) {
      for (String to : regions) {
        if (!from.equals(to)
            && !given.contains(List.of(from, to))
            && !given.contains(List.of(to, from))) {
          throw matrix.error("expected a round trip between " + from + " and " + to + ", got none");
        }
      }
    }
  }

  @Override
  public Tree write(List<RoundTrip> cells) {
    Map<String, List<Tree.Entry>> rows = new LinkedHashMap<>();
    for (RoundTrip cell : cells) {
      rows.computeIfAbsent(cell.from(), first -> new ArrayList<>())
          .add(Tree.entry(cell.to(), Codecs.DURATION.write(cell.time())));
    }
    return Tree.mapping(
        rows.entrySet().stream()
            .map(row -> Tree.entry(row.getKey(), Tree.mapping(row.getValue())))
            .toList());
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return schemas.anyOf(
        List.of(
            schemas.types(List.of("string")),
            DataFileOptions.schema(DataFileOptions.OF_MATRIX, schemas),
            schemas.mapOf(schemas.mapOf(Codecs.DURATION.schema(schemas)))));
  }
}
