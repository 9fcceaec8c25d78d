package dev.faultline.scenario.form;

import dev.faultline.random.Distribution.Empirical;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Sequence;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * Measured durations: a list, or a file with one a line. They are written as a list, so that what
 * is written stands alone.
 *
 * @param folder where the file is looked up
 */
record EmpiricalForm(Path folder) implements Form<Empirical> {
  private static final int MEBIBYTES = 1;
  private static final Form<List<Duration>> LIST =
      new ListForm<>(Forms.DURATION, "a list of durations, or { file: x.csv }", 1);

  @Override
  public String what() {
    return LIST.what();
  }

  @Override
  public Empirical read(Value value) {
    if (value.tree() instanceof Sequence) {
      return new Empirical(LIST.read(value));
    }
    Value file =
        Keys.of(value, List.of("file"), this).get("file").orElseThrow(() -> value.expected(what()));
    List<Duration> durations = new ArrayList<>();
    new TimesFile(folder, MEBIBYTES, List.of("latency", "duration"))
        .read(file, (text, unit) -> durations.add(TimesFile.duration(text, unit)));
    return file.checked(() -> new Empirical(durations));
  }

  @Override
  public Tree write(Empirical value) {
    return LIST.write(value.values());
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    ObjectNode properties = schemas.object();
    properties.set(
        "file", schemas.described("Relative to the scenario.", Forms.TEXT.schema(schemas)));
    return schemas.anyOf(
        List.of(LIST.schema(schemas), schemas.closedObject(properties, List.of("file"))));
  }
}
